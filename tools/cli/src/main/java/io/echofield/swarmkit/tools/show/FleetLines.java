package io.echofield.swarmkit.tools.show;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Formats parts of an {@code overview} answer: the conclusion, and everything with a problem. */
final class FleetLines {
  private static final int LINKS_SHOWN = 20;

  private FleetLines() {}

  /** Returns the headline: {@code 3 things need you; 23 of 30 machines are well.} */
  static String verdict(AnswerFields overview, Colours colours) {
    AnswerFields headline = overview.doc("headline");
    String needs = Table.printable(headline.text("needs"));
    return urgent(overview, needs, colours)
        + (needs.isEmpty() ? "" : " ")
        + Table.printable(headline.text("text"));
  }

  /** Colours a text by the worst problem that needs a person. */
  static String urgent(AnswerFields overview, String text, Colours colours) {
    boolean red =
        overview.docs("problems").stream()
            .filter(problem -> !problem.flag("by_itself"))
            .anyMatch(problem -> List.of("critical", "offline").contains(problem.text("state")));
    return red ? colours.red(text) : colours.yellow(text);
  }

  /** Lists the machines with a problem, and counts the others. */
  static List<String> nodes(List<AnswerFields> nodes, Colours colours, Instant now) {
    List<AnswerFields> unwell = nodes.stream().filter(node -> !isWell(node)).toList();
    Table table = new Table(colours, "NODE", "STATE", "SINCE", ">HEARD", "LINK", "REASON");
    for (AnswerFields node : unwell) {
      table.row(
          node.text("node"),
          node.text("state"),
          TimeText.clock(node.text("since"), now),
          Lists.heard(node),
          node.has("via") ? "by " + node.text("via") : Lists.orDash(node, "link"),
          Lists.reason(node, now));
    }
    int well = nodes.size() - unwell.size();
    String others = Plural.of(well, "machine") + (well == 1 ? " is" : " are");
    return new Lines()
        .all(unwell.isEmpty() ? List.of() : table.lines())
        .addIf(well > 0, others + " ok: echofield node list")
        .fit(colours);
  }

  static boolean isWell(AnswerFields node) {
    return StateSymbols.of(node.text("state")).equals("|");
  }

  /** Lists the links that are down or have pending entries, and counts the others. */
  static List<String> links(List<AnswerFields> links, Colours colours, Instant now) {
    List<AnswerFields> waiting =
        links.stream()
            .filter(link -> !link.text("state").equals("up") || link.number("owed") > 0)
            .limit(LINKS_SHOWN)
            .toList();
    Table table = new Table(colours, "LINK", "STATE", "SINCE", ">PENDING", ">PEERS", "REASON");
    waiting.forEach(link -> table.row(cells(link, now)));
    int others = links.size() - waiting.size();
    String up =
        (others == 1 ? "1 link%s is up" : others + " links%s are up")
            .formatted(waiting.isEmpty() ? "" : " more");
    return new Lines()
        .all(waiting.isEmpty() ? List.of() : table.lines())
        .addIf(others > 0, up + " with nothing pending: echofield link list")
        .fit(colours);
  }

  /** Returns name, state, since when, pending entries, peers and reason of a link. */
  static Object[] cells(AnswerFields link, Instant now) {
    return new Object[] {
      link.text("name"),
      link.text("state"),
      TimeText.clock(link.text("since"), now),
      link.number("owed"),
      link.texts("listeners").size(),
      link.text("reason")
    };
  }

  /** Lists all problems in their order, under titles, each with what to do or type. */
  static List<String> problems(List<AnswerFields> problems, Colours colours, Instant now) {
    List<String> lines = new ArrayList<>();
    String below = " ".repeat("X 01:47  ".length());
    String title = "";
    for (AnswerFields problem : problems) {
      if (!title.equals(title(problem))) {
        title = title(problem);
        lines.addAll(List.of("", colours.bold(title)));
      }
      String what = Table.printable(problem.joined(" ", "what", "why", "known"));
      lines.addAll(Paragraph.broken(start(problem, colours, now), below, what, colours.columns()));
      String next = Table.printable(problem.text("next"));
      if (!next.isEmpty() && !problem.has("known")) {
        lines.addAll(Paragraph.broken(below, below, next, colours.columns()));
      }
      if (problem.has("command") && !problem.has("known")) {
        // Never wrapped, because users copy it.
        lines.add(below + Table.printable(problem.text("command")));
      }
    }
    return lines;
  }

  private static String title(AnswerFields problem) {
    if (problem.has("known")) {
      return "Known";
    }
    return problem.flag("by_itself") ? "Recovers automatically" : "Needs you";
  }

  /** Returns the sign of a problem and the time when it began: {@code X 01:47 }. */
  static String start(AnswerFields problem, Colours colours, Instant now) {
    String since = TimeText.clock(problem.text("since"), now);
    return StateSymbols.painted(problem.text("state"), colours)
        + " "
        + (since.equals("-") ? "     " : since)
        + "  ";
  }
}
