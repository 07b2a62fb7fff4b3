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
  /** The peer's oldest HEAD report that lists entries this node still lacks. */
  private List<Message.Heads.Item> oldestReport = List.of();

  private List<Message.Heads.Item> newestReport = List.of();
  private final SortedMap<LogId, Long> receivedSeqByLog = new TreeMap<>();
  private long arrivalsAtLastSync;

  /** Records a HEAD message from the peer. */
  public void onHead(List<Message.Heads.Item> items, Author self, Ledger ledger) {
    applyReports(self, ledger, false);
    oldestReport = oldestReport.isEmpty() ? items : oldestReport;
    newestReport = items;
  }

  /** Records that the peer's live set equalled this node's at the given arrival number. */
  public void onPeerInSync(long arrivals) {
    arrivalsAtLastSync = arrivals;
  }

  /**
   * Returns whether the peer has received an entry of this node.
   *
   * @param catchingUp whether this node still fetches older entries, and cannot wait for all that
   *     the peer has
   */
  public boolean covers(StoredEntry own, Ledger ledger, boolean catchingUp) {
    applyReports(own.entry().author(), ledger, catchingUp);
    return own.arrival() <= arrivalsAtLastSync
        || own.entry().seq() <= receivedSeqByLog.getOrDefault(own.entry().log(), 0L);
  }

  private void applyReports(Author self, Ledger ledger, boolean catchingUp) {
    if (tryApply(newestReport, self, ledger, catchingUp)) {
      newestReport = List.of();
      oldestReport = List.of();
    } else if (tryApply(oldestReport, self, ledger, catchingUp)) {
      oldestReport = newestReport;
    }
  }

  private boolean tryApply(
      List<Message.Heads.Item> items, Author self, Ledger ledger, boolean catchingUp) {
    for (Message.Heads.Item item : items) {
      LogState local = ledger.log(item.log());
      // Do not count entries beyond the reported head, which could mask a missing earlier one.
      long later = local.held().countTo(local.maxSeq()) - local.held().countTo(item.maxSeq());
      if (!catchingUp && (local.maxSeq() < item.maxSeq() || local.count() - later < item.count())) {
        return false;
      }
    }
    for (Message.Heads.Item item : items) {
      if (item.log().author().equals(self) && item.count() >= item.maxSeq()) {
        receivedSeqByLog.merge(item.log(), item.maxSeq(), Math::max);
      }
    }
    return !items.isEmpty();
  }
}
