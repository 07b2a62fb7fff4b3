package io.echofield.swarmkit.feature.history;

import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.core.health.CollectReading;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A period in which one reading was unhealthy, or no health cycle completed. It is extended as
 * samples are added.
 */
final class Period {
  /** The state reported for a period in which the node was stopped or hung. */
  static final String ABSENT = "absent";

  private static final Pattern BAD_WHEN_LOW =
      Pattern.compile(".+_(free_pct|free_mb|up)|battery_pct");
  private static final Set<String> BAD_WHEN_HIGH =
      Set.of("cpu_pct", "load1", "mem_pct", "swap_pct", "temp_c");

  private final String name;
  private final long from;
  private long to;
  private HealthState state = HealthState.OK;
  private long valueMilli;
  private String why = "";
  private boolean ongoing;

  Period(String name, long from, long to) {
    this.name = name;
    this.from = from;
    this.to = to;
  }

  /** Extends the period: the reading was still not ok at this time. */
  void extend(ReadingSummary span, String reason, long until) {
    to = until;
    if (span.state().compareTo(state) > 0) {
      state = span.state();
      valueMilli = worstValue(span);
      why = reason;
    } else if (why.isEmpty()) {
      why = reason;
    }
  }

  /** A summary does not say which of its extremes is bad, and its mean may be a healthy value. */
  private static long worstValue(ReadingSummary span) {
    if (BAD_WHEN_LOW.matcher(span.name()).matches()) {
      return span.low();
    }
    return BAD_WHEN_HIGH.contains(span.name()) ? span.high() : span.mean();
  }

  /** Ends the period: the reading was ok again at this time. */
  void end(long until) {
    to = until;
  }

  void markOngoing() {
    ongoing = true;
  }

  boolean endsBefore(long millis) {
    return !ongoing && to != SampleTimes.UNKNOWN && to < millis;
  }

  Map<String, Object> toDocument() {
    Row document = new Row();
    putTime(document, "from", from);
    if (!ongoing) {
      putTime(document, "to", to);
    }
    if (from != SampleTimes.UNKNOWN && to != SampleTimes.UNKNOWN) {
      document.put("seconds", Math.max(0, to - from) / 1_000);
    }
    document.put("lasting", ongoing);
    if (state == HealthState.OK) {
      document.put("state", ABSENT);
    } else {
      document.put("reading", name);
      document.put("state", state.word());
      document.put("value", new BigDecimal(Reading.decimal(valueMilli)));
    }
    return withWhy(document);
  }

  /** The value of a source's problem says nothing, so that gets words. */
  private Row withWhy(Row document) {
    Optional<Reading> reading =
        Optional.of(name)
            .filter(Reading::isLegalName)
            .map(any -> new Reading(name, valueMilli, state));
    Optional<CollectReading> kind =
        reading.flatMap(CollectReading::kindOf).filter(any -> why.isEmpty());
    if (kind.isEmpty()) {
      return document.withNonEmpty("why", why);
    }
    String source = kind.get().source(reading.get());
    return document
        .withNonEmpty("source", source)
        .withNonEmpty("why", source + " " + kind.get().text());
  }

  static void putTime(Map<String, Object> document, String name, long millis) {
    if (millis != SampleTimes.UNKNOWN) {
      document.put(name, Instant.ofEpochMilli(millis).toString());
    }
  }
}
