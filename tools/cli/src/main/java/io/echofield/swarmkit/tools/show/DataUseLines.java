package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.api.node.LinkRow;
import java.util.List;
import java.util.Optional;

/** Formats the data usage of links and their remaining budgets. */
final class DataUseLines {
  /** A tenth of a megabyte. */
  private static final long TENTH = 100_000;

  private DataUseLines() {}

  /** Returns the data usage lines of {@code link show}. */
  static List<String> of(LinkRow.Traffic use) {
    String pace =
        use.monthAtThisPace()
            .map(bytes -> "at this pace " + amount(bytes) + " a month")
            .orElse("a monthly estimate needs a few hours of data");
    String moved = amount(use.today()) + " today, " + amount(use.month());
    String budget = orDash(use.budget()) + " a month, " + orDash(use.left()) + " left";
    return new Lines()
        .add("  on wire   about " + moved + " this month; " + pace)
        .addIf(use.budget().isPresent(), "  budget    " + budget + slower(use))
        .list();
  }

  /** Returns a table of the links that measure their traffic; empty if there are none. */
  static List<String> table(List<LinkRow> links, Colours colours) {
    List<LinkRow> counted = links.stream().filter(link -> link.traffic().isPresent()).toList();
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
    for (LinkRow link : counted) {
      LinkRow.Traffic use = link.traffic().get();
      table.row(
          link.name(),
          amount(use.today()),
          amount(use.month()),
          orDash(use.monthAtThisPace()),
          orDash(use.budget()),
          orDash(use.left()),
          use.slower().orElse(1) > 1 ? times(use) : "as usual");
    }
    boolean budgets = counted.stream().anyMatch(link -> link.traffic().get().budget().isPresent());
    return table.keepIf(budgets, "BUDGET", "LEFT", "PAUSES").linesOr();
  }

  private static String orDash(Optional<Long> bytes) {
    return bytes.map(DataUseLines::amount).orElse("-");
  }

  /** Formats a data volume as on a phone bill, with one decimal between 1 and 100 MB. */
  private static String amount(long bytes) {
    long tenths = (bytes + TENTH / 2) / TENTH;
    if (tenths < 10) {
      return Lists.bytes(bytes);
    }
    return tenths % 10 == 0 || tenths >= 1_000
        ? (tenths + 5) / 10 + " MB"
        : tenths / 10 + "." + tenths % 10 + " MB";
  }

  /** Describes how the node slows its reports to save data; empty if it does not. */
  private static String slower(LinkRow.Traffic use) {
    return use.slower().orElse(1) > 1
        ? ": to save bytes the node waits "
            + times(use)
            + " between reports; tasks go out as always"
        : "";
  }

  private static String times(LinkRow.Traffic use) {
    long slower = use.slower().orElse(1);
    return slower == 2 ? "twice as long" : slower + " times as long";
  }
}
