package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.ledger.tree.IdSum;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Incrementally computes the log states under a higher floor. Reads all stored entries below it,
 * because some may be missing or belong to another branch of a fork. Not thread-safe.
 */
public final class FloorChange {
  private static final int PAGE_SEQS = 512;

  /** The stored entries below a log's new mark that the earlier floor does not forget. */
  private static final class Below {
    final Set<EntryId> kept = new TreeSet<>();
    long count;
    IdSum sum = IdSum.ZERO;
    long forkArrival = Long.MAX_VALUE;
  }

  private final Floor from;
  private final Floor to;
  private final SortedMap<LogId, Below> logs = new TreeMap<>();
  private final LogWalk walk;

  FloorChange(LedgerReader reader, Floor from, Floor to) {
    this.from = from;
    this.to = to;
    SortedMap<LogId, Long> ends = new TreeMap<>();
    to.marks()
        .forEach(
            (log, mark) -> {
              if (!mark.equals(from.mark(log))) {
                ends.put(log, mark.seq());
                logs.put(log, new Below());
              }
            });
    this.walk = new LogWalk(reader, ends, PAGE_SEQS);
  }

  public Floor floor() {
    return to;
  }

  /** Reads the next entries; returns whether all are read. */
  public boolean next() {
    List<StoredEntry> page = walk.next();
    page.forEach(stored -> count(stored.entry()));
    for (int i = 1; i < page.size(); i++) {
      Entry entry = page.get(i).entry();
      Entry before = page.get(i - 1).entry();
      if (entry.seq() == before.seq() && entry.log().equals(before.log())) {
        Below below = logs.get(entry.log());
        long first = Math.min(page.get(i).arrival(), page.get(i - 1).arrival());
        below.forkArrival = Math.min(below.forkArrival, first);
      }
    }
    return walk.isOver();
  }

  void merged(Entry entry) {
    if (logs.containsKey(entry.log())
        && entry.seq() <= to.mark(entry.log()).seq()
        && walk.hasPassed(entry)) {
      count(entry);
    }
  }

  private void count(Entry entry) {
    if (!from.forgets(entry)) {
      Below below = logs.get(entry.log());
      below.count++;
      below.sum = below.sum.plus(entry.id());
      if (!to.forgets(entry)) {
        below.kept.add(entry.id());
      }
    }
  }

  /** Returns the logs whose marks change. */
  public Set<LogId> logs() {
    return Collections.unmodifiableSet(logs.keySet());
  }

  /**
   * Returns the lowest arrival number of a forked entry below a log's mark; {@code Long.MAX_VALUE}
   * if there is none.
   */
  public long forkArrival(LogId log) {
    return logs.get(log).forkArrival;
  }

  /** Returns the new state of one of the {@link #logs}, once all entries are read. */
  public LogState after(LogState now) {
    Below below = logs.get(now.log());
    LogState forgotten = from.state(now.log());
    LogState covered = to.state(now.log(), below.kept);
    return new LogState(
        now.log(),
        covered.held().followedBy(now.held().above(to.mark(now.log()).seq())),
        now.count() - forgotten.count() - below.count + covered.count(),
        now.sum().minus(forgotten.sum()).minus(below.sum).plus(covered.sum()),
        now.proof(),
        now.signature());
  }
}
