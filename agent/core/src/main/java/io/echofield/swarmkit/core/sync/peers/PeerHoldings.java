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
  static final int BEYOND_MAX = 4_096;

  private final SortedMap<LogId, Message.Heads.Item> shown = new TreeMap<>();
  private final SortedMap<LogId, Verdict> verdicts = new TreeMap<>();
  private Message.Stamp stamp = new Message.Stamp(0, 0);

  /**
   * The sequence number up to which the peer holds everything that this node held when it had
   * {@code ownCount} entries of the log.
   */
  private record Verdict(Message.Heads.Item item, long ownCount, long upTo) {}

  /**
   * Returns whether a stamp is not older than the last one, and remembers it. A new session starts
   * from nothing: the peer may have lost its store.
   */
  public boolean newest(Message.Stamp heard) {
    if (heard.compareTo(stamp) < 0) {
      return false;
    }
    if (heard.session() > stamp.session()) {
      clear();
    }
    stamp = heard;
    return true;
  }

  /**
   * Records a peer's heads for the logs that this node also has. Entries of other logs cannot be
   * pending.
   */
  public void show(Message.Heads heads, Ledger ledger) {
    for (Message.Heads.Item item : heads.items()) {
      if (ledger.log(item.log()).count() > 0) {
        shown.put(item.log(), item);
      }
    }
  }

  /** Clears all records. Call when no pending entry is left to confirm. */
  public void clear() {
    shown.clear();
    verdicts.clear();
  }

  /** Returns the number of logs of which the peer reported something. */
  public int size() {
    return shown.size();
  }

  public boolean holds(StoredEntry entry, Ledger ledger) {
    return upTo(ledger.log(entry.entry().log()), ledger) >= entry.entry().seq();
  }

  private long upTo(LogState own, Ledger ledger) {
    Message.Heads.Item item = shown.get(own.log());
    if (item == null) {
      return 0;
    }
    Verdict verdict = verdicts.get(own.log());
    if (verdict == null || verdict.ownCount() != own.count() || !verdict.item().equals(item)) {
      verdict = new Verdict(item, own.count(), judge(own, item, ledger));
      verdicts.put(own.log(), verdict);
    }
    return verdict.upTo();
  }

  private static long judge(LogState own, Message.Heads.Item item, Ledger ledger) {
    SeqRanges above = own.held().above(item.maxSeq());
    boolean far =
        own.count() - item.count() > BEYOND_MAX || above.countTo(own.maxSeq()) > BEYOND_MAX;
    if (item.maxSeq() > own.maxSeq() || far) {
      return 0;
    }
    IdSum sum = own.sum();
    long count = own.count();
    for (SeqRanges.Range range : above.ranges()) {
      for (long from = range.from(); from <= range.to(); from += PAGE_SEQS) {
        long to = Math.min(range.to(), from + PAGE_SEQS - 1);
        List<StoredEntry> page = ledger.reader().log(own.log(), from, to, BEYOND_MAX + 1);
        if (page.size() > BEYOND_MAX) {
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
