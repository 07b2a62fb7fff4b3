package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.api.node.NodeHealth;
import io.echofield.swarmkit.api.node.NodeRow;
import io.echofield.swarmkit.api.node.ReadingRow;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.health.ReadingText;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Formats one node's health and its readings. */
public final class HealthFormatter {
  /** Maps the name suffix of a detail that explains a missing reading to the state shown for it. */
  private static final Map<String, String> IDLE_STATE_BY_SUFFIX =
      Map.of("_stopped", "stopped", "_starting", "starting", "_waits", "waiting");

  private HealthFormatter() {}

  public static List<String> lines(AnswerFields answer, Colours colours, Instant now) {
    NodeHealth health = answer.as(NodeHealth.class);
    boolean gone = NodeRow.isGone(health.state());
    List<ReadingRow> readings = health.readingsAndDetails();
    // Outdated states have no colour: a green "ok" of an unreachable machine would mislead.
    Colours tableColours = gone ? new Colours(false, colours.columns()) : colours;
    Table table = new Table(tableColours, "READING", gone ? ">WAS" : ">VALUE", "STATE", "REASON");
    readings.forEach(reading -> table.row(cells(reading).toArray()));
    table.keepIf(readings.stream().anyMatch(reading -> reading.reason().isPresent()), "REASON");
    Lines lines = gone ? unreachableHeadline(health, colours, now) : headline(health, colours, now);
    lines.addSection(table.linesOr());
    faults(health.faults().orElse(List.of()), readings)
        .forEach(fault -> lines.add("a check failed: " + fault));
    return lines.fit(colours);
  }

  /** Returns the failed checks, unless the readings already show all of these failures. */
  static List<String> faults(List<String> faults, List<ReadingRow> readings) {
    long listed = readings.stream().filter(one -> one.name().endsWith("_check_failed")).count();
    return listed < faults.size() ? faults : List.of();
  }

  /**
   * Returns the cells of a reading. A check that is idle, which is not an error, shows that as its
   * state.
   */
  private static List<String> cells(ReadingRow reading) {
    String name = reading.name();
    for (Map.Entry<String, String> idle : IDLE_STATE_BY_SUFFIX.entrySet()) {
      if (name.endsWith(idle.getKey()) && reading.reason().isPresent()) {
        String checkName = name.substring(0, name.length() - idle.getKey().length());
        return List.of(checkName, "-", idle.getValue(), reading.reason().orElse(""));
      }
    }
    return List.of(
        name,
        (value(name, reading.value()) + " " + reading.unit().orElse("")).strip(),
        reading.state(),
        reading.reason().orElse(""));
  }

  /** Returns the value of a reading; {@code up} or {@code down} in place of 1 or 0. */
  static String value(String name, BigDecimal value) {
    if (!ReadingText.isUpDownReading(name)) {
      return value.toString();
    }
    return value.signum() == 0 ? "down" : "up";
  }

  /** Describes a reading in words, such as {@code nginx is down}. */
  public static String describe(ReadingRow reading) {
    String name = reading.name();
    long milli = reading.milli();
    boolean degraded = reading.state().equals(HealthState.DEGRADED.word());
    return Table.printable(
        (degraded || reading.unit().isPresent()) && Reading.isLegalName(name)
            ? ReadingText.of(new Reading(name, milli, HealthState.DEGRADED, reading.unit()))
            : ReadingText.of(name, milli));
  }

  /** Describes a machine that is not reachable: its state now and its last score. */
  private static Lines unreachableHeadline(NodeHealth health, Colours colours, Instant now) {
    String time = health.time().orElse("");
    String score = "Its score was " + health.score().orElse(0) + " of 100, ";
    return new Lines()
        .addFormatted(
            state(health.node(), health.state(), Optional.empty(), colours) + reason(health) + ".")
        .addIf(
            health.score().isPresent() && !time.isEmpty(),
            score + TimeText.age(time, now) + " ago.");
  }

  /** Returns the state and score of a node: {@code van-2 is degraded, score 60 of 100}. */
  static String state(String node, String state, Optional<Integer> score, Colours colours) {
    return colours.bold(Table.printable(node))
        + " is "
        + colours.state(state)
        + score.map(points -> ", score " + points + " of 100").orElse("");
  }

  private static Lines headline(NodeHealth health, Colours colours, Instant now) {
    String state = state(health.node(), health.state(), health.score(), colours);
    String checked =
        health.time().map(time -> ", checked " + TimeText.age(time, now) + " ago").orElse("");
    return new Lines().addFormatted(state + checked + reason(health));
  }

  private static String reason(NodeHealth health) {
    String reason = health.reason().orElse("");
    return reason.isEmpty() ? "" : ": " + Table.printable(reason);
  }
}
