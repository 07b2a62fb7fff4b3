package io.echofield.swarmkit.app.notices;

import io.echofield.swarmkit.api.ReadingReasons;
import io.echofield.swarmkit.api.Words;
import io.echofield.swarmkit.core.alarm.Kind;
import io.echofield.swarmkit.core.alarm.Machine;
import io.echofield.swarmkit.core.alarm.Statement;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.node.RepairNote;
import io.echofield.swarmkit.core.node.StalledTask;
import io.echofield.swarmkit.core.time.Spans;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Writes messages about machines: the main fact first, and the incident's number last. */
final class AlarmTexts {
  private static final int NAMED_MAX = 4;

  /** Leaves room for what stands around the names. */
  private static final int SUMMARY_CHARACTERS_MAX = 120;

  /** From this number of incidents a day on, the message says that the machine comes and goes. */
  private static final int OFTEN = 4;

  private final NoticeTimes times;

  AlarmTexts(NoticeTimes times) {
    this.times = times;
  }

  /** Returns the text, without the incident's number. */
  String of(Statement statement, Instant now) {
    return switch (statement.stage()) {
      case BEGUN -> statement.untilMillis() > 0 ? over(statement, now) : begun(statement, now);
      case LASTS -> lasts(statement, now);
      case BACK -> back(statement);
    };
  }

  private String begun(Statement statement, Instant now) {
    String names = names(statement.machines());
    boolean one = statement.machines().size() == 1;
    String since = since(statement, now);
    String text =
        switch (statement.kind()) {
          case SILENT -> {
            boolean never = statement.machines().stream().allMatch(Machine::isUnknown);
            String silent =
                names
                    + (one ? " has" : " have")
                    + (never ? " never been reachable, expected since " : " been silent since ")
                    + since;
            String where =
                !statement.link().isEmpty()
                    ? "The link " + statement.link() + " is down: " + silent
                    : silent
                        + (statement.over().isEmpty()
                            ? ""
                            : ", last heard over " + statement.over());
            yield where
                + (one ? battery(statement.machines().get(0), "; its battery was at ") : "");
          }
          case OFF ->
              names
                  + " switched itself off at "
                  + since
                  + battery(statement.machines().get(0), ", battery ");
          case LATE ->
              names + " should be back since " + since + ", and nothing has been heard of it";
          case CRITICAL ->
              critical(statement)
                  + ", since "
                  + since
                  + statement
                      .machines()
                      .get(0)
                      .stalled()
                      .map(AlarmTexts::wish)
                      .map("; "::concat)
                      .orElse("");
          case STUCK ->
              names
                  + ": "
                  + statement
                      .machines()
                      .get(0)
                      .stalled()
                      .map(AlarmTexts::wish)
                      .orElse("a task needs you");
        };
    String often =
        statement.times() >= OFTEN && statement.kind() != Kind.STUCK
            ? "; this happened " + statement.times() + " times within a day"
            : "";
    String others = statement.others().isEmpty() ? "" : "; back: " + names(statement.others());
    return text + often + others;
  }

  /** Returns what a machine waits for, and what to type. */
  private static String wish(StalledTask stalled) {
    String task = stalled.task().toString().substring(0, 8);
    return switch (stalled.kind()) {
      case APPROVAL ->
          stalled.action() + " waits for your approval: echofield task approve " + task;
      case REPAIR ->
          "the repair of "
              + stalled.repair().map(RepairNote::reading).orElse(stalled.action())
              + " does not help: echofield why task "
              + task;
      case FAILED ->
          "the task "
              + stalled.action()
              + " has failed"
              + (stalled.reason().isEmpty() ? "" : ", " + stalled.reason())
              + ": echofield why task "
              + task;
    };
  }

  private static String critical(Statement statement) {
    List<Machine> machines = statement.machines();
    Machine first = machines.get(0);
    String what =
        worst(first)
            .map(reading -> Words.of(ReadingReasons.of(first.name(), reading)))
            .orElse(first.name() + " is unwell.");
    return what.replaceFirst("\\.$", "")
        + (machines.size() == 1
            ? ""
            : "; the same on " + names(machines.subList(1, machines.size())));
  }

