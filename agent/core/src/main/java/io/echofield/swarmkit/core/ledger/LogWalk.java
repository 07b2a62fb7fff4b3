package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.LogId;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads the stored entries of several logs from their beginnings, a page at a time. Not
 * thread-safe.
 */
public final class LogWalk {
  /**
   * Maximum number of log lookups per step, which keeps a step short even if many logs are empty.
   */
  private static final int LOOK_UPS_MAX = 32;

  private final LedgerReader reader;
  private final NavigableMap<LogId, Long> remainingEndByLog;
  private final int pageSeqs;
  private long nextSeq = 1;

  /** Creates a walk that reads each log up to its sequence number in {@code ends}. */
  public LogWalk(LedgerReader reader, SortedMap<LogId, Long> ends, int pageSeqs) {
    this.reader = reader;
    this.remainingEndByLog = new TreeMap<>(ends);
    this.pageSeqs = pageSeqs;
  }

  public boolean isFinished() {
    return remainingEndByLog.isEmpty();
  }

  /**
   * Returns the next page of entries, which may be empty. Entries that share a sequence number are
   * never split across pages.
   */
  public List<StoredEntry> next() {
    List<StoredEntry> page = new ArrayList<>();
    for (int i = 0; i < LOOK_UPS_MAX && page.size() < pageSeqs && !isFinished(); i++) {
      LogId log = remainingEndByLog.firstKey();
      long end = remainingEndByLog.get(log);
      long to = end;
      for (StoredEntry first : reader.log(log, nextSeq, end, 1)) {
        to = Math.min(end, first.entry().seq() + pageSeqs - page.size() - 1);
        page.addAll(reader.log(log, first.entry().seq(), to, Integer.MAX_VALUE));
      }
      nextSeq = to + 1;
      if (to == end) {
        remainingEndByLog.remove(log);
        nextSeq = 1;
      }
    }
    return page;
  }

  /**
   * Whether the walk is already past an entry's position. The entry must be in one of the walked
   * logs.
   */
  boolean hasPassed(Entry entry) {
    return !remainingEndByLog.containsKey(entry.log())
        || (entry.log().equals(remainingEndByLog.firstKey()) && entry.seq() < nextSeq);
  }
}
