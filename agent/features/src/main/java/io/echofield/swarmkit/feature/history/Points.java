package io.echofield.swarmkit.feature.history;

import io.echofield.swarmkit.core.health.Reading;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Summarises one reading in a limited number of equal steps. Samples must be added in order. */
final class Points {
  private final SampleTimes times;
  private final String name;
  private final long fromMillis;
  private final long stepMillis;
  private final int max;
  private final List<Point> points = new ArrayList<>();

  private record Point(long bucket, long from, long to, ReadingSummary summary) {}

  Points(SampleTimes times, String name, long fromMillis, long toMillis, int max) {
    this.times = times;
    this.name = name;
    this.fromMillis = fromMillis;
    this.stepMillis = Math.max(1, (toMillis - fromMillis) / max + 1);
    this.max = max;
  }

  void add(Sample sample) {
    long to = times.endMillis(sample);
    if (to != SampleTimes.UNKNOWN && to < fromMillis) {
      return;
    }
    sample.summaries().stream()
        .filter(summary -> summary.name().equals(name))
        .forEach(summary -> add(summary, times.startMillis(sample), to));
  }

  private void add(ReadingSummary summary, long from, long to) {
    long bucket = to == SampleTimes.UNKNOWN ? to : Math.floorDiv(to - fromMillis, stepMillis);
    Point last = points.isEmpty() ? null : points.get(points.size() - 1);
    // Setting the clock back creates extra points, so their number is capped.
    if (last == null || (last.bucket != bucket && points.size() < 2 * max)) {
      points.add(new Point(bucket, from, to, summary));
    } else {
      points.set(
          points.size() - 1, new Point(last.bucket, last.from, to, last.summary.merge(summary, 0)));
    }
  }

  List<Map<String, Object>> documents() {
    List<Map<String, Object>> documents = new ArrayList<>();
    for (Point point : points) {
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
