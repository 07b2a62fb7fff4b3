package io.echofield.swarmkit.feature.history;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Builds API responses from a health history. If {@code live} is set, the node is running and
 * current problems are ongoing. A gap between cycles longer than {@code gapMillis} is reported as
 * an absence.
 */
public final class HistoryReport {
  private static final int PERIODS_MAX = 200;

  private final SampleStore history;
  private final boolean live;
  private final long nowMillis;
  private final long gapMillis;

  public HistoryReport(SampleStore history, boolean live, long nowMillis, long gapMillis) {
    this.history = history;
    this.live = live;
    this.nowMillis = nowMillis;
    this.gapMillis = gapMillis;
  }

  /** Adds the problems within a period to a document, newest first. */
  public void addPeriods(long spanMillis, Map<String, Object> document) throws IOException {
    List<Object> rows = new ArrayList<>();
    document.put("periods", rows);
    Periods periods =
        history.read(() -> {
          SampleTimes times = new SampleTimes();
          history.forEach(times::observe);
          Periods found =
              new Periods(
                  times,
                  nowMillis - spanMillis,
                  gapMillis,
                  history.maxCycleGapMillis(gapMillis),
                  PERIODS_MAX);
          history.forEach(found::add);
          return found;
        });
    periods.all(live, nowMillis).forEach(period -> rows.add(period.toDocument()));
    if (periods.omittedCount() > 0) {
      document.put("left_out", periods.omittedCount());
    }
  }

  /**
   * Returns the RFC 3339 time at which each unhealthy reading became unhealthy, by reading name.
   */
  public SortedMap<String, String> unhealthySince(long spanMillis) throws IOException {
    SortedMap<String, String> since = new TreeMap<>();
    Map<String, Object> document = new LinkedHashMap<>();
    addPeriods(spanMillis, document);
    for (Object each : (List<?>) document.get("periods")) {
      Map<?, ?> period = (Map<?, ?>) each;
      if (Boolean.TRUE.equals(period.get("lasting")) && period.get("from") != null) {
        since.put(String.valueOf(period.get("reading")), period.get("from").toString());
      }
    }
    return since;
  }

  /**
   * Adds the values of one reading over a period to a document, oldest first.
   *
   * @return the names of all known readings if the requested reading is unknown; otherwise empty
   */
  public Optional<SortedSet<String>> addPoints(
      String name, long spanMillis, int pointsMax, Map<String, Object> document)
      throws IOException {
    Points points = new Points(name, nowMillis - spanMillis, pointsMax);
    SortedSet<String> names =
        history.read(() -> {
          SortedSet<String> known = new TreeSet<>();
          history.forEachSince(nowMillis - spanMillis, points::add);
          if (!points.hasSeenReading()) {
            history.forEach(sample -> sample.summaries().forEach(one -> known.add(one.name())));
          }
          return known;
        });
    document.put("reading", name);
    document.put("points", points.documents());
    return points.hasSeenReading() || names.contains(name) ? Optional.empty() : Optional.of(names);
  }
}
