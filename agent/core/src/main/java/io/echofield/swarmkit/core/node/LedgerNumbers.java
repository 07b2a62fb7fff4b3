package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Ledger;
import java.util.Optional;

/**
 * Provides the ledger statistics for health reports: the number of open tasks and the ledger hash.
 * Computing them recomputes (folds) the state of every task that may have changed.
 *
 * <p>The statistics are refreshed when the ledger has been idle for a while, and otherwise rarely
 * enough to take only a few percent of the time. Not thread-safe. Times are monotonic milliseconds.
 */
final class LedgerNumbers {
  /** Minimum interval between two refreshes. */
  private static final long REFRESH_INTERVAL_MILLIS = 1_000;

  /**
   * Extra refresh delay per changed task while entries are arriving. Recomputing a task takes 0.05
   * to 0.2 ms.
   */
  private static final long BUSY_MILLIS_PER_TASK = 4;

  /** Number of changed tasks that add one millisecond to the refresh delay after the last entry. */
  private static final long QUIET_TASKS_PER_MILLI = 2;

  /**
   * Number of ledger changes during a refresh beyond which the hash cannot keep up, so only the
   * task count is refreshed.
   */
  private static final long CHANGES_DURING_REFRESH_MAX = 256;

  private final Ledger ledger;
  // The statistics as last reported.
  private long openTasks;
  private Optional<Bytes> hash = Optional.empty();
  private long refreshedMono;
  private boolean hasUnreportedChange;
  // The ledger's change count as last observed.
  private long changes;
  private long changedMono;

  /**
   * Whether a refresh is being spread over several steps. The old statistics apply until it ends.
   */
  private boolean refreshInProgress;

  private long changesAtRefreshStart;

  LedgerNumbers(Ledger ledger) {
    this.ledger = ledger;
  }

  /** Refreshes the statistics if that is cheap or due. Returns whether they changed. */
  boolean refreshIfDue(long nowMono) {
    if (changes() != changes) {
      changes = changes();
      changedMono = nowMono;
    }
    long cost = ledger.index().hashCost();
    // The statistics may have changed even at zero cost, because a query may have recomputed the
    // hash.
    if (hash.isEmpty() || cost == 0 || nowMono >= dueMono(cost)) {
      refreshedMono = cost > 0 ? nowMono : refreshedMono;
      refreshInProgress = !ledger.index().isHashCheap();
      changesAtRefreshStart = changes;
      if (!refreshInProgress) {
        update(Optional.of(ledger.index().hash()));
      }
    }
    boolean changed = hasUnreportedChange;
    hasUnreportedChange = false;
    return changed;
  }

  /** Counts the entries that arrived and those that a floor removed. */
  private long changes() {
    return ledger.arrivals() + ledger.removedEntries();
  }

  private void update(Optional<Bytes> newHash) {
    long open = ledger.index().openTasks();
    hasUnreportedChange |= !hash.equals(newHash) || open != openTasks;
    hash = newHash;
    openTasks = open;
  }

  /** Whether the statistics include all ledger changes. */
  boolean isCurrent() {
    return !refreshInProgress && ledger.index().hashCost() == 0;
  }

  boolean isRefreshing() {
    return refreshInProgress;
  }

  /** Performs the next step of a refresh that was too large for {@link #refreshIfDue}. */
  void continueRefresh() {
    if (!refreshInProgress) {
      return;
    }
    boolean overtaken = changes() - changesAtRefreshStart > CHANGES_DURING_REFRESH_MAX;
    if (overtaken ? ledger.index().advanceAll() : ledger.index().advanceHash()) {
      refreshInProgress = false;
      update(overtaken ? hash : Optional.of(ledger.index().hash()));
    } else if (ledger.index().isOutOfSpace()) {
      refreshInProgress = false;
    }
  }

  private long dueMono(long cost) {
    long busy = refreshedMono + REFRESH_INTERVAL_MILLIS + cost * BUSY_MILLIS_PER_TASK;
    long quiet = changedMono + REFRESH_INTERVAL_MILLIS + cost / QUIET_TASKS_PER_MILLI;
    return Math.min(busy, quiet);
  }

  /** Returns the number of unsettled tasks. */
  long openTasks() {
    return openTasks;
  }

  /** Returns the first 8 bytes of the ledger hash. */
  long hashPrefix() {
    return hash.map(bytes -> bytes.longAt(0)).orElse(0L);
  }
}
