package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.sync.Message;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * What the beacons and HEADs of one node show about its tail: whether it may have entries that are
 * missing here. Not thread-safe.
 */
final class TailWriter {
  /** Maximum number of logs whose missing entries are tracked. Further ones are ignored. */
  private static final int LOGS_MAX = 4 * HeadSender.LOGS_MAX;

  private static final Message.Stamp NONE = new Message.Stamp(0, 0);

  private final Ledger ledger;
  private final SortedMap<LogId, Message.Heads.Item> missing = new TreeMap<>();
  private Message.Stamp head = NONE;
  private Message.Stamp beacon = NONE;
  private boolean listsAll;
  private boolean left;

  /**
   * Whether the writer's ledger equalled this node's, or its entire tail was read, and it has
   * announced no change since.
   */
  private boolean covered;

  TailWriter(Ledger ledger) {
    this.ledger = ledger;
  }

  void beacon(Message.Beacon newest, boolean equal) {
    if (isNews(newest.stamp(), beacon)) {
      beacon = newest.stamp();
      left = newest.goodbye();
      covered = equal && (left || beacon.compareTo(head) > 0);
    }
  }

  void head(Message.Heads heads, boolean live) {
    if (isNews(heads.stamp(), head)) {
      head = heads.stamp();
      listsAll = !heads.partial();
      // A live HEAD comes with its entries, and the one after a shutdown notice adds nothing.
      covered &= live || left || head.compareTo(beacon) < 0;
    }
    for (Message.Heads.Item item : heads.items()) {
      if (isMissing(item) && (missing.size() < LOGS_MAX || missing.containsKey(item.log()))) {
        missing.merge(item.log(), item, (old, now) -> old.count() > now.count() ? old : now);
      }
    }
  }

  /**
   * Whether a stamp is new. A lower session also qualifies, because the node may have lost its
   * store.
   */
  private static boolean isNews(Message.Stamp stamp, Message.Stamp known) {
    return stamp.session() != known.session() || stamp.counter() > known.counter();
  }

  /** Whether the writer has sent its shutdown notice. */
  boolean hasLeft() {
    return left;
  }

  /** Whether the writer's HEADs have listed entries that are still missing here. */
  boolean showsMissing() {
    missing.values().removeIf(item -> !isMissing(item));
    return !missing.isEmpty();
  }

  private boolean isMissing(Message.Heads.Item item) {
    LogState here = ledger.log(item.log());
    boolean otherEntries = here.count() == item.count() && !here.sum().equals(item.sum());
    boolean gap =
        item.count() >= item.maxSeq() && here.held().countTo(item.maxSeq()) < item.maxSeq();
    return here.count() < item.count() || here.maxSeq() < item.maxSeq() || otherEntries || gap;
  }

  /** Returns about how many of the listed entries are missing in the logs that match. */
  long missingEntries(Predicate<LogId> logs) {
    return missing.values().stream()
        .filter(item -> logs.test(item.log()))
        .mapToLong(item -> Math.max(1, item.count() - ledger.log(item.log()).count()))
        .sum();
  }

  /**
   * Whether the writer's tail may have missing entries that no HEAD lists: there is no HEAD, it is
   * partial, or it is older than the shutdown notice, as in earlier releases.
   */
  boolean mayHideMissing() {
    return !covered && (!listsAll || (left && beacon.compareTo(head) > 0));
  }

  /** Records that the writer's entire tail has been read. */
  void read() {
    covered = true;
  }
}
