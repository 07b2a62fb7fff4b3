package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Ledger;
import java.util.Optional;

/**
 * Provides the ledger's numbers for health reports. Computing them folds every task that may have
 * changed.
 *
 * <p>They are renewed when no entry came for a while, and otherwise so rarely that folding takes a
 * few hundredths of the time. One thread; times are monotonic milliseconds.
 */
final class LedgerNumbers {
  /** Shortest pause between two renewals. */
  private static final long PAUSE_MILLIS = 1_000;

  /** Extra pause for each task to fold while entries come. Folding one takes 0.05 to 0.2 ms. */
  private static final long BUSY_MILLIS_A_TASK = 4;

  /** Tasks to fold for each millisecond of extra pause after the last entry. */
  private static final long QUIET_TASKS_A_MILLI = 2;

  /** After so many new entries, the hash would not catch up: only the count is renewed. */
  private static final long OVERTAKEN_ENTRIES = 256;

  private final Ledger ledger;
  // as reported last
  private long openTasks;
  private Optional<Bytes> hash = Optional.empty();
  private long renewedMono;
  private boolean news;
  // as seen last
  private long changes;
  private long changedMono;

  /** Whether more tasks changed than one step may fold; the numbers stay as they were meanwhile. */
  private boolean folding;

  private long foldingFromChange;

  LedgerNumbers(Ledger ledger) {
    this.ledger = ledger;
  }

  /** Renews the numbers if that is cheap; returns whether they changed. */
  boolean look(long nowMono) {
    if (changes() != changes) {
      changes = changes();
      changedMono = nowMono;
    }
    long cost = ledger.index().hashCost();
    // Even with nothing to fold the numbers may be new, because a query may have asked for the
    // hash.
    if (hash.isEmpty() || cost == 0 || nowMono >= dueMono(cost)) {
      renewedMono = cost > 0 ? nowMono : renewedMono;
      folding = !ledger.index().isHashAtHand();
      foldingFromChange = changes;
      if (!folding) {
        renew(Optional.of(ledger.index().hash()));
      }
    }
    boolean changed = news;
    news = false;
    return changed;
  }

  /** Counts the entries that arrived and those that a floor removed. */
  private long changes() {
    return ledger.arrivals() + ledger.removedEntries();
  }

  private void renew(Optional<Bytes> newHash) {
    long open = ledger.index().openTasks();
    news |= !hash.equals(newHash) || open != openTasks;
    hash = newHash;
    openTasks = open;
  }

  /** Whether the last {@link #look} left no change out. */
  boolean isCurrent() {
    return !folding && ledger.index().hashCost() == 0;
  }

  boolean isFolding() {
    return folding;
  }

  /** Folds some of the tasks for which {@link #look} had no time. */
  void foldNext() {
    if (!folding) {
      return;
    }
    boolean overtaken = changes() - foldingFromChange > OVERTAKEN_ENTRIES;
    if (overtaken ? ledger.index().listNext() : ledger.index().hashNext()) {
      folding = false;
      renew(overtaken ? hash : Optional.of(ledger.index().hash()));
    } else if (ledger.index().lacksRoom()) {
      folding = false;
    }
  }

  private long dueMono(long cost) {
    long busy = renewedMono + PAUSE_MILLIS + cost * BUSY_MILLIS_A_TASK;
    long quiet = changedMono + PAUSE_MILLIS + cost / QUIET_TASKS_A_MILLI;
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
