package io.echofield.swarmkit.app.nearby;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.security.Ed25519Verifier;
import io.echofield.swarmkit.wire.EntryWire;
import java.util.Optional;

/** The entry by which a member proves to a hub with an older roster that it has joined (N-11). */
public final class Membership {
  private Membership() {}

  /**
   * Returns the roster entry that admitted this node; empty if there is none. Must be called on the
   * driver thread.
   */
  public static Bytes of(SwarmNode node) {
    return node.roster().ownAdmission(node.ledger().reader()).stream()
        .map(Entry::canonical)
        .findFirst()
        .orElse(Bytes.EMPTY);
  }

  /**
   * Whether the authority signed this entry for this swarm, and the entry admits the given public
   * key as a member.
   */
  public static boolean enrols(
      Bytes canonical, Bytes publicKey, SwarmHash hash, Bytes authorityKey) {
    return !canonical.isEmpty()
        && new EntryWire(hash).decode(canonical) instanceof Decoded.Accepted<Entry> read
        && read.value().signed()
        && keyIn(read.value()).equals(Optional.of(publicKey))
        && new Ed25519Verifier()
            .verify(
                authorityKey,
                hash.entrySignInput(read.value().unsignedPart()),
                read.value().signature());
  }

  private static Optional<Bytes> keyIn(Entry entry) {
    return entry.body() instanceof Body.RosterItem roster
            && roster.item() instanceof Body.RosterItem.Member member
        ? Optional.of(member.publicKey())
        : Optional.empty();
  }
}
