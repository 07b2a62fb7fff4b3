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
  private final long pauseMillis;
  private final int max;

  /** Finished and ongoing periods, ordered by start. If there are too many, the newest are kept. */
  private final Deque<Period> found = new ArrayDeque<>();

  private final SortedMap<String, Period> open = new TreeMap<>();
  private long leftOut;
  private Optional<Sample> before = Optional.empty();

  /**
   * Creates an empty collector.
   *
   * @param sinceMillis periods that ended before this time are omitted
   * @param gapMillis the gap between samples above which the node is considered absent
   * @param pauseMillis the absence threshold between two samples of the same process
   */
  Periods(SampleTimes times, long sinceMillis, long gapMillis, long pauseMillis, int max) {
    this.times = times;
    this.sinceMillis = sinceMillis;
    this.gapMillis = gapMillis;
    this.pauseMillis = pauseMillis;
    this.max = max;
  }

  void add(Sample sample) {
    long from = times.from(sample);
    long last = before.map(times::to).orElse(SampleTimes.UNKNOWN);
    if (last != SampleTimes.UNKNOWN && from != SampleTimes.UNKNOWN) {
      // If cycles are missing in between, the node ran, and nothing is known of that time.
      boolean follows = sample.first() <= before.get().number() + 1;
      if (from - last > (follows && sample.run() == before.get().run() ? pauseMillis : gapMillis)) {
        open.clear();
        if (follows) {
          keep(new Period("", last, from));
        }
      }
    }
    Map<String, ReadingSummary> spans = new TreeMap<>();
    sample.spans().forEach(span -> spans.put(span.name(), span));
    for (Iterator<Map.Entry<String, Period>> each = open.entrySet().iterator(); each.hasNext(); ) {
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
    before = Optional.of(sample);
  }

  private void add(Sample sample, ReadingSummary span, long from) {
    boolean known = from != SampleTimes.UNKNOWN;
    long badFrom = known ? from + span.badFromMillis() : from;
    long badTo = known ? from + span.badToMillis() : from;
    Period period = open.get(span.name());
    if (period == null) {
      period = new Period(span.name(), badFrom, badTo);
      open.put(span.name(), period);
      keep(period);
    }
    period.grow(span, sample.reasons().getOrDefault(span.name(), ""), badTo);
    if (span.badToMillis() != sample.toMillis() - sample.fromMillis()) {
      open.remove(span.name());
    }
  }

  private void keep(Period period) {
    found.removeIf(each -> each.endsBefore(sinceMillis) && !open.containsValue(each));
    found.add(period);
    Iterator<Period> each = found.iterator();
    while (found.size() > max && each.hasNext()) {
      if (!open.containsValue(each.next())) {
        each.remove();
        leftOut++;
      }
    }
  }

  /**
   * Returns the periods, newest first.
   *
   * @param nowMillis open periods last until now, if the newest sample is recent
   */
  Deque<Period> all(boolean live, long nowMillis) {
    long last = before.map(times::to).orElse(SampleTimes.UNKNOWN);
    if (live && (last == SampleTimes.UNKNOWN || nowMillis - last <= gapMillis)) {
      open.values().forEach(Period::last);
    }
    Deque<Period> newest = new ArrayDeque<>();
    found.stream().filter(period -> !period.endsBefore(sinceMillis)).forEach(newest::addFirst);
    return newest;
  }

  long leftOut() {
    return leftOut;
  }
}
