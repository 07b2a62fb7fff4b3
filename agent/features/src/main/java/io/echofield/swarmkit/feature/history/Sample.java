package io.echofield.swarmkit.feature.history;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The result of one health cycle, or of several in a row.
 *
 * @param firstCycle the number of its first cycle; cycles are numbered in the order in which they
 *     end
 * @param lastCycle the number of its last cycle
 * @param run the number of the first cycle of the same process
 * @param fromMillis when its first cycle ended, by the clock at that time
 * @param toMillis when its last cycle ended
 * @param monoMillis when its last cycle ended, by the process's monotonic clock
 * @param summaries one summary per reading, sorted by name
 * @param reasons why a reading was not ok, by its name
 */
record Sample(
    long firstCycle,
    long lastCycle,
    long run,
    long fromMillis,
    long toMillis,
    long monoMillis,
    List<ReadingSummary> summaries,
    SortedMap<String, String> reasons) {
  /** Maximum number of readings per cycle; further ones are dropped. */
  static final int READINGS_MAX = 256;

  static final int REASON_CHARACTERS_MAX = 160;

  Sample {
    summaries = List.copyOf(summaries);
    reasons =
        reasons.isEmpty()
            ? Collections.emptySortedMap()
            : Collections.unmodifiableSortedMap(new TreeMap<>(reasons));
  }

  static Sample of(long lastCycle, long run, long wallMillis, long monoMillis, Findings findings) {
    SortedMap<String, ReadingSummary> summaries = new TreeMap<>();
    SortedMap<String, String> reasons = new TreeMap<>();
    List<Reading> readings = new ArrayList<>(findings.readings());
    readings.addAll(findings.details());
    for (Reading reading : readings) {
      if (summaries.size() < READINGS_MAX) {
        summaries.putIfAbsent(reading.name(), ReadingSummary.of(reading));
        String why = findings.reasons().get(reading.name());
        if (why != null && reading.state() != HealthState.OK) {
          int length = Math.min(why.length(), REASON_CHARACTERS_MAX);
          reasons.put(reading.name(), why.substring(0, length));
        }
      }
    }
    List<ReadingSummary> all = List.copyOf(summaries.values());
    return new Sample(lastCycle, lastCycle, run, wallMillis, wallMillis, monoMillis, all, reasons);
  }

  long cycleCount() {
    return lastCycle - firstCycle + 1;
  }

  /** Whether a reading was unhealthy in this sample, but no longer in its last cycle. */
  boolean hasRecovered(String reading) {
    return summaries.stream()
        .anyMatch(one ->
            one.name().equals(reading)
                && one.isBad()
                && one.badToMillis() != toMillis - fromMillis);
  }

  /** Returns a copy that begins at another time. */
  Sample startingAt(long millis) {
    long to = millis + toMillis - fromMillis;
    return new Sample(firstCycle, lastCycle, run, millis, to, monoMillis, summaries, reasons);
  }

  /** Returns a copy with one reading, and no reasons. */
  Sample withOnly(ReadingSummary summary) {
    return new Sample(
        firstCycle,
        lastCycle,
        run,
        fromMillis,
        toMillis,
        monoMillis,
        List.of(summary),
        Collections.emptySortedMap());
  }

  /**
   * Merges this sample with a later sample. For each reading, keeps the reason of the worse state,
   * or the newer reason if the states are equal.
   */
  Sample merge(Sample other) {
    SortedMap<String, ReadingSummary> all = new TreeMap<>();
    summaries.forEach(summary -> all.put(summary.name(), summary));
    SortedMap<String, String> why = new TreeMap<>(reasons);
    long later = other.fromMillis - fromMillis;
    for (ReadingSummary summary : other.summaries) {
      ReadingSummary before = all.get(summary.name());
      String reason = other.reasons.get(summary.name());
      if (reason != null && (before == null || summary.state().compareTo(before.state()) >= 0)) {
        why.put(summary.name(), reason);
      }
      ReadingSummary moved =
          new ReadingSummary(
              summary.name(),
              summary.low(),
              summary.mean(),
              summary.high(),
              summary.cycleCount(),
              summary.state(),
              summary.isBad() ? summary.badFromMillis() + later : 0,
              summary.isBad() ? summary.badToMillis() + later : 0);
      all.put(summary.name(), before == null ? moved : before.merge(summary, later));
    }
    return new Sample(
        firstCycle,
        other.lastCycle,
        run,
        fromMillis,
        other.toMillis,
        other.monoMillis,
        List.copyOf(all.values()),
        why);
  }
}
