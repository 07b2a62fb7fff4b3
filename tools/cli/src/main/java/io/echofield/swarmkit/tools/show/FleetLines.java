package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.api.node.LinkRow;
import io.echofield.swarmkit.api.node.NodeRow;
import io.echofield.swarmkit.api.node.Overview;
import io.echofield.swarmkit.api.problem.ProblemRow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Formats parts of an {@code overview} answer: the conclusion, and everything with a problem. */
final class FleetLines {
  private static final int LINKS_SHOWN = 20;

  private FleetLines() {}

  /** Returns the headline: {@code 3 things need you; 23 of 30 machines are well.} */
  static String verdict(Overview overview, Colours colours) {
    Overview.Headline headline = overview.headline();
    String needs = Table.printable(headline.needs());
    return urgent(overview, needs, colours)
        + (needs.isEmpty() ? "" : " ")
        + Table.printable(headline.text());
  }

  /** Colours a text by the worst problem that needs a person. */
  static String urgent(Overview overview, String text, Colours colours) {
    boolean red =
        overview.problems().stream()
            .filter(problem -> !problem.byItself())
            .anyMatch(problem -> List.of("critical", "offline").contains(problem.state()));
    return red ? colours.red(text) : colours.yellow(text);
  }

  /** Lists the machines with a problem, and counts the others. */
  static List<String> nodes(List<NodeRow> nodes, Colours colours, Instant now) {
    List<NodeRow> unwell = nodes.stream().filter(node -> !isWell(node)).toList();
    Table table = new Table(colours, "NODE", "STATE", "SINCE", ">HEARD", "LINK", "REASON");
    for (NodeRow node : unwell) {
      table.row(
          node.node(),
          node.state(),
          TimeText.clock(node.since().orElse(""), now),
          Lists.heard(node),
          node.via().map("by "::concat).or(node::link).orElse("-"),
          Lists.reason(node, now));
    }
    int well = nodes.size() - unwell.size();
    String others = Plural.of(well, "machine") + (well == 1 ? " is" : " are");
    return new Lines()
        .all(table.linesOr())
        .addIf(well > 0, others + " ok: echofield node list")
        .fit(colours);
  }

  static boolean isWell(NodeRow node) {
    return StateSymbols.of(node.state()).equals("|");
  }

  /** Lists the links that are down or have pending entries, and counts the others. */
  static List<String> links(List<LinkRow> links, Colours colours, Instant now) {
    List<LinkRow> waiting =
        links.stream().filter(link -> !link.isUp() || link.owed() > 0).limit(LINKS_SHOWN).toList();
    Table table = new Table(colours, "LINK", "STATE", "SINCE", ">PENDING", ">PEERS", "REASON");
    waiting.forEach(link -> table.row(cells(link, now)));
    int others = links.size() - waiting.size();
    String up =
        (others == 1 ? "1%s link is up" : others + "%s links are up")
            .formatted(waiting.isEmpty() ? "" : " more");
    return new Lines()
        .all(table.linesOr())
        .addIf(others > 0, up + " with nothing pending: echofield link list")
        .fit(colours);
  }

  /** Returns name, state, since when, pending entries, peers and reason of a link. */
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

  /** Lists all problems in their order, under titles, each with what to do or type. */
  static List<String> problems(List<ProblemRow> problems, Colours colours, Instant now) {
    List<String> lines = new ArrayList<>();
    String below = " ".repeat("X 01:47  ".length());
    String title = "";
    for (ProblemRow problem : problems) {
      if (!title.equals(title(problem))) {
        title = title(problem);
        lines.addAll(List.of("", colours.bold(title)));
      }
      String what = Table.printable(text(problem));
      lines.addAll(Paragraph.broken(start(problem, colours, now), below, what, colours.columns()));
      String next = Table.printable(problem.next().orElse(""));
      if (!next.isEmpty() && problem.known().isEmpty()) {
        lines.addAll(Paragraph.broken(below, below, next, colours.columns()));
      }
      if (problem.command().isPresent() && problem.known().isEmpty()) {
        // Never wrap the command, because users copy it.
        lines.add(below + Table.printable(problem.command().orElse("")));
      }
    }
    return lines;
  }

  /** Returns the sentences that describe a problem. */
  static String text(ProblemRow problem) {
    return Lines.joined(" ", problem.what(), problem.why().orElse(""), problem.known().orElse(""));
  }

  private static String title(ProblemRow problem) {
    if (problem.known().isPresent()) {
      return "Known";
    }
    return problem.byItself() ? "Recovers automatically" : "Needs you";
  }

  /** Returns the symbol of a problem and the time when it began: {@code X 01:47 }. */
  static String start(ProblemRow problem, Colours colours, Instant now) {
    String since = TimeText.clock(problem.since().orElse(""), now);
    return StateSymbols.painted(problem.state(), colours)
        + " "
        + (since.equals("-") ? "     " : since)
        + "  ";
  }
}
