package io.echofield.swarmkit.feature.events;

import io.echofield.swarmkit.api.Row;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An event, for display.
 *
 * @param id a number that increases, also across restarts
 * @param wallMillis the time of the event, by this node's clock
 * @param state a word that selects the event's icon: the new state of a machine; {@code up} or
 *     {@code down} for a link; {@code running}, {@code done} or {@code failed} for a repair
 * @param nodes the machines concerned
 * @param rule the condition of the rule that acted, or empty
 * @param resolved whether the event marks the end of a problem
 */
record FleetEvent(
    long id,
    long wallMillis,
    String state,
    List<String> nodes,
    String text,
    String rule,
    boolean resolved) {
  /**
   * Suffix of the event text for a new machine. Stored events contain it, and the dashboard matches
   * on it.
   */
  static final String ARRIVED = " is new here.";

  FleetEvent {
    nodes = List.copyOf(nodes);
  }

  /** Returns an event that has no number yet. */
  static FleetEvent of(
      long wallMillis, String state, List<String> nodes, String text, boolean resolved) {
    return new FleetEvent(0, wallMillis, state, nodes, text, "", resolved);
  }

  FleetEvent withId(long number) {
    return new FleetEvent(number, wallMillis, state, nodes, text, rule, resolved);
  }

  FleetEvent withRule(String condition) {
    return new FleetEvent(id, wallMillis, state, nodes, text, condition, resolved);
  }

  Map<String, Object> toDocument() {
    return new Row()
        .with("id", id)
        .with("time", Instant.ofEpochMilli(wallMillis).toString())
        .with("state", state)
        .with("nodes", nodes)
        .with("text", text)
        .withNonEmpty("rule", rule)
        .with("over", resolved);
  }

  /** Reads the result of {@link #toDocument}; returns empty for anything else. */
  static Optional<FleetEvent> read(Map<String, Object> document) {
    if (!(document.get("id") instanceof Number id)
        || !(document.get("nodes") instanceof List<?> nodes)) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new FleetEvent(
              id.longValue(),
              Instant.parse(String.valueOf(document.get("time"))).toEpochMilli(),
              String.valueOf(document.get("state")),
              nodes.stream().map(String::valueOf).toList(),
              String.valueOf(document.get("text")),
              String.valueOf(document.getOrDefault("rule", "")),
              Boolean.TRUE.equals(document.get("over"))));
    } catch (DateTimeException | ArithmeticException e) {
      return Optional.empty();
    }
  }
}
