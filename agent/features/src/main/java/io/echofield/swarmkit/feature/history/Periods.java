package io.echofield.swarmkit.feature.history;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds the periods with problems. Samples must be added in order. */
final class Periods {
  /** A restart of the agent takes no longer than this, and is not listed as an absence. */
  private static final long RESTART_MILLIS_MAX = 20_000;

  private final SampleTimes times;
  private final long sinceMillis;
  private final long gapMillis;
  private final long sameProcessGapMillis;
  private final int max;

  /** Finished and ongoing periods, ordered by start. If there are too many, the newest are kept. */
  private final Deque<Period> periods = new ArrayDeque<>();

  private final SortedMap<String, Period> openByReading = new TreeMap<>();
  private long omittedCount;

  /** The latest known time between two cycles; 0 if there is none. */
  private long intervalMillis;

  private Optional<Sample> previous = Optional.empty();

  /**
   * Creates an empty collector.
   *
   * @param sinceMillis periods that ended before this time are omitted
   * @param gapMillis the gap between samples above which the node is considered absent
   * @param sameProcessGapMillis the absence threshold between two samples of the same process
   */
  Periods(SampleTimes times, long sinceMillis, long gapMillis, long sameProcessGapMillis, int max) {
    this.times = times;
    this.sinceMillis = sinceMillis;
    this.gapMillis = gapMillis;
    this.sameProcessGapMillis = sameProcessGapMillis;
    this.max = max;
  }

  void add(Sample sample) {
    long from = times.startMillis(sample);
    long last = previous.map(times::endMillis).orElse(SampleTimes.UNKNOWN);
    if (last != SampleTimes.UNKNOWN && from != SampleTimes.UNKNOWN) {
      // A gap in the cycle numbers means that the node was running but its samples were lost.
      boolean follows = sample.firstCycle() <= previous.get().lastCycle() + 1;
      if (from - last > longestGapMillis(sample, follows)) {
        openByReading.clear();
        if (follows) {
          addPeriod(new Period("", last, from));
        }
      }
    }
    observeInterval(sample);
    Map<String, ReadingSummary> spans = new TreeMap<>();
    for (ReadingSummary span : sample.summaries()) {
      if (span.isBad() || openByReading.containsKey(span.name())) {
        spans.put(span.name(), span);
      }
    }
    for (Iterator<Map.Entry<String, Period>> each = openByReading.entrySet().iterator();
        each.hasNext(); ) {
      Map.Entry<String, Period> period = each.next();
      ReadingSummary span = spans.get(period.getKey());
      // Some readings exist only while they are bad.
      if (span == null || !span.isBad() || span.badFromMillis() > 0) {
        period.getValue().end(from);
        each.remove();
      }
    }
    spans.values().stream()
        .filter(ReadingSummary::isBad)
        .sorted(Comparator.comparingLong(ReadingSummary::badFromMillis))
        .forEach(span -> add(sample, span, from));
    previous = Optional.of(sample);
  }

  /** Returns the longest time before a sample that is no absence. */
  private long longestGapMillis(Sample sample, boolean follows) {
    if (follows && sample.run() == previous.orElseThrow().run()) {
      return sameProcessGapMillis;
    }
    return follows && intervalMillis > 0
        ? Math.min(gapMillis, intervalMillis + RESTART_MILLIS_MAX)
        : gapMillis;
  }

  private void observeInterval(Sample sample) {
    if (sample.cycleCount() > 1) {
      intervalMillis = (sample.toMillis() - sample.fromMillis()) / (sample.cycleCount() - 1);
    } else if (previous.filter(last -> last.run() == sample.run()).isPresent()) {
      // A cycle may be an extra one, so the interval shrinks only slowly.
      intervalMillis =
          Math.max(intervalMillis / 2, sample.monoMillis() - previous.get().monoMillis());
    }
  }

  private void add(Sample sample, ReadingSummary span, long from) {
    boolean known = from != SampleTimes.UNKNOWN;
    long badFrom = known ? from + span.badFromMillis() : from;
    long badTo = known ? from + span.badToMillis() : from;
    Period period = openByReading.get(span.name());
    if (period == null) {
      period = new Period(span.name(), badFrom, badTo);
      openByReading.put(span.name(), period);
      addPeriod(period);
    }
    period.extend(span, sample.reasons().getOrDefault(span.name(), ""), badTo);
    if (span.badToMillis() != sample.toMillis() - sample.fromMillis()) {
      // It was well again in the summary's next cycle.
      period.end(known ? Math.min(badTo + intervalMillis, times.endMillis(sample)) : badTo);
      openByReading.remove(span.name());
    }
  }

  private void addPeriod(Period period) {
    periods.removeIf(each -> each.endsBefore(sinceMillis) && !openByReading.containsValue(each));
    periods.add(period);
    Iterator<Period> each = periods.iterator();
    while (periods.size() > max && each.hasNext()) {
      if (!openByReading.containsValue(each.next())) {
        each.remove();
        omittedCount++;
      }
    }
  }

  /**
   * Returns the periods, newest first.
   *
   * @param nowMillis the current time, to which open periods extend if the newest sample is recent
   */
  Deque<Period> all(boolean live, long nowMillis) {
    long last = previous.map(times::endMillis).orElse(SampleTimes.UNKNOWN);
    if (live && (last == SampleTimes.UNKNOWN || nowMillis - last <= gapMillis)) {
      openByReading.values().forEach(Period::markOngoing);
    }
    Deque<Period> newest = new ArrayDeque<>();
    periods.stream().filter(period -> !period.endsBefore(sinceMillis)).forEach(newest::addFirst);
    return newest;
  }

  long omittedCount() {
    return omittedCount;
  }
}
