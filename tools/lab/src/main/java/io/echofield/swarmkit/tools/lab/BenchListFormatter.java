package io.echofield.swarmkit.tools.lab;

import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.Colours;
import io.echofield.swarmkit.tools.show.Table;
import java.util.ArrayList;
import java.util.List;

/** Formats the list of benchmarks with their parameters. */
public final class BenchListFormatter {
  private BenchListFormatter() {}

  public static List<String> lines(AnswerFields answer, Colours colours) {
    List<String> lines = new ArrayList<>();
    for (AnswerFields benchmark : answer.docs("benchmarks")) {
      lines.add(colours.bold(benchmark.text("name")));
      lines.add("  " + benchmark.text("measures"));
      Table table = new Table(colours, "  FLAG", ">DEFAULT", "WHAT");
      for (AnswerFields parameter : benchmark.docs("parameters")) {
        table.row(
            "  --" + parameter.text("name"), parameter.number("default"), parameter.text("what"));
      }
      lines.addAll(table.lines());
    }
    return lines;
  }
}
