package io.echofield.swarmkit.tools.lab;

import io.echofield.swarmkit.tools.measure.NumberText;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.Colours;
import io.echofield.swarmkit.tools.show.Plural;
import io.echofield.swarmkit.tools.show.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Formats benchmark results as tables. */
public final class BenchFormatter {
  private BenchFormatter() {}

  public static List<String> lines(AnswerFields answer, Colours colours) {
    List<String> lines = new ArrayList<>();
    for (AnswerFields benchmark : answer.docs("benchmarks")) {
      if (!lines.isEmpty()) {
        lines.add("");
      }
      lines.add(colours.bold(benchmark.text("name")) + ": " + benchmark.text("measures"));
      lines.add(runSummary(benchmark));
      benchmark
          .doc("not_measured")
          .fields()
          .forEach((peer, why) -> lines.add(colours.bold(peer) + " is not measured: " + why));
      lines.add("");
      lines.addAll(rows(benchmark, colours));
      if (!benchmark.docs("targets").isEmpty()) {
        lines.add("");
        lines.addAll(targets(benchmark, colours));
      }
    }
    return lines;
  }

  private static String runSummary(AnswerFields benchmark) {
    return "%s, %s, load %s before and %s after"
        .formatted(
            Plural.of(benchmark.number("rounds"), "round"),
            parameters(benchmark),
            NumberText.of(benchmark.doubleValue("load_before")),
            NumberText.of(benchmark.doubleValue("load_after")));
  }

  private static String parameters(AnswerFields benchmark) {
    return benchmark.doc("parameters").fields().entrySet().stream()
        .map(parameter -> parameter.getKey() + " " + parameter.getValue())
        .collect(Collectors.joining(", "));
  }

  private static List<String> rows(AnswerFields benchmark, Colours colours) {
    Table table =
        new Table(colours, "WORKLOAD", "METRIC", "SIDE", ">MEDIAN", ">LOWEST", ">HIGHEST", ">OURS");
    String group = "";
    for (AnswerFields row : benchmark.docs("rows")) {
      String here = row.text("workload") + "\n" + row.text("metric");
      boolean first = !here.equals(group);
      group = here;
      table.row(
          first ? row.text("workload") : "",
          first ? row.text("metric") + ", " + row.text("unit") : "",
          row.text("side"),
          NumberText.of(row.doubleValue("median")),
          NumberText.of(row.doubleValue("min")),
          NumberText.of(row.doubleValue("max")),
          row.has("ours_ratio") ? NumberText.of(row.doubleValue("ours_ratio")) + " x" : "");
    }
    return table.lines();
  }

  private static List<String> targets(AnswerFields benchmark, Colours colours) {
    Table table = new Table(colours, "TARGET", ">REACHED", "");
    for (AnswerFields target : benchmark.docs("targets")) {
      table.row(
          target.text("target"),
          NumberText.of(target.doubleValue("reached")),
          target.flag("met") ? "met" : "not met");
    }
    return table.lines();
  }
}
