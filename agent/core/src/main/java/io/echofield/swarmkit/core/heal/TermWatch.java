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
  private static final String CHARGE = "battery_pct";
  private static final String CHARGER = "charger" + Term.UP;

  private final Term term;
  private final long cycleMillis;

  /** The latest cycles, newest last; at most {@link Hold#of}. */
  private final Deque<Boolean> looks = new ArrayDeque<>();

  private int held;
  private long countedMono;
  private long sinceMono;
  private int against;

  /** {@code cycleMillis}: the usual time between two health cycles. */
  TermWatch(Term term, long cycleMillis) {
    this.term = term;
    this.cycleMillis = cycleMillis;
  }

  /** Returns whether the term holds in this cycle; empty if its reading is missing. */
  Optional<Boolean> observe(SortedMap<String, Reading> readings, long mono) {
    Optional<Boolean> holds =
        Optional.ofNullable(readings.get(term.reading()))
            .map(reading -> term.holds(reading) && !isCharging(readings));
    holds.ifPresent(now -> take(now, mono));
    return holds;
  }

  /** Whether the term is about a low battery that is being charged, which is not a problem. */
  private boolean isCharging(SortedMap<String, Reading> readings) {
    boolean isLow =
        term.comparison() == Comparison.LESS || term.comparison() == Comparison.LESS_OR_EQUAL;
    Reading charger = readings.get(CHARGER);
    return isLow && term.reading().equals(CHARGE) && charger != null && charger.milli() > 0;
  }

  private void take(boolean holds, long mono) {
    if (!looks.isEmpty() && looks.peekLast() == holds && mono - countedMono < cycleMillis / 2) {
      // Ignore the extra cycles that run while the node verifies a repair.
      return;
    }
    countedMono = mono;
    if (holds && (looks.isEmpty() || !looks.peekLast())) {
      sinceMono = mono;
    }
    against = holds ? 0 : against + 1;
    looks.addLast(holds);
    held += holds ? 1 : 0;
    if (looks.size() > term.hold().of()) {
      held -= looks.removeFirst() ? 1 : 0;
    }
  }

  private boolean holds() {
    return !looks.isEmpty() && looks.peekLast();
  }

  /** Returns how long the term has held without interruption; 0 if it does not hold. */
  long heldMillis(long mono) {
    return holds() ? mono - sinceMono : 0;
  }

  /** Whether the term has held for its required duration. */
  boolean satisfied(long mono) {
    return term.hold().millis() > 0
        ? holds() && heldMillis(mono) >= term.hold().millis()
        : holds() && held >= term.hold().cycles();
  }

  /**
   * Returns how much longer the term must hold, in milliseconds if its rule gives a time, else in
   * cycles.
   */
  long missing(long mono) {
    return term.hold().millis() > 0
        ? Math.max(0, term.hold().millis() - heldMillis(mono))
        : Math.max(holds() ? 0 : 1, term.hold().cycles() - held);
  }

  /** Whether the term has been false for as many consecutive cycles as it needs to fire. */
  boolean cleared() {
    return against >= term.hold().cycles();
  }

  void forget() {
    looks.clear();
    held = 0;
    against = 0;
  }
}
