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
 * one whose messages a broker retained; {@value #SESSION_CONFLICT_THRESHOLD} of them are proof.
 * Second, entries stamped after this process started, unless the clocks differ by more than {@link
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

  /**
   * Number of session conflicts within {@link #DUPLICATE_TIMEOUT_MILLIS} that proves that a
   * duplicate node is running.
   */
  static final int SESSION_CONFLICT_THRESHOLD = 3;

  /**
   * A duplicate node counts as gone this long after its last message. Longer than the pause between
   * two new sessions ({@code Sessions.BUMP_WINDOW_MILLIS}), so that the warning stays on while both
   * run.
   */
  public static final long DUPLICATE_TIMEOUT_MILLIS = 900_000;

  /**
   * Minimum time between this process's start and an entry's timestamp for the entry to prove that
   * a duplicate node is running.
   */
  static final long START_MARGIN_MILLIS = 2_000;

  /**
   * Number of sent beacons remembered, about half an hour's worth on two links. Older ones are not
   * compared.
   */
  static final int SENT_BEACONS_MAX = 256;

  private static final int HASH_BYTES = 8;
  private static final int FORKS_EXAMINED_MAX = 16;

  // Set at construction.
  private final OwnLog ownLog;
  private final Ledger ledger;
  private final boolean newStore;
  private final long enteredWallMillis;
  private final SortedSet<LogId> knownAtStart = new TreeSet<>();

  // In-memory state.
  private final Map<Bytes, Message.Stamp> sentStampByHash = BoundedMap.fifo(SENT_BEACONS_MAX);
  private final List<Long> sessionConflictsMono = new ArrayList<>();
  private final List<ContinuityBreak> detectedBreaks = new ArrayList<>();

  /** When this process started, or its duplicate ended. */
  private long aloneSinceWallMillis;

  private Optional<Long> lastDuplicateMono = Optional.empty();

  /**
   * @param enteredWallMillis when the node moved to this swarm with a new ledger; older entries are
   *     from an earlier membership
   */
  IncarnationDetector(OwnLog ownLog, Ledger ledger, Restored restored, long enteredWallMillis) {
    this.enteredWallMillis = enteredWallMillis;
    this.ownLog = ownLog;
    this.ledger = ledger;
    this.newStore = restored.arrivals() == 0;
    restored.logs().forEach(log -> knownAtStart.add(log.log()));
  }

  /**
   * Records the start of this process; call before any write. {@code clock} is the latest timestamp
   * in the store.
   */
  public void onStart(HybridTime clock, Now now) {
    aloneSinceWallMillis = Math.max(clock.wallMillis(), now.wallMillis());
  }

  public void onClockStep(ClockStep step) {
    aloneSinceWallMillis = step.adjust(aloneSinceWallMillis);
  }

  /** Remembers a beacon that this process sent. */
  public void onBeaconSent(Message.Stamp stamp, Bytes frame) {
    sentStampByHash.put(hash(frame), stamp);
  }

  /**
   * Whether another process made this beacon with this node's valid signature.
   *
   * @param latest the newest stamp of this process
   */
  public boolean isFromOtherProcess(Message.Stamp stamp, Message.Stamp latest, Bytes frame) {
    if (stamp.compareTo(latest) > 0) {
      return true;
    }
    Optional<Message.Stamp> oldest = sentStampByHash.values().stream().findFirst();
    return oldest.filter(first -> stamp.compareTo(first) >= 0).isPresent()
        && !sentStampByHash.containsKey(hash(frame));
  }

  /**
   * Handles a beacon that another process signed with this node's key. {@code sessionConflict} says
   * whether its session is at least the current one.
   */
  public void onForeignBeacon(boolean sessionConflict, Now now) {
    sessionConflictsMono.removeIf(at -> now.monoMillis() - at > DUPLICATE_TIMEOUT_MILLIS);
    if (sessionConflict && sessionConflictsMono.size() < SESSION_CONFLICT_THRESHOLD) {
      sessionConflictsMono.add(now.monoMillis());
    }
    if (hasDuplicate(now) || sessionConflictsMono.size() >= SESSION_CONFLICT_THRESHOLD) {
      recordDuplicate("beacons that another process signed with this node's key", now);
    }
  }

  /** Handles the shutdown notice of another process. Its last entries may still arrive. */
  public void onForeignShutdown(Now now) {
    aloneSinceWallMillis = Math.max(aloneSinceWallMillis, now.wallMillis());
    sessionConflictsMono.clear();
    lastDuplicateMono = Optional.empty();
  }

  /** Handles an entry that was signed with this node's key and not written by this process. */
  public void onForeignEntry(Entry entry, Now now) {
    String evidence =
        Texts.format(
            "entry %d of epoch %s, signed by this node's key",
            entry.seq(), Integer.toHexString(entry.log().epoch()));
    long stamped = entry.hlc().wallMillis();
    boolean writtenSinceStart =
        stamped > aloneSinceWallMillis + START_MARGIN_MILLIS
            && stamped <= now.wallMillis() + HybridClock.AHEAD_MAX_MILLIS;
    if (writtenSinceStart) {
      recordDuplicate(evidence + ", which was written since this agent started", now);
    } else if (!knownAtStart.contains(entry.log())) {
      knownAtStart.add(entry.log());
      if (stamped > enteredWallMillis) {
        detectedBreaks.add(new ContinuityBreak(kindOf(entry.log()), now.wallMillis(), evidence));
      }
    }
  }

  /** Call when more entries of a log of this author are verified. */
  public void onVerified(LogState log, Now now) {
    if (!log.log().equals(ownLog.id())) {
      ledger
          .reader()
          .log(log.log(), log.verifiedSeq(), log.verifiedSeq(), FORKS_EXAMINED_MAX)
          .forEach(stored -> onForeignEntry(stored.entry(), now));
    }
  }

  /** Call when a head signature of the current log is from another incarnation. */
  public void onLogConflict(long seq, Now now) {
    detectedBreaks.add(
        new ContinuityBreak(
            ContinuityBreak.Kind.RESTORED,
            now.wallMillis(),
            Texts.format(
                "a conflicting signature with this node's key at entry %d of its log", seq)));
  }

  /** Whether a duplicate node is running. */
  public boolean hasDuplicate(Now now) {
    return lastDuplicateMono
        .filter(at -> now.monoMillis() - at <= DUPLICATE_TIMEOUT_MILLIS)
        .isPresent();
  }

  /** Returns and clears the continuity breaks detected since the last call, oldest first. */
  public List<ContinuityBreak> drainBreaks() {
    List<ContinuityBreak> taken = List.copyOf(detectedBreaks);
    detectedBreaks.clear();
    return taken;
  }

  private void recordDuplicate(String evidence, Now now) {
    if (!hasDuplicate(now)) {
      detectedBreaks.add(
          new ContinuityBreak(ContinuityBreak.Kind.ELSEWHERE, now.wallMillis(), evidence));
    }
    lastDuplicateMono = Optional.of(now.monoMillis());
  }

  /**
   * Returns COPIED for a log that branched off the current one before its end; any other log is
   * from an earlier incarnation of this folder.
   */
  private ContinuityBreak.Kind kindOf(LogId log) {
    for (StoredEntry first : ledger.reader().log(log, 1, 1, FORKS_EXAMINED_MAX)) {
      if (first.entry().body() instanceof Body.EpochStart start
          && start.earlier().stream().anyMatch(this::branchedFromHere)) {
        return ContinuityBreak.Kind.COPIED;
      }
    }
    return newStore ? ContinuityBreak.Kind.LOST_PARTS : ContinuityBreak.Kind.RESTORED;
  }

  private boolean branchedFromHere(Body.EpochStart.EarlierEpoch earlier) {
    return earlier.epoch() == ownLog.id().epoch() && earlier.seq() <= ownLog.lastSeq();
  }

  private static Bytes hash(Bytes frame) {
    return Bytes.copyOf(SwarmHash.sha256().digest(frame.toArray()), 0, HASH_BYTES);
  }
}
