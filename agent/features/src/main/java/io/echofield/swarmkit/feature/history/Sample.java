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
 * @param first the number of its first cycle; cycles are numbered in the order in which they end
 * @param number the number of its last cycle
 * @param run the number of the first cycle of the same process
 * @param fromMillis when its first cycle ended, by the clock at that time
 * @param toMillis when its last cycle ended
 * @param monoMillis when its last cycle ended, by the process's monotonic clock
 * @param spans one summary per reading, sorted by name
 * @param reasons why a reading was not ok, by its name
 */
record Sample(
    long first,
    long number,
    long run,
    long fromMillis,
    long toMillis,
    long monoMillis,
    List<ReadingSummary> spans,
    SortedMap<String, String> reasons) {
  /** Maximum number of readings per cycle; further ones are dropped. */
  static final int SPANS_MAX = 256;

  static final int REASON_CHARACTERS_MAX = 160;

  Sample {
    spans = List.copyOf(spans);
    reasons = Collections.unmodifiableSortedMap(new TreeMap<>(reasons));
  }

  static Sample of(long number, long run, long wallMillis, long monoMillis, Findings found) {
    SortedMap<String, ReadingSummary> spans = new TreeMap<>();
    SortedMap<String, String> reasons = new TreeMap<>();
    List<Reading> readings = new ArrayList<>(found.readings());
    readings.addAll(found.details());
    for (Reading reading : readings) {
      if (spans.size() < SPANS_MAX) {
        spans.putIfAbsent(reading.name(), ReadingSummary.of(reading));
        String why = found.reasons().get(reading.name());
        if (why != null && reading.state() != HealthState.OK) {
          int length = Math.min(why.length(), REASON_CHARACTERS_MAX);
          reasons.put(reading.name(), why.substring(0, length));
        }
      }
    }
    List<ReadingSummary> all = List.copyOf(spans.values());
    return new Sample(number, number, run, wallMillis, wallMillis, monoMillis, all, reasons);
  }

  /** Returns a copy that begins at another time. */
  Sample at(long millis) {
    long to = millis + toMillis - fromMillis;
    return new Sample(first, number, run, millis, to, monoMillis, spans, reasons);
  }

  /**
   * Joins this sample with a later one. Of two reasons it keeps that of the worse state, or the
   * newer one.
   */
  Sample and(Sample other) {
    SortedMap<String, ReadingSummary> all = new TreeMap<>();
    spans.forEach(span -> all.put(span.name(), span));
    SortedMap<String, String> why = new TreeMap<>(reasons);
    long later = other.fromMillis - fromMillis;
    for (ReadingSummary span : other.spans) {
      ReadingSummary before = all.get(span.name());
      String reason = other.reasons.get(span.name());
      if (reason != null && (before == null || span.state().compareTo(before.state()) >= 0)) {
        why.put(span.name(), reason);
      }
      ReadingSummary moved =
          new ReadingSummary(
              span.name(),
              span.low(),
              span.mean(),
              span.high(),
              span.looks(),
              span.state(),
              span.isBad() ? span.badFromMillis() + later : 0,
              span.isBad() ? span.badToMillis() + later : 0);
      all.put(span.name(), before == null ? moved : before.and(span, later));
    }
    return new Sample(
        first,
        other.number,
        run,
        fromMillis,
        other.toMillis,
        other.monoMillis,
        List.copyOf(all.values()),
        why);
  }
}
