package io.echofield.swarmkit.core.sync.peers;

import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.SeqRanges;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.tree.IdSum;
import io.echofield.swarmkit.core.sync.Message;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The entries that one reachable peer has confirmed.
 *
 * <p>An entry is confirmed only if the peer's count and ID sum equal this node's own over the same
 * prefix of the log. Not thread-safe.
 */
public final class PeerHoldings {
  private static final int PAGE_SEQS = 512;

  /**
   * Maximum number of entries beyond a peer's head that are read to verify its sum. A peer that
   * lags further has confirmed nothing yet.
   */
  static final int LAG_ENTRIES_MAX = 4_096;

  private final SortedMap<LogId, Message.Heads.Item> headByLog = new TreeMap<>();
  private final SortedMap<LogId, Confirmation> confirmationByLog = new TreeMap<>();
  private Message.Stamp stamp = new Message.Stamp(0, 0);

  /**
   * The sequence number up to which the peer has confirmed a log, computed when this node had
   * {@code ownCount} entries of that log.
   */
  private record Confirmation(Message.Heads.Item item, long ownCount, long confirmedSeq) {}

  /**
   * Records a stamp unless it is outdated; returns whether it was accepted. A new session clears
   * all confirmations, because the peer may have lost its store.
   */
  public boolean acceptStamp(Message.Stamp received) {
    if (received.compareTo(stamp) < 0) {
      return false;
    }
    if (received.session() > stamp.session()) {
      clear();
    }
    stamp = received;
    return true;
  }

  /**
   * Records a peer's heads for the logs that this node also has. Entries of other logs cannot be
   * pending.
   */
  public void recordHeads(Message.Heads heads, Ledger ledger) {
    for (Message.Heads.Item item : heads.items()) {
      if (ledger.log(item.log()).count() > 0) {
        headByLog.put(item.log(), item);
      }
    }
  }

  /** Clears all records. Call when no pending entry is left to confirm. */
  public void clear() {
    headByLog.clear();
    confirmationByLog.clear();
  }

  /** Returns the number of logs that the peer has reported. */
  public int size() {
    return headByLog.size();
  }

  public boolean holds(StoredEntry entry, Ledger ledger) {
    return confirmedSeq(ledger.log(entry.entry().log()), ledger) >= entry.entry().seq();
  }

  private long confirmedSeq(LogState own, Ledger ledger) {
    Message.Heads.Item item = headByLog.get(own.log());
    if (item == null) {
      return 0;
    }
    Confirmation last = confirmationByLog.get(own.log());
    boolean isCurrent = last != null && last.ownCount() == own.count();
    if (isCurrent && last.item().equals(item)) {
      return last.confirmedSeq();
    }
    boolean continues =
        isCurrent && last.confirmedSeq() > 0 && continues(last.item(), item, own, ledger);
    long seq = continues ? item.maxSeq() : computeConfirmedSeq(own, item, ledger);
    confirmationByLog.put(own.log(), new Confirmation(item, own.count(), seq));
    return seq;
  }

  /**
   * Returns whether a head equals a confirmed one plus the entries between the two; false if the
   * end of the log is nearer. A slow peer reports many heads while it catches up, and this saves
   * reading the rest of the log for each.
   */
  private static boolean continues(
      Message.Heads.Item confirmed, Message.Heads.Item item, LogState own, Ledger ledger) {
    long progress = item.maxSeq() - confirmed.maxSeq();
    if (progress <= 0 || progress >= own.maxSeq() - item.maxSeq()) {
      return false;
    }
    List<StoredEntry> between =
        ledger.reader().log(own.log(), confirmed.maxSeq() + 1, item.maxSeq(), LAG_ENTRIES_MAX);
    IdSum sum = confirmed.sum();
    for (StoredEntry stored : between) {
      sum = sum.plus(stored.entry().id());
    }
    return confirmed.count() + between.size() == item.count() && sum.equals(item.sum());
  }

  private static long computeConfirmedSeq(LogState own, Message.Heads.Item item, Ledger ledger) {
    SeqRanges above = own.held().above(item.maxSeq());
    boolean lagsTooFar =
        own.count() - item.count() > LAG_ENTRIES_MAX
            || above.countTo(own.maxSeq()) > LAG_ENTRIES_MAX;
    if (item.maxSeq() > own.maxSeq() || lagsTooFar) {
      return 0;
    }
    IdSum sum = own.sum();
    long count = own.count();
    for (SeqRanges.Range range : above.ranges()) {
      for (long from = range.from(); from <= range.to(); from += PAGE_SEQS) {
        long to = Math.min(range.to(), from + PAGE_SEQS - 1);
        List<StoredEntry> page = ledger.reader().log(own.log(), from, to, LAG_ENTRIES_MAX + 1);
        if (page.size() > LAG_ENTRIES_MAX) {
          return 0;
        }
        for (StoredEntry beyond : page) {
          sum = sum.minus(beyond.entry().id());
          count--;
        }
      }
    }
    return count == item.count() && sum.equals(item.sum()) ? item.maxSeq() : 0;
  }
}
