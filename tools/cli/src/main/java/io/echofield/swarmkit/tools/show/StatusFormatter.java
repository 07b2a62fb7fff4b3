package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.api.node.LinkRow;
import io.echofield.swarmkit.api.node.NodeStatus;
import io.echofield.swarmkit.api.node.Overview;
import io.echofield.swarmkit.api.problem.ProblemRow;
import io.echofield.swarmkit.api.task.TaskCounts;
import io.echofield.swarmkit.feature.alerts.AlertFields;
import io.echofield.swarmkit.feature.encryption.EncryptionFields;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Formats the status of a node. Problems come last, where people look first.
 *
 * <p>Only the verbose form has hashes, scores, the roster's version and the machines' symbols.
 */
public final class StatusFormatter {
  private static final int SYMBOL_LINES_MAX = 3;

  private final boolean verbose;

  public StatusFormatter(boolean verbose) {
    this.verbose = verbose;
  }

  /**
   * Formats a running node: its own status, then all machines and links with problems, and the
   * conclusion in the last line.
   */
  public List<String> lines(AnswerFields answer, Overview overview, Colours colours, Instant now) {
    List<LinkRow> links = overview.links();
    return new Lines()
        .addAll(
            localNodeLines(answer, answer.as(NodeStatus.class), overview.tasks(), colours)
                .fit(colours))
        .addSection(FleetLines.nodes(overview.nodes(), colours, now))
        .addSection(
            links.isEmpty()
                ? Paragraph.fit(Lists.links(links, colours, now), colours)
                : FleetLines.links(links, colours, now))
        .addAll(FleetLines.problems(overview.problems(), colours, now))
        .addSection(nextSteps(answer, colours))
        .addSection(
            verbose
                ? summaryLines(overview, colours)
                : Paragraph.fit(List.of(FleetLines.headline(overview, colours)), colours))
        .toList();
  }

  /** Returns the machines' state symbols and the headline, on one line if they fit. */
  private static List<String> summaryLines(Overview overview, Colours colours) {
    int columns = Math.min(colours.columns(), ScreenSize.DEFAULT.columns());
    String sentence = FleetLines.headline(overview, colours);
    List<String> lines =
        new ArrayList<>(
            StateSymbols.fleetSymbols(overview.nodes(), colours, columns, SYMBOL_LINES_MAX));
    String last = lines.getLast() + "  " + sentence;
    if (Colours.width(last) <= columns) {
      lines.set(lines.size() - 1, last);
    } else {
      lines.add(sentence);
    }
    return Paragraph.fit(lines, colours);
  }

  /** Formats a node without an overview, such as a stopped one. */
  public List<String> lines(AnswerFields answer, Colours colours, Instant now) {
    NodeStatus status = answer.as(NodeStatus.class);
    Lines lines =
        localNodeLines(answer, status, Optional.empty(), colours)
            .addSection(status.peers().isEmpty() ? List.of() : peers(status, colours, now))
            .addSection(Lists.links(status.links(), colours, now))
            .addSection(problems(status.problems(), colours, now));
    return new Lines().addAll(lines.fit(colours)).addSection(nextSteps(answer, colours)).toList();
  }

  private List<String> peers(NodeStatus status, Colours colours, Instant now) {
    return verbose
        ? Lists.nodes(status.peers(), colours, now)
        : Lists.nodesInBrief(status.peers(), colours, now);
  }

