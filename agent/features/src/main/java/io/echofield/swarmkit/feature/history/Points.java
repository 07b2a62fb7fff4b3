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

  private record Point(long place, long from, long to, ReadingSummary span) {}

  Points(SampleTimes times, String name, long fromMillis, long toMillis, int max) {
    this.times = times;
    this.name = name;
    this.fromMillis = fromMillis;
    this.stepMillis = Math.max(1, (toMillis - fromMillis) / max + 1);
    this.max = max;
  }

  void add(Sample sample) {
    long to = times.to(sample);
    if (to != SampleTimes.UNKNOWN && to < fromMillis) {
      return;
    }
    sample.spans().stream()
        .filter(span -> span.name().equals(name))
        .forEach(span -> add(span, times.from(sample), to));
  }

  private void add(ReadingSummary span, long from, long to) {
    long place = to == SampleTimes.UNKNOWN ? to : Math.floorDiv(to - fromMillis, stepMillis);
    Point last = points.isEmpty() ? null : points.get(points.size() - 1);
    // A clock that was set back starts new steps, but only a limited number.
    if (last == null || (last.place != place && points.size() < 2 * max)) {
      points.add(new Point(place, from, to, span));
    } else {
      points.set(points.size() - 1, new Point(last.place, last.from, to, last.span.and(span, 0)));
    }
  }

  List<Map<String, Object>> documents() {
    List<Map<String, Object>> documents = new ArrayList<>();
    for (Point point : points) {
      Map<String, Object> document = new LinkedHashMap<>();
      Period.putTime(document, "from", point.from);
      Period.putTime(document, "to", point.to);
      document.put("low", Reading.number(point.span.low()));
      document.put("mean", Reading.number(point.span.mean()));
      document.put("high", Reading.number(point.span.high()));
      document.put("state", point.span.state().word());
      document.put("looks", point.span.looks());
      documents.add(document);
    }
    return documents;
  }
}
