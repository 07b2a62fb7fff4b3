package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.Reading;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Readings with their reasons as JSON documents. */
public final class ReadingDocuments {
  private ReadingDocuments() {}

  /** Adds readings, and the details that only this node knows, to a document. */
  public static void put(Map<String, Object> document, List<Reading> readings, Findings found) {
    document.put("readings", rows(readings, found));
    document.put(
        "details",
        rows(found.details().stream().sorted(Comparator.comparing(Reading::name)).toList(), found));
  }

  /** Adds the readings of another node: their reasons are unknown here. */
  static void put(Map<String, Object> document, List<Reading> readings) {
    document.put("readings", rows(readings, Findings.of(List.of())));
  }

  private static List<Row> rows(List<Reading> readings, Findings found) {
    return readings.stream().map(reading -> row(reading, found)).toList();
  }

  static Row row(Reading reading, Findings found) {
    return new Row()
        .with("name", reading.name())
        .with("value", new BigDecimal(Reading.decimal(reading.milli())))
        .with("state", reading.state().word())
        .with("reason", Optional.ofNullable(found.reasons().get(reading.name())));
  }
}
