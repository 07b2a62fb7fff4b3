package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.sync.Message;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Tracks a peer's beacons and HEADs to determine whether its retained tail may contain entries that
 * this node lacks. Not thread-safe.
 */
final class TailWriter {
  /** Maximum number of logs whose missing entries are tracked. Further ones are ignored. */
  private static final int LOGS_MAX = 4 * HeadSender.LOGS_MAX;

  private static final Message.Stamp NONE = new Message.Stamp(0, 0);

  private final Ledger ledger;
  private final SortedMap<LogId, Message.Heads.Item> missingByLog = new TreeMap<>();
  private Message.Stamp headStamp = NONE;
  private Message.Stamp beaconStamp = NONE;
  private boolean listsAllLogs;
  private boolean hasLeft;

  /**
   * Whether the writer's ledger equalled this node's, or its entire tail was read, and it has
   * announced no change since.
   */
  private boolean upToDate;

  TailWriter(Ledger ledger) {
    this.ledger = ledger;
  }

  void onBeacon(Message.Beacon newest, boolean equal) {
    if (isNewStamp(newest.stamp(), beaconStamp)) {
      beaconStamp = newest.stamp();
      hasLeft = newest.goodbye();
      upToDate = equal && (hasLeft || beaconStamp.compareTo(headStamp) > 0);
    }
  }

  void onHead(Message.Heads heads, boolean live) {
    if (isNewStamp(heads.stamp(), headStamp)) {
      headStamp = heads.stamp();
      listsAllLogs = !heads.partial();
      // A live HEAD is accompanied by its entries, and a HEAD after a shutdown notice announces no
      // new entries, so neither requires reading the tail.
      upToDate &= live || hasLeft || headStamp.compareTo(beaconStamp) < 0;
    }
    for (Message.Heads.Item item : heads.items()) {
      if (isMissing(item)
          && (missingByLog.size() < LOGS_MAX || missingByLog.containsKey(item.log()))) {
        missingByLog.merge(item.log(), item, (old, now) -> old.count() > now.count() ? old : now);
      }
    }
  }

  /**
   * Whether a stamp is new. A lower session also qualifies, because the node may have lost its
   * store.
   */
  private static boolean isNewStamp(Message.Stamp stamp, Message.Stamp known) {
    return stamp.session() != known.session() || stamp.counter() > known.counter();
  }

  /** Whether the writer has sent its shutdown notice. */
  boolean hasLeft() {
    return hasLeft;
  }

  /** Whether the writer's HEADs have listed entries that are still missing here. */
  boolean listsMissingEntries() {
    missingByLog.values().removeIf(item -> !isMissing(item));
    return !missingByLog.isEmpty();
  }

  private boolean isMissing(Message.Heads.Item item) {
    LogState local = ledger.skipped().seenLog(item.log());
    boolean otherEntries = local.count() == item.count() && !local.sum().equals(item.sum());
    boolean gap =
        item.count() >= item.maxSeq() && local.held().countTo(item.maxSeq()) < item.maxSeq();
    return local.count() < item.count() || local.maxSeq() < item.maxSeq() || otherEntries || gap;
  }

  /** Estimates how many announced entries this node lacks in the logs that match the predicate. */
  long missingEntries(Predicate<LogId> logs) {
    return missingByLog.values().stream()
        .filter(item -> logs.test(item.log()))
        .mapToLong(item -> Math.max(1, item.count() - ledger.skipped().seenLog(item.log()).count()))
        .sum();
  }

  /**
   * Whether the writer's tail may have missing entries that no HEAD lists: there is no HEAD, it is
   * partial, or it is older than the shutdown notice.
   */
  boolean mayHaveUnlistedEntries() {
    return !upToDate && (!listsAllLogs || (hasLeft && beaconStamp.compareTo(headStamp) > 0));
  }

  /** Records that the writer's entire tail has been read. */
  void markRead() {
    upToDate = true;
  }
}
