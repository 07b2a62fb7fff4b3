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

  /**
   * Totals of the stored entries below a log's new floor mark, excluding entries pruned by the old
   * floor.
   */
  private static final class CoveredEntries {
    final Set<EntryId> kept = new TreeSet<>();
    long count;
    IdSum sum = IdSum.ZERO;
    long forkArrival = Long.MAX_VALUE;
    long disputedArrival = Long.MAX_VALUE;
  }

  private final Floor oldFloor;
  private final ArrivingFloors arriving;
  private final Floor newFloor;
  private final SortedMap<LogId, CoveredEntries> coveredByLog = new TreeMap<>();
  private final LogWalk walk;

  FloorChange(LedgerReader reader, Floor oldFloor, ArrivingFloors arriving) {
    this.oldFloor = oldFloor;
    this.arriving = arriving;
    this.newFloor = arriving.combinedFloor();
    SortedMap<LogId, Long> ends = new TreeMap<>();
    newFloor
        .marks()
        .forEach((log, mark) -> {
          if (!mark.equals(oldFloor.mark(log))) {
            ends.put(log, mark.seq());
            coveredByLog.put(log, new CoveredEntries());
          }
        });
    this.walk = new LogWalk(reader, ends, PAGE_SEQS);
  }

  public Floor floor() {
    return newFloor;
  }

  /** Reads the next entries; returns whether all are read. */
  public boolean readNextPage() {
    List<StoredEntry> page = walk.next();
    for (StoredEntry stored : page) {
      count(stored.entry());
      if (arriving.isDisputed(stored.entry().id())) {
        CoveredEntries below = coveredByLog.get(stored.entry().log());
        below.disputedArrival = Math.min(below.disputedArrival, stored.arrival());
      }
    }
    for (int i = 1; i < page.size(); i++) {
      Entry entry = page.get(i).entry();
      Entry before = page.get(i - 1).entry();
      if (entry.seq() == before.seq() && entry.log().equals(before.log())) {
        CoveredEntries below = coveredByLog.get(entry.log());
        long first = Math.min(page.get(i).arrival(), page.get(i - 1).arrival());
        below.forkArrival = Math.min(below.forkArrival, first);
      }
    }
    return walk.isFinished();
  }

  void onMerged(Entry entry) {
    if (coveredByLog.containsKey(entry.log())
        && entry.seq() <= newFloor.mark(entry.log()).seq()
        && walk.hasPassed(entry)) {
      count(entry);
    }
  }

  private void count(Entry entry) {
    if (!oldFloor.forgets(entry)) {
      CoveredEntries below = coveredByLog.get(entry.log());
      below.count++;
      below.sum = below.sum.plus(entry.id());
      if (!newFloor.forgets(entry)) {
        below.kept.add(entry.id());
      }
    }
  }

  /** Returns the logs whose floor mark differs between the old and the new floor. */
  public Set<LogId> changedLogs() {
    return Collections.unmodifiableSet(coveredByLog.keySet());
  }

  /**
   * Returns the lowest arrival number of a forked entry below a log's mark; {@code Long.MAX_VALUE}
   * if there is none.
   */
  public long forkArrival(LogId log) {
    return coveredByLog.get(log).forkArrival;
  }

  /**
   * Returns the lowest arrival number of a log's entries that two floors {@linkplain
   * Floor#disputedWith dispute}; {@code Long.MAX_VALUE} if there is none.
   */
  public long disputedArrival(LogId log) {
    return coveredByLog.get(log).disputedArrival;
  }

  /**
   * Returns a changed log's state under the new floor. Call only after all entries have been read.
   */
  public LogState newState(LogState now) {
    CoveredEntries below = coveredByLog.get(now.log());
    LogState forgotten = oldFloor.state(now.log());
    LogState covered = newFloor.state(now.log(), below.kept);
    return new LogState(
        now.log(),
        covered.held().followedBy(now.held().above(newFloor.mark(now.log()).seq())),
        now.count() - forgotten.count() - below.count + covered.count(),
        now.sum().minus(forgotten.sum()).minus(below.sum).plus(covered.sum()),
        now.proof(),
        now.signature());
  }
}
