package io.echofield.swarmkit.feature.history;

import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.node.HealthExplanation;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.setting.Wording;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.TimeUnit;

/** Answers calls about the past health of this node and of others. */
final class HistoryCalls {
  private static final long YEAR_SECONDS = TimeUnit.DAYS.toSeconds(366);
  private static final int POINTS_MAX = 1_000;

  /**
   * Default time to wait for a peer: long enough for three requests, shorter than a command's
   * timeout.
   */
  private static final long WAIT_SECONDS = 7;

  private static final long WAIT_SECONDS_MAX = 40;

  /**
   * Minimum gap that is treated as an absence. During a shorter one, the node may just have been
   * busy.
   */
  private static final long GAP_MILLIS_MIN = TimeUnit.MINUTES.toMillis(3);

  private final FeatureContext node;
  private final HealthHistory history;
  private final HistoryExchange exchange;

  HistoryCalls(FeatureContext node, HealthHistory history, HistoryExchange exchange) {
    this.node = node;
    this.history = history;
    this.exchange = exchange;
  }

  /**
   * Handles {@code health.history}. {@code allowMetered} allows fetching a peer's history over
   * metered links.
   */
  Map<String, Object> answer(Arguments arguments, boolean allowMetered) throws IOException {
    if (allowMetered && arguments.optionalText("node").isEmpty()) {
      throw new CallRefusal(
          Exit.USAGE, "--fetch applies only to the history of another machine", "add --on NODE");
    }
    Optional<PeerHistoryView> other =
        PeerHistoryView.find(node, exchange, arguments.optionalText("node"));
    long defaultSpanMillis =
        other.isPresent() ? HistoryExchange.RETENTION_MILLIS : TimeUnit.DAYS.toMillis(1);
    long seconds = arguments.number("since_s", defaultSpanMillis / 1_000, 1, YEAR_SECONDS);
    Map<String, Object> document = Documents.of("health.history");
    document.put("node", other.map(PeerHistoryView::name).orElse(node.name().text()));
    document.put("since_s", seconds);
    long waitSeconds = arguments.number("wait_s", WAIT_SECONDS, 0, WAIT_SECONDS_MAX);
    Optional<HistoryCopy> copy =
        other.isPresent()
            ? Optional.of(other.get().fetch(seconds, allowMetered, waitSeconds, document))
            : Optional.empty();
    HistoryReport report = report(copy.isPresent() ? copy.get() : history);
    List<ReadingScale> scales = copy.map(HistoryCopy::scales).orElseGet(exchange::ownScales);
    document.put("scales", scales.stream().map(ReadingScale::toDocument).toList());
    Optional<String> reading = arguments.optionalText("reading");
    if (reading.isEmpty()) {
      report.addPeriods(seconds * 1_000, document);
      return document;
    }
    int points = (int) arguments.number("points", POINTS_MAX, 1, POINTS_MAX);
    Optional<ReadingScale> scale =
        scales.stream().filter(one -> one.reading().equals(reading.get())).findFirst();
    // A sensor that has never sent a value is no typing error.
    Optional<SortedSet<String>> others =
        report
            .addPoints(reading.get(), seconds * 1_000, points, document)
            .filter(names -> scale.filter(ReadingScale::isSensor).isEmpty());
    if (others.isPresent() && other.isEmpty()) {
      throw unknownReading("this node has never recorded", reading.get(), "", others.get());
    } else if (others.isPresent() && !others.get().isEmpty()) {
      String name = other.get().name();
      throw unknownReading(name + " has not sent", reading.get(), " --on " + name, others.get());
    }
    return document;
  }

  private HistoryReport report(SampleStore samples) {
    long interval = node.healthIntervalMillis();
    return new HistoryReport(
        samples, node.isLive(), System.currentTimeMillis(), Math.max(GAP_MILLIS_MIN, 4 * interval));
  }

  /** Adds the time at which each reading became unhealthy to a {@code why.health} response. */
  Optional<Record> withStartTimes(HealthExplanation answer) {
    try {
      return Optional.of(answer.since(report(history).unhealthySince(TimeUnit.DAYS.toMillis(1))));
    } catch (IOException e) {
      return Optional.empty(); // The response is still useful without the times.
    }
  }

  private static CallRefusal unknownReading(
      String messagePrefix, String name, String option, SortedSet<String> knownReadings) {
    return new CallRefusal(
        Exit.FAILED,
        knownReadings.isEmpty()
            ? "there is no health history yet"
            : messagePrefix + " a reading " + Wording.quote(name),
        knownReadings.isEmpty()
            ? "start the node: echofield agent run"
            : Wording.correctionFor(name, knownReadings)
                .map(near -> "type: echofield health history " + near + option)
                .orElse("available readings: " + String.join(", ", knownReadings)));
  }
}
