package io.echofield.swarmkit.tools.show;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Formats the status of a node. Problems come last, where people look first. */
public final class StatusFormatter {
  private static final int ROLL_LINES_MAX = 3;

  private static final String FORK =
      "log {log} of {node} is forked: {entries} entries share a sequence number with others;"
          + " all are kept";

  private StatusFormatter() {}

  /**
   * Formats a running node: its own status, then all machines and links with problems, and the
   * conclusion in the last line.
   */
  public static List<String> lines(
      AnswerFields status, AnswerFields overview, Colours colours, Instant now) {
    List<AnswerFields> links = overview.docs("links");
    return new Lines()
        .all(self(status, overview.doc("tasks"), colours, now).fit(colours))
        .section(FleetLines.nodes(overview.docs("nodes"), colours, now))
        .section(
            links.isEmpty()
                ? Paragraph.fit(Lists.links(links, colours, now), colours)
                : FleetLines.links(links, colours, now))
        .all(FleetLines.problems(overview.docs("problems"), colours, now))
        .section(nextSteps(status, colours))
        .section(verdict(overview, colours))
        .list();
  }

  /** Returns the characters for all machines and the headline, on one line if they fit. */
  private static List<String> verdict(AnswerFields overview, Colours colours) {
    int columns = Math.min(colours.columns(), ScreenSize.USUAL.columns());
    String sentence = FleetLines.verdict(overview, colours);
    List<String> lines =
        new ArrayList<>(
            StateSymbols.roll(overview.docs("nodes"), colours, columns, ROLL_LINES_MAX));
    String last = lines.get(lines.size() - 1) + "  " + sentence;
    if (Colours.width(last) <= columns) {
      lines.set(lines.size() - 1, last);
    } else {
      lines.add(sentence);
    }
    return Paragraph.fit(lines, colours);
  }

  /** Formats a stopped node, or one whose agent is an earlier version. */
  public static List<String> lines(AnswerFields status, Colours colours, Instant now) {
    List<AnswerFields> peers = status.docs("peers");
    Lines lines =
        self(status, new AnswerFields(Map.of()), colours, now)
            .section(peers.isEmpty() ? List.of() : Lists.nodes(peers, colours, now))
            .section(Lists.links(status.docs("links"), colours, now))
            .section(problems(status, colours, now));
    return new Lines().all(lines.fit(colours)).section(nextSteps(status, colours)).list();
  }

  /** {@code tasks}: the number of tasks in each state; empty if unknown. */
  private static Lines self(AnswerFields status, AnswerFields tasks, Colours colours, Instant now) {
    Lines lines =
        new Lines()
            .painted(headline(status, colours, now))
            .add("  swarm   " + swarm(status.doc("swarm"), status))
            .add("  ledger  " + ledger(status, tasks));
    status.docs("forks").forEach(fork -> lines.add("  fork    " + fork.fill(FORK)));
    AnswerFields notices = status.doc("notices");
    String change = notices.has("next") ? notices.fill(" (change it: {next})") : "";
    return lines
        .add("  folder  " + folder(status))
        .labelled("  broker  ", status.text("broker"))
        .labelled("  ", notices.text("text") + change);
  }

  private static String headline(AnswerFields status, Colours colours, Instant now) {
    String since = status.text("since");
    boolean runs = status.has("uptime_s") && !status.text("state").equals("stopped");
    return HealthFormatter.state(status, colours)
        + (since.isEmpty() ? "" : ", " + TimeText.since(since, now))
        + (runs ? ", up " + TimeText.seconds(status.number("uptime_s")) : "");
  }

  private static String swarm(AnswerFields swarm, AnswerFields status) {
    if (swarm.flag("open")) {
      String next = swarm.text("next").isEmpty() ? "" : " (close it: " + swarm.text("next") + ")";
      return swarm.text("name") + ", open swarm" + next;
    }
    String title = status.text("title");
    String name = title.isEmpty() ? swarm.text("name") : "\"" + Table.printable(title) + "\"";
    return name
        + (status.flag("encrypted") ? ", encrypted" : ", closed")
        + ", roster version "
        + swarm.number("roster_version");
  }

  /** Counts tasks under way. Expired tasks are open, but not under way. */
  private static String ledger(AnswerFields status, AnswerFields tasks) {
    String open =
        tasks.has("under_way")
            ? tasks.counted("under_way", "task") + " under way, "
            : status.counted("tasks_open", "task") + " open, ";
    String ledger =
        status.fill("{ledger}, ") + open + status.counted("outbox", "entry") + " pending";
    // That number leaves out links on which no peer could confirm anything.
    long most =
        status.docs("links").stream().mapToLong(link -> link.number("owed")).max().orElse(0);
    if (most > status.number("outbox")) {
      ledger += " for peers, " + most + " on a link without any";
    }
    String twice = ", " + status.counted("double_runs", "task") + " ran on two nodes";
    return status.number("double_runs") == 0 ? ledger : ledger + twice;
  }

  /** Returns the data folder, and its state if that is unusual. */
  private static String folder(AnswerFields status) {
    String state = status.doc("continuity").text("state");
    return status.text("data_dir") + (state.isEmpty() || state.equals("whole") ? "" : ", " + state);
  }

  /** Lists optional steps, which no problem requires. */
  private static List<String> nextSteps(AnswerFields status, Colours colours) {
    Lines lines = new Lines().painted(colours.bold("Next steps"));
    for (AnswerFields step : status.docs("next_steps")) {
      lines.all(Paragraph.fit(step.lines("  - {what}"), colours));
      lines.labelled("    type: ", step.text("type"));
    }
    return status.docs("next_steps").isEmpty() ? List.of() : lines.list();
  }

  /** Lists the problems of an answer, each with its next step. */
  static List<String> problems(AnswerFields status, Colours colours, Instant now) {
    Lines lines = new Lines().painted(colours.bold("Problems"));
    for (AnswerFields problem : status.docs("problems")) {
      String since = TimeText.since(problem.text("since"), now);
      String what = problem.joined(" ", "what", "why", "known");
      lines.add("  - " + what + (since.isEmpty() ? "" : " It has been so " + since + "."));
      lines.labelled("    next: ", problem.text("next"));
    }
    return status.docs("problems").isEmpty() ? List.of() : lines.list();
  }
}
