package io.echofield.swarmkit.feature.history;

import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.time.WallTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * Summarises one reading in a limited number of round steps, such as full hours of UTC. Samples
 * must be added in order.
 */
final class Points {
  private static final long DAY_SECONDS = 86_400;

  /** The steps below a day. There is no quarter of an hour, which ten minutes do not divide. */
  private static final List<Integer> STEP_SECONDS =
      List.of(
          1, 2, 5, 10, 30, 60, 120, 300, 600, 1_200, 1_800, 3_600, 7_200, 10_800, 21_600, 43_200);

  private final SampleTimes times = new SampleTimes();
  private final String name;
  private final long sinceMillis;
  private final int max;

  /** The samples that may belong to the period, without their other readings. */
  private final List<Sample> samples = new ArrayList<>();

  private boolean hasSeenReading;

  private record Point(long from, long to, ReadingSummary summary) {}

  Points(String name, long sinceMillis, int max) {
    this.name = name;
    this.sinceMillis = sinceMillis;
    this.max = max;
  }

  void add(Sample sample) {
    times.observe(sample);
    for (ReadingSummary summary : sample.summaries()) {
      if (summary.name().equals(name)) {
        hasSeenReading = true;
        if (sample.toMillis() >= sinceMillis || !WallTime.isPlausible(sample.toMillis())) {
          samples.add(sample.withOnly(summary));
        }
      }
    }
  }

  /** Whether any sample had the reading, even one before the period. */
  boolean hasSeenReading() {
    return hasSeenReading;
  }

  private List<Point> points() {
    List<Point> all =
        samples.stream()
            .map(one ->
                new Point(times.startMillis(one), times.endMillis(one), one.summaries().getFirst()))
            .filter(point -> point.to == SampleTimes.UNKNOWN || point.to >= sinceMillis)
            .toList();
    LongSummaryStatistics ends =
        all.stream()
            .mapToLong(Point::to)
            .filter(to -> to != SampleTimes.UNKNOWN)
            .summaryStatistics();
    long step = ends.getCount() == 0 ? 1 : stepMillis(ends.getMin(), ends.getMax());
    List<Point> points = new ArrayList<>();
    for (Point next : all) {
      Point last = points.isEmpty() ? null : points.getLast();
      // Setting the clock back creates extra points, so their number is capped.
      if (last == null || (last.to / step != next.to / step && points.size() < 2 * max)) {
        points.add(next);
      } else {
        points.set(
            points.size() - 1, new Point(last.from, next.to, last.summary.merge(next.summary, 0)));
      }
    }
    return points;
  }

  /** Returns the shortest round step that gives at most {@link #max} points. */
  private long stepMillis(long firstMillis, long lastMillis) {
    return LongStream.concat(
            STEP_SECONDS.stream().mapToLong(Integer::longValue),
            LongStream.rangeClosed(1, 366).map(days -> days * DAY_SECONDS))
        .map(seconds -> seconds * 1_000)
        .filter(step -> lastMillis / step - firstMillis / step < max)
        .findFirst()
        .orElse(Long.MAX_VALUE);
  }

  List<Map<String, Object>> documents() {
    List<Map<String, Object>> documents = new ArrayList<>();
    for (Point point : points()) {
      Map<String, Object> document = new LinkedHashMap<>();
      Period.putTime(document, "from", point.from);
      Period.putTime(document, "to", point.to);
      document.put("low", Reading.number(point.summary.low()));
      document.put("mean", Reading.number(point.summary.mean()));
      document.put("high", Reading.number(point.summary.high()));
      document.put("state", point.summary.state().word());
      document.put("looks", point.summary.cycleCount());
      documents.add(document);
    }
    return documents;
  }
}
