package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.api.node.LinkRow;
import io.echofield.swarmkit.api.node.NodeRow;
import io.echofield.swarmkit.api.node.Overview;
import io.echofield.swarmkit.api.problem.ProblemRow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Formats the headline of an {@code overview} answer, and the machines and links that have
 * problems.
 */
final class FleetLines {
  private static final int LINKS_SHOWN_MAX = 20;

  private FleetLines() {}

  /** Returns the headline: {@code 3 things need you; 23 of 30 machines are well.} */
  static String headline(Overview overview, Colours colours) {
    Overview.Headline headline = overview.headline();
    String needs = Table.printable(headline.needs());
    return colourBySeverity(overview, needs, colours)
        + (needs.isEmpty() ? "" : " ")
        + Table.printable(headline.text());
  }

  /** Colours a text according to the most severe problem that needs attention. */
  static String colourBySeverity(Overview overview, String text, Colours colours) {
    boolean red =
        overview.problems().stream()
            .filter(problem -> !problem.byItself())
            .anyMatch(problem -> List.of("critical", "offline").contains(problem.state()));
    return red ? colours.red(text) : colours.yellow(text);
  }

  /** Lists the machines with a problem, and counts the others. */
  static List<String> nodes(List<NodeRow> nodes, Colours colours, Instant now) {
    List<NodeRow> unhealthy = nodes.stream().filter(node -> !isHealthy(node)).toList();
    Table table = new Table(colours, "NODE", "STATE", "SINCE", ">HEARD", "LINK", "REASON");
    for (NodeRow node : unhealthy) {
      table.row(
          node.node(),
          node.state(),
          TimeText.clock(node.since().orElse(""), now),
          Lists.lastContactAge(node),
          node.via().map("by "::concat).or(node::link).orElse("-"),
          Lists.reason(node, now));
    }
    int healthyCount = nodes.size() - unhealthy.size();
    String others = Plural.of(healthyCount, "machine") + (healthyCount == 1 ? " is" : " are");
    return new Lines()
        .addAll(table.linesOr())
        .addIf(healthyCount > 0, others + " ok: echofield node list")
        .fit(colours);
  }

  static boolean isHealthy(NodeRow node) {
    return StateSymbols.of(node.state()).equals("|");
  }

  /** Lists the links that are down or have pending entries, and counts the others. */
  static List<String> links(List<LinkRow> links, Colours colours, Instant now) {
    List<LinkRow> waiting =
        links.stream()
            .filter(link -> !link.isUp() || link.owed() > 0)
            .limit(LINKS_SHOWN_MAX)
            .toList();
    Table table = new Table(colours, "LINK", "STATE", "SINCE", ">PENDING", ">PEERS", "REASON");
    waiting.forEach(link -> table.row(cells(link, now)));
    int others = links.size() - waiting.size();
    String up =
        (others == 1 ? "1%s link is up" : others + "%s links are up")
            .formatted(waiting.isEmpty() ? "" : " more");
    return new Lines()
        .addAll(table.linesOr())
        .addIf(others > 0, up + " with nothing pending: echofield link list")
        .fit(colours);
  }

  /**
   * Returns a link's table cells: name, state, time in that state, pending entries, peers and
   * reason.
   */
  static Object[] cells(LinkRow link, Instant now) {
    return new Object[] {
      link.name(),
      link.state(),
      TimeText.clock(link.activity().since(), now),
      link.owed(),
      link.listeners().size(),
      link.reason()
    };
  }

  /** Lists all problems under headings, each with its suggested fix. */
  static List<String> problems(List<ProblemRow> problems, Colours colours, Instant now) {
    List<String> lines = new ArrayList<>();
    String indent = " ".repeat("X 01:47  ".length());
    String title = "";
    for (ProblemRow problem : problems) {
      if (!title.equals(title(problem))) {
        title = title(problem);
        lines.addAll(List.of("", colours.bold(title)));
      }
      String what = Table.printable(text(problem));
      lines.addAll(
          Paragraph.wrap(problemPrefix(problem, colours, now), indent, what, colours.columns()));
      String next = Table.printable(problem.next().orElse(""));
      if (!next.isEmpty() && problem.known().isEmpty()) {
        lines.addAll(Paragraph.wrapAdvice(indent, indent, next, colours.columns()));
      }
      if (problem.command().isPresent() && problem.known().isEmpty()) {
        // Never wrap the command, because users copy it.
        lines.add(indent + Table.printable(problem.command().orElse("")));
      }
      for (String further : furtherProblems(problem)) {
        lines.addAll(
            Paragraph.wrapAdvice(
                indent + "Also: ",
                indent + Paragraph.INDENT,
                Table.printable(further),
                colours.columns()));
      }
    }
    return lines;
  }

  /** Returns the sentences that describe a problem. */
  static String text(ProblemRow problem) {
    return Lines.joinNonEmpty(" ", problem.what(), ownWhy(problem), problem.known().orElse(""));
  }

  /** Returns the explanation without the {@link #furtherProblems}. */
  static String ownWhy(ProblemRow problem) {
    return problem.whyParts().map(parts -> parts.getFirst()).or(problem::why).orElse("");
  }

  /** Returns the machine's other problems, each with its next step. */
  static List<String> furtherProblems(ProblemRow problem) {
    return problem.whyParts().orElse(List.of()).stream().skip(1).toList();
  }

  private static String title(ProblemRow problem) {
    if (problem.known().isPresent()) {
      return "Known";
    }
    return problem.byItself() ? "Recovers automatically" : "Needs you";
  }

  /** Returns the symbol of a problem and the time when it began: {@code X 01:47 }. */
  static String problemPrefix(ProblemRow problem, Colours colours, Instant now) {
    String since = TimeText.clock(problem.since().orElse(""), now);
    return StateSymbols.coloured(problem.state(), colours)
        + " "
        + (since.equals("-") ? "     " : since)
        + "  ";
  }
}
