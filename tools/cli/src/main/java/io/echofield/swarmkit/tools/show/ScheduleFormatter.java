package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.api.MessageCatalog;
import java.time.Instant;
import java.util.List;

/** Formats the schedules of all machines. */
public final class ScheduleFormatter {
  private ScheduleFormatter() {}

  /** Lists the schedules, followed by the machines whose schedule list may be incomplete. */
  public static List<String> list(AnswerFields answer, Colours colours, Instant now) {
    Table table = new Table(colours, "~NODE", "SCHEDULE", "STATE", "LAST RUN", "NEXT RUN", "NOTE");
    List<AnswerFields> rows = answer.docs("schedules");
    for (AnswerFields row : rows) {
      table.row(
          row.text("node"),
          row.text("schedule"),
          row.flag("cancelling") ? "cancelling" : row.text("state"),
          TimeText.relative(row.text("last_run"), now),
          row.flag("at_boot") ? "at boot" : TimeText.relative(row.text("next_run"), now),
          note(row, now));
    }
    List<String> incomplete = answer.texts("incomplete");
    table.keepIf(rows.stream().anyMatch(row -> !note(row, now).isEmpty()), "NOTE");
    Lines lines = new Lines();
    lines.addAll(table.linesOr("no schedules; to write one, see: echofield schedule list --help"));
    lines.addIf(
        rows.stream().anyMatch(row -> row.number("failures") > 0),
        "",
        "See the causes and their tasks: echofield status");
    lines.addIf(
        rows.stream().anyMatch(row -> row.has("task")),
        "",
        "To stop a run: echofield task cancel ID");
    if (!incomplete.isEmpty()) {
      lines.add(
          "",
          "Only a short health report arrives from "
              + MessageCatalog.joinNames(incomplete)
              + ". It shows schedules that fail; to see all, run this command there.");
    }
    return lines.fit(colours);
  }

  private static String note(AnswerFields row, Instant now) {
    Instant next = TimeText.parse(row.text("next_run"));
    Instant reported = TimeText.parse(row.text("reported"));
    if (!row.flag("present")) {
      if (row.has("when")) {
        return "no agent runs";
      }
      return "away"
          + (reported == null ? "" : "; as of " + TimeText.relative(row.text("reported"), now));
    } else if (row.has("task")) {
      return "task " + Lists.shortId(row.text("task"));
    } else if (row.has("reason")) {
      return row.text("reason");
    } else if (row.number("failures") > 0) {
      String cause = row.text("result").lines().findFirst().map(": "::concat).orElse("");
      return row.formatCount("failures", "failure") + cause;
    } else if (row.number("dropped") > 0) {
      return row.formatCount("dropped", "run") + " dropped";
    } else if (next == null) {
      return row.flag("at_boot") ? "" : "its clock is not set";
    } else if (reported != null && next.isBefore(now)) {
      return next.isBefore(reported)
          ? "overdue, still waiting"
          : "as of " + TimeText.relative(row.text("reported"), now);
    }
    return "";
  }
}
