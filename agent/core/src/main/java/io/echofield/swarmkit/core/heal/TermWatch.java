package io.echofield.swarmkit.core.heal;

import io.echofield.swarmkit.core.health.Comparison;
import io.echofield.swarmkit.core.health.Reading;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Remembers in which health cycles a term held, since the process started or since its rule was
 * last reset. Cycles without the reading are ignored. Not thread-safe.
 */
final class TermWatch {
  private static final String BATTERY_READING = "battery_pct";
  private static final String CHARGER_READING = "charger" + Term.UP;

  private final Term term;
  private final long cycleMillis;

  /** The latest cycles, newest last; at most {@link Hold#of}. */
  private final Deque<Boolean> recentResults = new ArrayDeque<>();

  private int trueCycles;
  private long lastCountedMono;
  private long trueSinceMono;
  private int consecutiveFalseCycles;

  /** Creates a watch for health cycles that normally run every {@code cycleMillis}. */
  TermWatch(Term term, long cycleMillis) {
    this.term = term;
    this.cycleMillis = cycleMillis;
  }

  /** Returns whether the term holds in this cycle; empty if its reading is missing. */
  Optional<Boolean> observe(SortedMap<String, Reading> readings, long mono) {
    Optional<Boolean> holds =
        Optional.ofNullable(readings.get(term.reading()))
            .map(reading -> term.holds(reading) && !isCharging(readings));
    holds.ifPresent(now -> recordCycle(now, mono));
    return holds;
  }

  /** Whether the term is about a low battery that is being charged, which is not a problem. */
  private boolean isCharging(SortedMap<String, Reading> readings) {
    boolean isLow =
        term.comparison() == Comparison.LESS || term.comparison() == Comparison.LESS_OR_EQUAL;
    Reading charger = readings.get(CHARGER_READING);
    return isLow
        && term.reading().equals(BATTERY_READING)
        && charger != null
        && charger.milli() > 0;
  }

  private void recordCycle(boolean holds, long mono) {
    if (!recentResults.isEmpty()
        && recentResults.peekLast() == holds
        && mono - lastCountedMono < cycleMillis / 2) {
      // Ignore the extra cycles that run while the node verifies a repair.
      return;
    }
    lastCountedMono = mono;
    if (holds && (recentResults.isEmpty() || !recentResults.peekLast())) {
      trueSinceMono = mono;
    }
    consecutiveFalseCycles = holds ? 0 : consecutiveFalseCycles + 1;
    recentResults.addLast(holds);
    trueCycles += holds ? 1 : 0;
    if (recentResults.size() > term.hold().of()) {
      trueCycles -= recentResults.removeFirst() ? 1 : 0;
    }
  }

  private boolean holds() {
    return !recentResults.isEmpty() && recentResults.peekLast();
  }

  /** Returns how long the term has held without interruption; 0 if it does not hold. */
  long heldMillis(long mono) {
    return holds() ? mono - trueSinceMono : 0;
  }

  /** Whether the term has held for its required duration. */
  boolean isSatisfied(long mono) {
    return term.hold().millis() > 0
        ? holds() && heldMillis(mono) >= term.hold().millis()
        : holds() && trueCycles >= term.hold().cycles();
  }

  /**
   * Returns how much longer the term must hold, in milliseconds if its rule gives a time, else in
   * cycles.
   */
  long remainingUntilSatisfied(long mono) {
    if (term.hold().millis() > 0) {
      return Math.max(0, term.hold().millis() - heldMillis(mono));
    }
    return Math.max(holds() ? 0 : 1, term.hold().cycles() - trueCycles);
  }

  /** Whether the term has been false for as many consecutive cycles as it needs to fire. */
  boolean isCleared() {
    return consecutiveFalseCycles >= term.hold().cycles();
  }

  void reset() {
    recentResults.clear();
    trueCycles = 0;
    consecutiveFalseCycles = 0;
  }
}
