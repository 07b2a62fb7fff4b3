package io.echofield.swarmkit.tools.show;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Formats the status of a node. Problems come last, where people look first. */
public final class StatusPage {
  private static final int ROLL_LINES_MAX = 3;

  private static final String FORK =
      "log {log} of {node} is forked: {entries} entries share a sequence number with others;"
          + " all are kept";

  private StatusPage() {}

  /**
   * Formats a running node: its own status, then all machines and links with problems, and the
   * conclusion in the last line.
   */
  public static List<String> lines(Doc status, Doc overview, Paint paint, Instant now) {
    List<Doc> links = overview.docs("links");
    return new Lines()
        .all(self(status, overview.doc("tasks"), paint, now).fit(paint))
        .section(FleetLines.nodes(overview.docs("nodes"), paint, now))
        .section(
            links.isEmpty()
                ? Paragraph.fit(Lists.links(links, paint, now), paint)
                : FleetLines.links(links, paint, now))
        .all(FleetLines.problems(overview.docs("problems"), paint, now))
        .section(nextSteps(status, paint))
        .section(verdict(overview, paint))
        .list();
  }

  /** Returns the characters for all machines and the headline, on one line if they fit. */
  private static List<String> verdict(Doc overview, Paint paint) {
    int columns = Math.min(paint.columns(), ScreenSize.USUAL.columns());
    String sentence = FleetLines.verdict(overview, paint);
    List<String> lines =
        new ArrayList<>(Signs.roll(overview.docs("nodes"), paint, columns, ROLL_LINES_MAX));
    String last = lines.get(lines.size() - 1) + "  " + sentence;
    if (Paint.width(last) <= columns) {
      lines.set(lines.size() - 1, last);
    } else {
      lines.add(sentence);
    }
    return Paragraph.fit(lines, paint);
  }

  /** Formats a stopped node, or one whose agent is an earlier version. */
  public static List<String> lines(Doc status, Paint paint, Instant now) {
    List<Doc> peers = status.docs("peers");
    Lines lines =
        self(status, new Doc(Map.of()), paint, now)
            .section(peers.isEmpty() ? List.of() : Lists.nodes(peers, paint, now))
            .section(Lists.links(status.docs("links"), paint, now))
            .section(problems(status, paint, now));
    return new Lines().all(lines.fit(paint)).section(nextSteps(status, paint)).list();
  }

  /** {@code tasks}: the number of tasks in each state; empty if unknown. */
  private static Lines self(Doc status, Doc tasks, Paint paint, Instant now) {
    Lines lines =
        new Lines()
            .painted(headline(status, paint, now))
            .add("  swarm   " + swarm(status.doc("swarm"), status.text("title")))
            .add("  ledger  " + ledger(status, tasks));
    status.docs("forks").forEach(fork -> lines.add("  fork    " + fork.fill(FORK)));
    Doc notices = status.doc("notices");
    String change = notices.has("next") ? notices.fill(" (change it: {next})") : "";
    return lines
        .add("  folder  " + folder(status))
        .labelled("  broker  ", status.text("broker"))
        .labelled("  ", notices.text("text") + change);
  }

  private static String headline(Doc status, Paint paint, Instant now) {
    String since = status.text("since");
    boolean runs = status.has("uptime_s") && !status.text("state").equals("stopped");
    return HealthPage.state(status, paint)
        + (since.isEmpty() ? "" : ", " + TimeText.since(since, now))
        + (runs ? ", up " + TimeText.seconds(status.number("uptime_s")) : "");
  }

  private static String swarm(Doc swarm, String title) {
    if (swarm.flag("open")) {
      String next = swarm.text("next").isEmpty() ? "" : " (close it: " + swarm.text("next") + ")";
      return swarm.text("name") + ", open swarm" + next;
    }
    String name = title.isEmpty() ? swarm.text("name") : "\"" + Table.printable(title) + "\"";
    return name + ", closed, roster version " + swarm.number("roster_version");
  }

  /** Counts tasks under way. Expired tasks are open, but not under way. */
  private static String ledger(Doc status, Doc tasks) {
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
  private static String folder(Doc status) {
    String state = status.doc("continuity").text("state");
    return status.text("data_dir") + (state.isEmpty() || state.equals("whole") ? "" : ", " + state);
  }

  /** Lists optional steps, which no problem requires. */
  private static List<String> nextSteps(Doc status, Paint paint) {
    Lines lines = new Lines().painted(paint.bold("Next steps"));
    for (Doc step : status.docs("next_steps")) {
      lines.all(Paragraph.fit(step.lines("  - {what}"), paint));
      lines.labelled("    type: ", step.text("type"));
    }
    return status.docs("next_steps").isEmpty() ? List.of() : lines.list();
  }

  /** Lists the problems of an answer, each with its next step. */
  static List<String> problems(Doc status, Paint paint, Instant now) {
    Lines lines = new Lines().painted(paint.bold("Problems"));
    for (Doc problem : status.docs("problems")) {
      String since = TimeText.since(problem.text("since"), now);
      String what = problem.joined(" ", "what", "why", "known");
      lines.add("  - " + what + (since.isEmpty() ? "" : " It has been so " + since + "."));
      lines.labelled("    next: ", problem.text("next"));
    }
    return status.docs("problems").isEmpty() ? List.of() : lines.list();
  }
}
