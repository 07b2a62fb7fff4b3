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
 * Tracks which of this node's entries one peer has received (C-17). A receipt applies only once
 * this node has everything that the peer held at that moment. The peer has then either written a
 * competing step that this node knows, or has seen this node's step. Not thread-safe.
 */
public final class Receipts {
  /** The oldest report with entries that are missing here, and the newest report. */
  private List<Message.Heads.Item> oldest = List.of();

  private List<Message.Heads.Item> newest = List.of();
  private final SortedMap<LogId, Long> received = new TreeMap<>();
  private long agreedArrivals;

  /** Records a HEAD message from the peer. */
  public void reported(List<Message.Heads.Item> items, Author self, Ledger ledger) {
    settle(self, ledger, false);
    oldest = oldest.isEmpty() ? items : oldest;
    newest = items;
  }

  /** Records that the peer's live set equalled this node's at the given arrival number. */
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
      // Do not count entries beyond the reported head, which could mask a missing earlier one.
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
