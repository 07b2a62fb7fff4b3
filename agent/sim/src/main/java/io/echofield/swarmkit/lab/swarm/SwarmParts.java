package io.echofield.swarmkit.lab.swarm;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Capability;
import io.echofield.swarmkit.core.ledger.Draft;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.ledger.RosterState;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.wire.EntryWire;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The parts of a test swarm: hashes, codec, keys, an authority and roster entries. Not thread-safe.
 */
public final class SwarmParts {
  public static final int AUTHORITY_EPOCH = 7;

  private final KeyRing keys;
  private final SwarmId id;
  private final SwarmHash hash;
  private final EntryCodec codec;
  private final Signer authority;
  private long rosterSeq;

  /** Creates the parts of a swarm that uses {@link ToyKeys}. */
  public SwarmParts() {
    this(ToyKeys.RING, "sixteen bytes id");
  }

  /**
   * Creates the parts of the swarm with this ID.
   *
   * @param swarmId 16 characters of ASCII
   */
  public SwarmParts(KeyRing keys, String swarmId) {
    this.keys = keys;
    this.id = new SwarmId(Bytes.copyOf(swarmId.getBytes(US_ASCII)));
    this.hash = new SwarmHash(id);
    this.codec = new EntryWire(hash);
    this.authority = keys.key("authority");
  }

  public KeyRing keys() {
    return keys;
  }

  public SwarmId id() {
    return id;
  }

  public SwarmHash hash() {
    return hash;
  }

  public EntryCodec codec() {
    return codec;
  }

  public Signer authority() {
    return authority;
  }

  /** Returns a roster state that knows only {@code self}. */
  public RosterState roster(Signer self) {
    return new RosterState(hash, keys.verifier(), Optional.of(authority.publicKey()), self);
  }

  /**
   * Returns a version of the roster with these members; the first {@code operators} of them are
   * operators.
   */
  public List<Entry> roster(int version, List<? extends Signer> members, int operators) {
    return roster(version, members, operators, member -> new NodeId("n" + member.author()));
  }

  /** Returns a version of the roster whose members are named by {@code names}. */
  List<Entry> roster(
      int version, List<? extends Signer> members, int operators, Function<Signer, NodeId> names) {
    List<Entry> entries = new ArrayList<>();
    for (Signer member : members) {
      Body.RosterItem.Item item =
          new Body.RosterItem.Member(
              names.apply(member),
              member.publicKey(),
              entries.size() < operators
                  ? List.of(Capability.R0, Capability.R1, Capability.OPERATOR)
                  : List.of(Capability.R0, Capability.R1),
              List.of(),
              0);
      entries.add(rosterItem(version, members.size(), item));
    }
    return entries;
  }

  /** Returns the next item in the authority's log. */
  public Entry rosterItem(int version, int items, Body.RosterItem.Item item) {
    return rosterItem(version, items, item, HybridTime.ZERO);
  }

  /** Returns the next item in the authority's log, with this timestamp. */
  public Entry rosterItem(int version, int items, Body.RosterItem.Item item, HybridTime time) {
    return rosterItem(authority, ++rosterSeq, version, items, item, time);
  }

  /** Returns an item signed by any author. */
  public Entry rosterItem(
      Signer signer, long seq, int version, int items, Body.RosterItem.Item item) {
    return rosterItem(signer, seq, version, items, item, HybridTime.ZERO);
  }

  private Entry rosterItem(
      Signer signer, long seq, int version, int items, Body.RosterItem.Item item, HybridTime time) {
    return codec.compose(
        new Draft(
            new LogId(signer.author(), AUTHORITY_EPOCH),
            seq,
            0,
            TaskId.ROSTER.bytes(),
            time,
            new Body.RosterItem(version, items, item)),
        signer);
  }
}
