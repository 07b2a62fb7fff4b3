package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.health.ReadingText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Formats one node's health and its readings. */
public final class HealthFormatter {
  /** Endings of details that explain a missing reading. */
  private static final Map<String, String> IDLE =
      Map.of("_stopped", "stopped", "_starting", "starting", "_waits", "waiting");

  private HealthFormatter() {}

  public static List<String> lines(AnswerFields health, Colours colours, Instant now) {
    boolean gone = Lists.isGone(health);
    List<AnswerFields> readings = new ArrayList<>(health.docs("readings"));
    readings.addAll(health.docs("details"));
    // Outdated states have no colour: a green "ok" of an unreachable machine would mislead.
    Colours fresh = gone ? new Colours(false, colours.columns()) : colours;
    Table table = new Table(fresh, "READING", gone ? ">WAS" : ">VALUE", "STATE", "REASON");
    readings.forEach(reading -> table.row(cells(reading).toArray()));
    table.keepIf(readings.stream().anyMatch(reading -> reading.has("reason")), "REASON");
    Lines lines = gone ? past(health, colours, now) : headline(health, colours, now);
    lines.section(readings.isEmpty() ? List.of() : table.lines());
    faults(health, readings).forEach(fault -> lines.add("a check failed: " + fault));
    return lines.fit(colours);
  }

  /** Returns the checks that failed, unless each has a reading that says so. */
  static List<String> faults(AnswerFields answer, List<AnswerFields> readings) {
    long listed =
        readings.stream().filter(one -> one.text("name").endsWith("_check_failed")).count();
    return listed < answer.texts("faults").size() ? answer.texts("faults") : List.of();
  }

  /**
   * Returns the cells of a reading. A check that is idle, which is no fault, shows that as its
   * state.
   */
  private static List<String> cells(AnswerFields reading) {
    String name = reading.text("name");
    for (Map.Entry<String, String> idle : IDLE.entrySet()) {
      if (name.endsWith(idle.getKey()) && reading.has("reason")) {
        String of = name.substring(0, name.length() - idle.getKey().length());
        return List.of(of, "-", idle.getValue(), reading.text("reason"));
      }
    }
    return List.of(name, value(name, reading), reading.text("state"), reading.text("reason"));
  }

  /** Returns the value in a row; {@code up} or {@code down} in place of 1 or 0. */
  static String value(String name, AnswerFields row) {
    boolean worded = ReadingText.isSwitch(name) && row.has("value");
    return !worded ? row.text("value") : row.real("value") == 0 ? "down" : "up";
  }

  /** Words a reading of an answer: {@code nginx is down}. */
  public static String clause(AnswerFields reading) {
    String name = reading.text("name");
    long milli = Math.round(reading.real("value") * 1_000);
    boolean degraded = reading.text("state").equals(HealthState.DEGRADED.word());
    return Table.printable(
        degraded && Reading.isLegalName(name)
            ? ReadingText.of(new Reading(name, milli, HealthState.DEGRADED))
            : ReadingText.of(name, milli));
  }

  /** Describes a machine that is not reachable: its state now and its last score. */
  private static Lines past(AnswerFields health, Colours colours, Instant now) {
    String state =
        colours.bold(health.fill("{node}")) + " is " + colours.state(health.text("state"));
    String score =
        health.fill("Its score was {score} of 100, ") + TimeText.age(health.text("time"), now);
    return new Lines()
        .painted(state + reason(health) + ".")
        .addIf(health.has("score") && !health.text("time").isEmpty(), score + " ago.");
  }

  /** Returns the state and score of a node: {@code van-2 is degraded, score 60 of 100}. */
  static String state(AnswerFields node, Colours colours) {
    String score = node.has("score") ? ", score " + node.number("score") + " of 100" : "";
    return colours.bold(Table.printable(node.text("node")))
        + " is "
        + colours.state(node.text("state"))
        + score;
  }

  private static Lines headline(AnswerFields health, Colours colours, Instant now) {
    String time = health.text("time");
    String checked = time.isEmpty() ? "" : ", checked " + TimeText.age(time, now) + " ago";
    return new Lines().painted(state(health, colours) + checked + reason(health));
  }

  private static String reason(AnswerFields health) {
    return health.text("reason").isEmpty() ? "" : health.fill(": {reason}");
  }
}
