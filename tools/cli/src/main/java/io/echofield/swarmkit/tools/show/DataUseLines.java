package io.echofield.swarmkit.tools.show;

import io.echofield.swarmkit.api.node.LinkRow;
import io.echofield.swarmkit.core.text.Texts;
import java.util.List;
import java.util.Optional;

/** Formats the data usage of links and their remaining budgets. */
final class DataUseLines {
  /** A tenth of a megabyte. */
  private static final long TENTH_MEGABYTE = 100_000;

  private DataUseLines() {}

  /** Returns the data usage lines of {@code link show}. */
  static List<String> of(LinkRow.Traffic traffic) {
    String pace =
        traffic
            .monthAtThisPace()
            .map(bytes -> "at this pace " + amount(bytes) + " a month")
            .orElse("a monthly estimate needs a few hours of data");
    String moved = amount(traffic.today()) + " today, " + amount(traffic.month());
    String budget = orDash(traffic.budget()) + " a month, " + orDash(traffic.left()) + " left";
    return new Lines()
        .add("  on wire   about " + moved + " this month; " + pace)
        .addIf(traffic.budget().isPresent(), "  budget    " + budget + slowdownNote(traffic))
        .toList();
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
      LinkRow.Traffic traffic = link.traffic().get();
      table.row(
          link.name(),
          amount(traffic.today()),
          amount(traffic.month()),
          orDash(traffic.monthAtThisPace()),
          orDash(traffic.budget()),
          orDash(traffic.left()),
          traffic.slower().orElse(1) > 1 ? slowdownFactor(traffic) : "as usual");
    }
    boolean budgets = counted.stream().anyMatch(link -> link.traffic().get().budget().isPresent());
    return table.keepIf(budgets, "BUDGET", "LEFT", "PAUSES").linesOr();
  }

  private static String orDash(Optional<Long> bytes) {
    return bytes.map(DataUseLines::amount).orElse("-");
  }

  /** Formats a data volume as on a phone bill, with one decimal between 1 and 100 MB. */
  private static String amount(long bytes) {
    long tenths = (bytes + TENTH_MEGABYTE / 2) / TENTH_MEGABYTE;
    if (tenths < 10) {
      return Texts.size(bytes);
    }
    return tenths % 10 == 0 || tenths >= 1_000
        ? (tenths + 5) / 10 + " MB"
        : tenths / 10 + "." + tenths % 10 + " MB";
  }

  /** Describes how the node slows its reports to save data; empty if it does not. */
  private static String slowdownNote(LinkRow.Traffic traffic) {
    return traffic.slower().orElse(1) > 1
        ? ": to save bytes the node waits "
            + slowdownFactor(traffic)
            + " between reports; tasks go out as always"
        : "";
  }

  private static String slowdownFactor(LinkRow.Traffic traffic) {
    long slower = traffic.slower().orElse(1);
    return slower == 2 ? "twice as long" : slower + " times as long";
  }
}
