package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.api.ReturnTimeFormat;
import io.echofield.swarmkit.api.node.Senders;
import io.echofield.swarmkit.api.problem.Presence;
import io.echofield.swarmkit.api.problem.ProblemCode;
import io.echofield.swarmkit.core.text.ShellWord;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Formats alert destinations, planned absences and acknowledgements. */
public final class AlertFormatter {
  private static final String EXAMPLE_SETTING = "  notices: {to: \"ntfy://HOST/TOPIC\"}";

  private AlertFormatter() {}

  /** Lists the destinations, and below them each error with its next step. */
  public static List<String> list(AnswerFields answer, Colours colours) {
    List<AnswerFields> rows = answer.docs("destinations");
    if (rows.isEmpty()) {
      return new Lines()
          .addAll(noDestinationLines(answer))
          .addAll(deadMansSwitchLines(answer))
          .fit(colours);
    }
    Table table = new Table(colours, "ALERTS GO TO", ">WAITING", "STATE");
    for (AnswerFields row : rows) {
      table.row(row.text("to"), row.number("waiting"), state(row, answer));
    }
    Lines lines = new Lines().addAll(table.lines());
    rows.forEach(
        row -> lines.addIf(row.has("fault"), "", row.text("fault"), row.fill("  next: {next}")));
    lines.addAll(deadMansSwitchLines(answer));
    String stopped = "{node} is not running, so nothing is sent; start it: {command}";
    return lines.addIf(!answer.flag("running"), "", answer.fill(stopped)).fit(colours);
  }

  private static List<String> deadMansSwitchLines(AnswerFields answer) {
    if (!answer.has("alive")) {
      return List.of();
    }
    AnswerFields alive = answer.doc("alive");
    if (alive.has("fault")) {
      return List.of(
          "", alive.fill("The dead man's switch fails: {fault}"), alive.fill("  next: {next}"));
    }
    String state =
        alive.flag("held_back")
            ? "gets no calls while this node cannot send alerts"
            : "is called every 5 min";
    return List.of("", alive.fill("The dead man's switch, a {to}, " + state + "."));
  }

  private static String state(AnswerFields row, AnswerFields answer) {
    if (!answer.flag("running")) {
      return "stopped";
    }
    if (!row.has("fault")) {
      return "ok";
    }
    return row.flag("refuses") ? "refused" : "retrying";
  }

  private static List<String> noDestinationLines(AnswerFields answer) {
    Senders senders = answer.as(Senders.class);
    List<String> senderNames = senders.preferReachable();
    String who;
    if (senderNames.isEmpty()) {
      who = "No alert is sent when a machine falls silent. To change that,";
    } else {
      who =
          Table.printable(String.join(" and ", senderNames))
              + (senderNames.size() == 1 ? " sends" : " send")
              + " alerts when a machine falls silent"
              + (senders.speakers().isEmpty() ? ", but cannot be reached from here now" : "")
              + ". To let this one do it too,";
    }
    return List.of(
        who + answer.fill(" add a line to the configuration of {node} and restart it:"),
        EXAMPLE_SETTING);
  }

  /** Shows the answer of each destination. */
  public static List<String> formatTestResults(AnswerFields answer, Colours colours) {
    Lines lines = new Lines();
    for (AnswerFields row : answer.docs("destinations")) {
      lines.addFormatted(
          row.flag("accepted")
              ? row.fill("sent    {to} {answer}")
              : colours.red("failed") + row.fill("  {answer}"));
    }
    if (answer.has("alive")) {
      AnswerFields alive = answer.doc("alive");
      lines.addFormatted(
          alive.flag("accepted")
              ? alive.fill("called  dead man's switch: {to} {answer}")
              : colours.red("failed") + alive.fill("  dead man's switch: {answer}"));
    }
    return lines.fit(colours);
  }

  /** Formats the confirmation that machines are declared away, with the end time. */
  public static List<String> formatAway(AnswerFields answer, Colours colours, Instant now) {
    Optional<Instant> until = time(answer, "until");
    String time =
        until
            .map(end ->
                ReturnTimeFormat.formatFull(end, ZoneId.systemDefault())
                    + " (in "
                    + TimeText.seconds(Math.max(0, Duration.between(now, end).toSeconds()))
                    + ")")
            .orElse(answer.text("until"));
    String silence = answer.has("nodes") ? "silence" : "its silence";
    String back =
        answer.has("nodes")
            ? "if one is back earlier: echofield node back NODE"
            : "if it is back earlier: echofield node back " + ShellWord.of(answer.text("node"));
    String away =
        subjectAndVerb(answer)
            + " away until "
            + time
            + "; until then "
            + silence
            + " raises no alert";
    return Paragraph.fit(List.of(away, back), colours);
  }

  /** Returns {@code van-1 is} or {@code van-1 and van-2 are}. */
  private static String subjectAndVerb(AnswerFields answer) {
    List<String> nodes = answer.has("nodes") ? answer.texts("nodes") : List.of(answer.text("node"));
    return Table.printable(MessageCatalog.joinNames(nodes)) + (nodes.size() == 1 ? " is" : " are");
  }

  /** Lists the problems whose acknowledgement was set or removed. */
  public static List<String> formatAcknowledged(AnswerFields answer, Colours colours) {
    Optional<String> until =
        time(answer, "until").map(end -> ReturnTimeFormat.formatFull(end, ZoneId.systemDefault()));
    String title =
        until
            .map(end -> "Known until " + end + ", or until it gets worse:")
            .orElse("No longer acknowledged:");
    Map<String, List<String>> textsByTitle = new TreeMap<>();
    for (AnswerFields problem : answer.docs("problems")) {
      boolean hasEnded = ProblemCode.endsByAck(problem.text("code"));
      textsByTitle
          .computeIfAbsent(
              hasEnded ? "Ended; a further loss is reported again:" : title,
              any -> new ArrayList<>())
          .add("  " + problem.join(" ", "what", "why"));
    }
    Lines lines = new Lines();
    textsByTitle.forEach((heading, texts) -> {
      lines.add(heading);
      texts.forEach(lines::add);
    });
    return lines
        .addLabelled("This leaves out: ", String.join(", ", answer.texts("left_out")))
        .addIf(answer.has("undo"), answer.fill("To undo this: {undo}"))
        .fit(colours);
  }

  /** Formats the confirmation that an absence has ended. */
  public static List<String> formatBack(AnswerFields answer) {
    if (answer.has("nodes")) {
      return List.of(
          answer.flag("changed")
              ? subjectAndVerb(answer) + " no longer away"
              : "none of them was away");
    }
    String node = Table.printable(answer.text("node"));
    return List.of(
        answer.flag("changed")
            ? node + " is no longer away; its silence raises an alert again"
            : node + " was not away");
  }

  /**
   * Returns a phrase about a machine that is expected to be away at times, such as {@code away
   * until Mon 18:00}; empty for others.
   */
  static String presence(Presence.Absence absence, Instant now) {
    ZoneId zone = ZoneId.systemDefault();
    return absence
        .awayUntil()
        .map(TimeText::parse)
        .map(until -> "away until " + ReturnTimeFormat.text(until, now, zone))
        .or(() ->
            absence
                .lateSince()
                .map(TimeText::parse)
                .map(since -> "was expected back " + ReturnTimeFormat.text(since, now, zone)))
        .orElse(absence.comesAndGoes().orElse(false) ? "comes and goes" : "");
  }

  private static Optional<Instant> time(AnswerFields doc, String field) {
    return Optional.ofNullable(TimeText.parse(doc.text(field)));
  }
}
