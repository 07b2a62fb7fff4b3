package io.echofield.swarmkit.core.node.context;

import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.BoundedMap;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.node.event.ContinuityBreak;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.core.time.ClockStep;
import io.echofield.swarmkit.core.time.HybridClock;
import io.echofield.swarmkit.core.time.HybridTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Recognises other incarnations by their signatures with this node's key: earlier ones that this
 * store does not know, and a duplicate node that runs at the same time from a copied data folder.
 *
 * <p>Only valid signatures count. Two things show that a duplicate node runs <em>now</em>. First,
 * beacons: a process takes the highest session that it has seen plus 1. A session as high as this
 * process's own, or higher, was therefore chosen by a process that knew of it, and not by a dead
 * one whose messages a broker retained; {@value #STRIKES} of them are proof. Second, entries
 * stamped after this process started, unless the clocks differ by more than {@link
 * HybridClock#AHEAD_MAX_MILLIS}. Messages that this process sent itself are recognised by their
 * hash. Not thread-safe.
 */
public final class IncarnationDetector {
  /**
   * The reading that a node reports while a duplicate of it runs, so that peers show it and send an
   * alert.
   */
  public static final Reading DUPLICATE =
      new Reading("duplicate_node", 1_000, HealthState.CRITICAL);

  /** How many higher sessions within {@link #QUIET_MILLIS} prove a duplicate node. */
  static final int STRIKES = 3;

  /**
   * A duplicate node counts as gone this long after its last message. Longer than the pause between
   * two new sessions ({@code Sessions.BUMP_WINDOW_MILLIS}), so that the warning stays on while both
   * run.
   */
  public static final long QUIET_MILLIS = 900_000;

  /** How much later than this process's start an entry must be stamped to prove a duplicate. */
  static final long START_MARGIN_MILLIS = 2_000;

  /**
   * Number of sent beacons remembered, about half an hour's worth on two links. Older ones are not
   * compared.
   */
  static final int SENT_MAX = 256;

  private static final int HASH_BYTES = 8;
  private static final int BRANCHES_LOOKED_AT = 16;

  // Set at construction.
  private final OwnLog own;
  private final Ledger ledger;
  private final boolean newStore;
  private final long enteredWallMillis;
  private final SortedSet<LogId> knownAtStart = new TreeSet<>();

  // In-memory state.
  private final Map<Bytes, Message.Stamp> sent = BoundedMap.fifo(SENT_MAX);
  private final List<Long> strikesMono = new ArrayList<>();
  private final List<ContinuityBreak> sightings = new ArrayList<>();

  /** When this process started, or its duplicate ended. */
  private long aloneSinceWallMillis;

  private Optional<Long> lastSignMono = Optional.empty();

  /**
   * @param enteredWallMillis when the node moved to this swarm with a new ledger; older entries are
   *     from an earlier membership
   */
  IncarnationDetector(OwnLog own, Ledger ledger, Restored restored, long enteredWallMillis) {
    this.enteredWallMillis = enteredWallMillis;
    this.own = own;
    this.ledger = ledger;
    this.newStore = restored.arrivals() == 0;
    restored.logs().forEach(log -> knownAtStart.add(log.log()));
  }

  /**
   * Records the start of this process; call before any write. {@code clock} is the latest timestamp
   * in the store.
   */
  public void started(HybridTime clock, Now now) {
    aloneSinceWallMillis = Math.max(clock.wallMillis(), now.wallMillis());
  }

  public void clockSet(ClockStep step) {
    aloneSinceWallMillis = step.moved(aloneSinceWallMillis);
  }

  /** Remembers a beacon that this process sent. */
  public void sent(Message.Stamp stamp, Bytes frame) {
    sent.put(hash(frame), stamp);
  }

  /**
   * Whether another process made this beacon with this node's valid signature.
   *
   * @param latest the newest stamp of this process
   */
  public boolean foreign(Message.Stamp stamp, Message.Stamp latest, Bytes frame) {
    if (stamp.compareTo(latest) > 0) {
      return true;
    }
    Optional<Message.Stamp> oldest = sent.values().stream().findFirst();
    return oldest.filter(first -> stamp.compareTo(first) >= 0).isPresent()
        && !sent.containsKey(hash(frame));
  }

  /**
   * Handles a beacon that another process signed with this node's key. {@code leap} says whether
   * its session is at least the current one.
   */
  public void beacon(boolean leap, Now now) {
    strikesMono.removeIf(at -> now.monoMillis() - at > QUIET_MILLIS);
    if (leap && strikesMono.size() < STRIKES) {
      strikesMono.add(now.monoMillis());
    }
    if (elsewhere(now) || strikesMono.size() >= STRIKES) {
      sign("beacons that another process signed with this node's key", now);
    }
  }

  /** Handles the shutdown notice of another process. Its last entries may still arrive. */
  public void left(Now now) {
    aloneSinceWallMillis = Math.max(aloneSinceWallMillis, now.wallMillis());
    strikesMono.clear();
    lastSignMono = Optional.empty();
  }

  /** Handles an entry that was signed with this node's key and not written by this process. */
  public void entry(Entry entry, Now now) {
    String what =
        Texts.format(
            "entry %d of epoch %s, signed by this node's key",
            entry.seq(), Integer.toHexString(entry.log().epoch()));
    long stamped = entry.hlc().wallMillis();
    boolean younger =
        stamped > aloneSinceWallMillis + START_MARGIN_MILLIS
            && stamped <= now.wallMillis() + HybridClock.AHEAD_MAX_MILLIS;
    if (younger) {
      sign(what + ", which was written since this agent started", now);
    } else if (!knownAtStart.contains(entry.log())) {
      knownAtStart.add(entry.log());
      if (stamped > enteredWallMillis) {
        sightings.add(new ContinuityBreak(kindOf(entry.log()), now.wallMillis(), what));
      }
    }
  }

  /** Call when more entries of a log of this author are verified. */
  public void proven(LogState log, Now now) {
    if (!log.log().equals(own.id())) {
      ledger
          .reader()
          .log(log.log(), log.provenSeq(), log.provenSeq(), BRANCHES_LOOKED_AT)
          .forEach(stored -> entry(stored.entry(), now));
    }
  }

  /** Call when a head signature of the current log is from another incarnation. */
  public void contradicted(long seq, Now now) {
    sightings.add(
        new ContinuityBreak(
            ContinuityBreak.Kind.RESTORED,
            now.wallMillis(),
            Texts.format(
                "a signature of this node's key over entry %d of the log it was writing", seq)));
  }

  /** Whether a duplicate node is running. */
  public boolean elsewhere(Now now) {
    return lastSignMono.filter(at -> now.monoMillis() - at <= QUIET_MILLIS).isPresent();
  }

  /** Returns and clears the continuity breaks detected since the last call, oldest first. */
  public List<ContinuityBreak> takeSightings() {
    List<ContinuityBreak> taken = List.copyOf(sightings);
    sightings.clear();
    return taken;
  }

  private void sign(String what, Now now) {
    if (!elsewhere(now)) {
      sightings.add(new ContinuityBreak(ContinuityBreak.Kind.ELSEWHERE, now.wallMillis(), what));
    }
    lastSignMono = Optional.of(now.monoMillis());
  }

  /**
   * Returns COPIED for a log that branched off the current one before its end; any other log is
   * from an earlier incarnation of this folder.
   */
  private ContinuityBreak.Kind kindOf(LogId log) {
    for (StoredEntry first : ledger.reader().log(log, 1, 1, BRANCHES_LOOKED_AT)) {
      if (first.entry().body() instanceof Body.EpochStart start
          && start.earlier().stream().anyMatch(this::branchedFromHere)) {
        return ContinuityBreak.Kind.COPIED;
      }
    }
    return newStore ? ContinuityBreak.Kind.LOST_PARTS : ContinuityBreak.Kind.RESTORED;
  }

  private boolean branchedFromHere(Body.EpochStart.Earlier earlier) {
    return earlier.epoch() == own.id().epoch() && earlier.seq() <= own.lastSeq();
  }

  private static Bytes hash(Bytes frame) {
    return Bytes.copyOf(SwarmHash.sha256().digest(frame.toArray()), 0, HASH_BYTES);
  }
}
