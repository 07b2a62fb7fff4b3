package io.echofield.swarmkit.tools.show;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Formats the history of a node's health. */
public final class HistoryFormatter {
  private static final int BAR_WIDTH = 14;
  private static final List<String> CSV_COLUMNS =
      List.of("from", "to", "low", "mean", "high", "state");

  private HistoryFormatter() {}

  public static List<String> lines(AnswerFields answer, Colours colours) {
    List<String> known = answer.has("reading") ? points(answer, colours) : periods(answer, colours);
    return new Lines().addAll(known).addAll(gapLines(answer)).toList();
  }

  /**
   * Returns the points of a reading as CSV; the dashboard offers the same table. Times are UTC
   * without the {@code Z}, with which spreadsheets would read them as text.
   */
  public static List<String> csv(AnswerFields answer) {
    Lines lines = new Lines().add(String.join(",", CSV_COLUMNS));
    for (AnswerFields point : answer.docs("points")) {
      lines.add(
          CSV_COLUMNS.stream()
              .map(column -> point.text(column).replace("Z", ""))
              .collect(Collectors.joining(",")));
    }
    return lines.toList();
  }

  /** Lists the gaps in another node's history, giving the reason once for consecutive gaps. */
  public static List<String> gapLines(AnswerFields answer) {
    Lines lines = new Lines();
    List<AnswerFields> missing = answer.docs("missing");
    for (int i = 0; i < missing.size(); i++) {
      AnswerFields row = missing.get(i);
      if (i == 0 || !missing.get(i - 1).text("code").equals(row.text("code"))) {
        lines.add("");
      }
      lines.add(
          "Missing: %s to %s (%s)"
              .formatted(
                  time(row, "from"), time(row, "to"), TimeText.seconds(row.number("seconds"))));
      if (i + 1 == missing.size() || !missing.get(i + 1).text("code").equals(row.text("code"))) {
        for (String sentence : row.text("why").split("(?<=\\.) ", -1)) {
          lines.add("  " + sentence);
        }
        lines.addIf(row.has("command"), row.fill("    {command}"));
      }
    }
    return lines.toList();
  }

  private static List<String> periods(AnswerFields answer, Colours colours) {
    String span = TimeText.seconds(answer.number("since_s"));
    List<AnswerFields> periods = new ArrayList<>(answer.docs("periods"));
    if (!answer.docs("away").isEmpty()) {
      periods.addAll(answer.docs("away"));
      periods.sort(Comparator.comparing((AnswerFields period) -> time(period, "from")).reversed());
    }
    if (periods.isEmpty()) {
      return List.of(
          answer.has("missing") && !answer.flag("known")
              ? "nothing is known here about the last "
                  + span
                  + " of "
                  + Table.printable(answer.text("node"))
              : "no problem is on record for the last " + span);
    }
    Table table = new Table(colours, "SINCE", ">FOR", "READING", "STATE", "WHY");
    for (AnswerFields period : periods) {
      boolean absent = !period.has("reading");
      String value =
          period.has("value")
              ? HealthFormatter.value(period.text("reading"), new BigDecimal(period.text("value")))
              : "";
      String why = period.text("why").isEmpty() ? value : period.text("why");
      String problem = why + (period.flag("lasting") ? ", ongoing" : "");
      String absence = period.has("state") ? "the node was not running" : "no contact with it";
      table.row(
          time(period, "from"),
          period.has("seconds") ? TimeText.seconds(period.number("seconds")) : "-",
          absent ? "-" : period.text("reading"),
          period.has("state") ? period.text("state") : "away",
          absent ? absence : problem);
    }
    String more =
        "and " + answer.number("left_out") + " earlier; choose a shorter period with --since";
    return new Lines().addAll(table.lines()).addIf(answer.has("left_out"), more).toList();
  }

  private static List<String> points(AnswerFields answer, Colours colours) {
    List<AnswerFields> points = answer.docs("points");
    if (points.isEmpty()) {
      return List.of(
          "no "
              + Table.printable(answer.text("reading"))
              + " in the last "
              + TimeText.seconds(answer.number("since_s"))
              + (answer.docs("missing").isEmpty() ? "; look further back with --since" : ""));
    }
    double min = points.stream().mapToDouble(point -> point.doubleValue("low")).min().orElse(0);
    double max = points.stream().mapToDouble(point -> point.doubleValue("high")).max().orElse(0);
    Table table = new Table(colours, "SINCE", ">LOW", ">MEAN", ">HIGH", "STATE", "");
    for (AnswerFields point : points) {
      table.row(
          time(point, "from"),
          point.text("low"),
          point.text("mean"),
          point.text("high"),
          point.text("state"),
          bar(point, min, max));
    }
    return table.lines();
  }

  /** Formats a timestamp field. Entries written before the machine's clock was set have no time. */
  private static String time(AnswerFields row, String field) {
    return row.has(field) ? TimeText.exact(row.text(field)) : "clock not set";
  }

  /**
   * Draws a value as a bar. Its width covers all rows; dashes mark the range of this row, and
   * {@code #} its mean.
   */
  private static String bar(AnswerFields point, double min, double max) {
    double step = max > min ? (max - min) / (BAR_WIDTH - 1) : 1;
    int low = (int) Math.round((point.doubleValue("low") - min) / step);
    int mean = (int) Math.round((point.doubleValue("mean") - min) / step);
    int high = (int) Math.round((point.doubleValue("high") - min) / step);
    StringBuilder bar = new StringBuilder();
    for (int i = 0; i <= high; i++) {
      char fill = i < low ? ' ' : '-';
      bar.append(i == mean ? '#' : fill);
    }
    return bar.toString();
  }
}
