package io.echofield.swarmkit.tools.show;

import java.util.List;

/** Formats what links moved on the wire, and what is left of their budgets. */
final class DataUseLines {
  private static final String TRAFFIC = "traffic";
  private static final String PACE = "month_at_this_pace";
  private static final String BUDGET = "budget";

  /** A tenth of a megabyte. */
  private static final long TENTH = 100_000;

  private DataUseLines() {}

  /** Returns the lines for the page of one link; none if nothing is counted there. */
  static List<String> of(AnswerFields link) {
    if (!link.has(TRAFFIC)) {
      return List.of();
    }
    AnswerFields use = link.doc(TRAFFIC);
    String pace =
        use.has(PACE)
            ? "at this pace " + orDash(use, PACE) + " a month"
            : "the pace is known after some hours";
    String moved = amount(use.number("today")) + " today, " + amount(use.number("month"));
    String budget = orDash(use, BUDGET) + " a month, " + orDash(use, "left") + " left";
    return new Lines()
        .add("  on wire   about " + moved + " this month; " + pace)
        .addIf(use.has(BUDGET), "  budget    " + budget + slower(use))
        .list();
  }

  /** Returns a table of all links that count; nothing if none does. */
  static List<String> table(List<AnswerFields> links, Colours colours) {
    List<AnswerFields> counted = links.stream().filter(link -> link.has(TRAFFIC)).toList();
    Table table =
        new Table(
            colours,
            "ON WIRE",
            ">TODAY",
            ">THIS MONTH",
            ">AT THIS PACE",
            ">BUDGET",
            ">LEFT",
            "PAUSES");
    for (AnswerFields link : counted) {
      AnswerFields use = link.doc(TRAFFIC);
      table.row(
          link.text("name"),
          amount(use.number("today")),
          amount(use.number("month")),
          orDash(use, PACE),
          orDash(use, BUDGET),
          orDash(use, "left"),
          use.number("slower") > 1 ? times(use) : "as usual");
    }
    boolean budgets = counted.stream().anyMatch(link -> link.doc(TRAFFIC).has(BUDGET));
    return table.isEmpty() ? List.of() : table.keepIf(budgets, "BUDGET", "LEFT", "PAUSES").lines();
  }

  private static String orDash(AnswerFields use, String field) {
    return use.has(field) ? amount(use.number(field)) : "-";
  }

  /** Formats an amount as bills have it: with one decimal where that matters. */
  private static String amount(long bytes) {
    long tenths = (bytes + TENTH / 2) / TENTH;
    if (tenths < 10) {
      return Lists.bytes(bytes);
    }
    return tenths % 10 == 0 || tenths >= 1_000
        ? (tenths + 5) / 10 + " MB"
        : tenths / 10 + "." + tenths % 10 + " MB";
  }

  /** Returns how the node saves bytes; empty if it does not. */
  private static String slower(AnswerFields use) {
    return use.number("slower") > 1
        ? ": to save bytes the node waits "
            + times(use)
            + " between reports; tasks go out as always"
        : "";
  }

  private static String times(AnswerFields use) {
    long slower = use.number("slower");
    return slower == 2 ? "twice as long" : slower + " times as long";
  }
}
