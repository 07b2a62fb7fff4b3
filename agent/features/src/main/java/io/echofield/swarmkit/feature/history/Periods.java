package io.echofield.swarmkit.feature.history;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds the periods with problems. Samples must be added in order. */
final class Periods {
  private final SampleTimes times;
  private final long sinceMillis;
  private final long gapMillis;
  private final long sameProcessGapMillis;
  private final int max;

  /** Finished and ongoing periods, ordered by start. If there are too many, the newest are kept. */
  private final Deque<Period> periods = new ArrayDeque<>();

  private final SortedMap<String, Period> openByReading = new TreeMap<>();
  private long omittedCount;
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
      if (from - last
          > (follows && sample.run() == previous.get().run() ? sameProcessGapMillis : gapMillis)) {
        openByReading.clear();
        if (follows) {
          addPeriod(new Period("", last, from));
        }
      }
    }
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
      if (span == null) {
        each.remove(); // the check no longer runs
      } else if (!span.isBad() || span.badFromMillis() > 0) {
        period.getValue().end(from);
        each.remove();
      }
    }
    spans.values().stream().filter(ReadingSummary::isBad).forEach(span -> add(sample, span, from));
    previous = Optional.of(sample);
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