  private Lines localNodeLines(
      AnswerFields answer, NodeStatus status, Optional<TaskCounts> tasks, Colours colours) {
    String up =
        status.state().equals("stopped")
            ? ""
            : status.uptimeS().map(seconds -> ", up " + TimeText.seconds(seconds)).orElse("");
    Optional<Integer> score = verbose ? status.score() : Optional.empty();
    Lines lines =
        new Lines()
            .addFormatted(HealthFormatter.state(status.node(), status.state(), score, colours) + up)
            .add("  swarm   " + swarm(status.swarm(), answer))
            .add("  ledger  " + ledger(status, tasks));
    for (NodeStatus.Fork fork : status.forks()) {
      lines.add(
          "  fork    "
              + (verbose ? "log " + fork.log() : "a log")
              + " of "
              + fork.node()
              + " is forked: "
              + fork.entries()
              + " entries share a sequence number with others; all are kept");
    }
    return lines
        .add("  folder  " + folder(status))
        .addLabelled("  broker  ", status.broker().orElse(""))
        .addLabelled(
            "  ", answer.as(AlertFields.class).notices().map(StatusFormatter::notices).orElse(""));
  }

  private static String notices(AlertFields.Destinations notices) {
    return notices.text() + notices.next().map(next -> " (change it: " + next + ")").orElse("");
  }

  private String swarm(NodeStatus.Swarm swarm, AnswerFields answer) {
    if (swarm.open()) {
      return swarm.name()
          + ", open swarm"
          + swarm.next().map(next -> " (close it: " + next + ")").orElse("");
    }
    String title = answer.as(NodeStatus.Standing.class).title().orElse("");
    return (title.isEmpty() ? swarm.name() : "\"" + title + "\"")
        + (answer.as(EncryptionFields.class).encrypted() ? ", encrypted" : ", closed")
        + (verbose ? ", roster version " + swarm.rosterVersion() : "");
  }

  /** Formats the ledger summary. Expired tasks are open, but do not count as under way. */
  private String ledger(NodeStatus status, Optional<TaskCounts> tasks) {
    String open =
        tasks
            .flatMap(TaskCounts::underWay)
            .map(count -> Plural.of(count, "task") + " under way, ")
            .orElse(Plural.of(status.tasksOpen(), "task") + " open, ");
    String hash = verbose ? status.ledger() + ", " : "";
    String ledger = hash + open + Plural.of(status.outbox(), "entry") + " pending";
    // The outbox count excludes links that have no peer to confirm entries.
    long most = status.links().stream().mapToLong(LinkRow::owed).max().orElse(0);
    if (most > status.outbox()) {
      ledger += " for peers, " + most + " on a link without peers";
    }
    String twice = ", " + Plural.of(status.doubleRuns(), "task") + " ran on two nodes";
    return status.doubleRuns() == 0 ? ledger : ledger + twice;
  }

  /** Returns the data folder, and its state if that is unusual. */
  private static String folder(NodeStatus status) {
    String state = status.continuity().state();
    return status.dataDir() + (state.isEmpty() || state.equals("whole") ? "" : ", " + state);
  }

  /** Lists optional next steps that are unrelated to any problem. */
  private static List<String> nextSteps(AnswerFields answer, Colours colours) {
    List<NodeStatus.Suggestion> steps = answer.as(NodeStatus.Standing.class).nextSteps();
    Lines lines = new Lines().addFormatted(colours.bold("Next steps"));
    for (NodeStatus.Suggestion step : steps) {
      lines.addAll(new Lines().add("  - " + step.what()).fit(colours));
      lines.addLabelled("    type: ", step.type());
    }
    return steps.isEmpty() ? List.of() : lines.toList();
  }

  /** Lists problems, each with its next step. */
  static List<String> problems(
      List<ProblemRow.WithCommand> problems, Colours colours, Instant now) {
    Lines lines = new Lines().addFormatted(colours.bold("Problems"));
    for (ProblemRow.WithCommand row : problems) {
      String since = TimeText.since(row.problem().since().orElse(""), now);
      String what = FleetLines.text(row.problem());
      lines.add("  - " + what + (since.isEmpty() ? "" : " This has lasted " + since + "."));
      lines.addLabelled("    next: ", row.next());
      FleetLines.furtherProblems(row.problem()).forEach(further -> lines.add("  - " + further));
    }
    return problems.isEmpty() ? List.of() : lines.toList();
  }
}