  private static Optional<Reading> worst(Machine machine) {
    return machine.report().stream()
        .flatMap(report -> report.readings().stream())
        .filter(reading -> reading.state() != HealthState.OK)
        .max(Comparator.comparing(Reading::state));
  }

  private String over(Statement statement, Instant now) {
    String names = names(statement.machines());
    boolean one = statement.machines().size() == 1;
    String span = Spans.about(statement.untilMillis() - statement.sinceMillis());
    String until = times.of(Instant.ofEpochMilli(statement.untilMillis()), now);
    return names
        + (one ? " was " : " were ")
        + (statement.kind() == Kind.CRITICAL ? "in trouble" : "silent")
        + " from "
        + since(statement, now)
        + " to "
        + until
        + " ("
        + span
        + ")";
  }

  private String lasts(Statement statement, Instant now) {
    String names = names(statement.machines());
    boolean one = statement.machines().size() == 1;
    String what =
        switch (statement.kind()) {
          case SILENT -> "silent";
          case OFF -> "off";
          case LATE -> "missing";
          case CRITICAL -> "in trouble";
          case STUCK -> "waiting for you";
        };
    return names + (one ? " is" : " are") + " still " + what + ", since " + since(statement, now);
  }

  private static String back(Statement statement) {
    String names = names(statement.machines());
    boolean one = statement.machines().size() == 1;
    String span = Spans.about(statement.untilMillis() - statement.sinceMillis());
    String what =
        statement.machines().stream().allMatch(Machine::hasLeft)
            ? (one ? " was" : " were") + " shut down properly after "
            : (one ? " is" : " are")
                + (statement.kind() == Kind.CRITICAL ? " well again after " : " back after ");
    String others =
        statement.others().isEmpty() ? "" : "; still missing: " + names(statement.others());
    return names + what + span + others;
  }

  /** Returns one message for many: first who is still missing. */
  String summary(List<Statement> statements, Instant now) {
    long since = statements.stream().mapToLong(Statement::sinceMillis).min().orElseThrow();
    List<String> missing = names(statements, false);
    List<String> back = names(statements, true);
    back.removeAll(missing);
    String begin =
        statements.size() + " incidents since " + times.of(Instant.ofEpochMilli(since), now);
    int room = SUMMARY_CHARACTERS_MAX - begin.length();
    String first = missing.isEmpty() ? "" : ". Missing or in trouble: " + fitting(missing, room);
    String second =
        back.isEmpty() ? "" : ". Back: " + fitting(back, Math.max(0, room - first.length()));
    return begin + first + second;
  }

  private static List<String> names(List<Statement> statements, boolean over) {
    return statements.stream()
        .filter(each -> over == (each.untilMillis() > 0))
        .flatMap(each -> each.machines().stream())
        .map(Machine::name)
        .distinct()
        .sorted()
        .collect(Collectors.toCollection(ArrayList::new));
  }

  /** Returns as many names as fit, and the number of others. */
  private static String fitting(List<String> names, int characters) {
    StringBuilder text = new StringBuilder(names.get(0));
    for (int i = 1; i < names.size(); i++) {
      if (text.length() + names.get(i).length() > characters) {
        return text + " and " + (names.size() - i) + " others";
      }
      text.append(", ").append(names.get(i));
    }
    return text.toString();
  }

  private String since(Statement statement, Instant now) {
    return times.of(Instant.ofEpochMilli(statement.sinceMillis()), now);
  }

  private static String battery(Machine machine, String words) {
    return machine.report().stream()
        .flatMap(report -> report.readings().stream())
        .filter(reading -> reading.name().equals("battery_pct"))
        .findFirst()
        .map(reading -> words + Math.round(reading.milli() / 1_000.0) + " %")
        .orElse("");
  }

  private static String names(List<Machine> machines) {
    List<String> names = machines.stream().map(Machine::name).sorted().toList();
    if (names.size() <= NAMED_MAX) {
      return NoticeReport.joined(names);
    }
    List<String> first = names.subList(0, NAMED_MAX - 1);
    return String.join(", ", first) + " and " + (names.size() - first.size()) + " others";
  }
}
