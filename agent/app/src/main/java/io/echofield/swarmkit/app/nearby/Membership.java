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
import java.util.OptionalLong;

/** The entry by which a member proves to a hub with an older roster that it has joined (N-11). */
public final class Membership {
  /** Entries of the roster that one step reads on the node's thread. */
  private static final int PAGE_ENTRIES = 512;

  private Membership() {}

  /**
   * What one step found.
   *
   * @param entry empty if it is not among the versions that were read
   * @param nextVersion where to continue; empty at the end
   */
  public record Search(Bytes entry, OptionalLong nextVersion) {}

  /** Looks for this node's own entry, from a version of the roster on. The node's thread. */
  public static Search search(SwarmNode node, long fromVersion) {
    Optional<Bytes> own = node.roster().publicKey(node.self());
    OptionalLong next = OptionalLong.empty();
    for (Entry entry :
        node.roster().read(node.ledger().reader(), (int) fromVersion, PAGE_ENTRIES)) {
      if (keyIn(entry).equals(own)) {
        return new Search(entry.canonical(), OptionalLong.empty());
      }
      next = OptionalLong.of(((Body.RosterItem) entry.body()).version() + 1L);
    }
    return new Search(Bytes.EMPTY, next);
  }

  /** Whether the authority signed this entry for this swarm, and it makes a key a member. */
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
