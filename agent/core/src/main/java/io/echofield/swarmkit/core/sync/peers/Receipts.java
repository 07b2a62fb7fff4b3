package io.echofield.swarmkit.core.sync.peers;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.sync.Message;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Shows which own entries one peer had received at a moment of which this node has everything
 * (C-17). The peer then either wrote a competing step that is known here, or knows this node's. One
 * thread.
 */
public final class Receipts {
  /** The oldest report with entries that are missing here, and the newest report. */
  private List<Message.Heads.Item> oldest = List.of();

  private List<Message.Heads.Item> newest = List.of();
  private final SortedMap<LogId, Long> received = new TreeMap<>();
  private long agreedArrivals;

  /** Takes a HEAD of the peer. */
  public void reported(List<Message.Heads.Item> items, Author self, Ledger ledger) {
    settle(self, ledger, false);
    oldest = oldest.isEmpty() ? items : oldest;
    newest = items;
  }

  /** Notes that the peer holds the same LIVE set as this node, which has this many entries. */
  public void agreed(long arrivals) {
    agreedArrivals = arrivals;
  }

  /**
   * Returns whether the peer has received an entry of this node.
   *
   * @param behind whether this node still fetches older entries, and cannot wait for all that the
   *     peer has
   */
  public boolean covers(StoredEntry own, Ledger ledger, boolean behind) {
    settle(own.entry().author(), ledger, behind);
    return own.arrival() <= agreedArrivals
        || own.entry().seq() <= received.getOrDefault(own.entry().log(), 0L);
  }

  private void settle(Author self, Ledger ledger, boolean behind) {
    if (take(newest, self, ledger, behind)) {
      newest = List.of();
      oldest = List.of();
    } else if (take(oldest, self, ledger, behind)) {
      oldest = newest;
    }
  }

  private boolean take(List<Message.Heads.Item> items, Author self, Ledger ledger, boolean behind) {
    for (Message.Heads.Item item : items) {
      LogState here = ledger.log(item.log());
      // A later entry that has overtaken one of the report must not stand in for it.
      long later = here.held().countTo(here.maxSeq()) - here.held().countTo(item.maxSeq());
      if (!behind && (here.maxSeq() < item.maxSeq() || here.count() - later < item.count())) {
        return false;
      }
    }
    for (Message.Heads.Item item : items) {
      if (item.log().author().equals(self) && item.count() >= item.maxSeq()) {
        received.merge(item.log(), item.maxSeq(), Math::max);
      }
    }
    return !items.isEmpty();
  }
}
