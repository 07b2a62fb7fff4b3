package io.echofield.swarmkit.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.tools.field.Build;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The figures in the README and in the table of speeds are those that the benchmarks have recorded.
 */
class HeadlineFiguresTest {
  /** For each row of these tables, the beginning of its rows in the record. */
  private static final Map<String, String> RECORDED =
      Map.of(
          "RAM of an idle node, MB", "idle node | RAM, MB",
          "RAM with its broker, MB", "idle node with its broker | RAM, MB",
          "idle CPU time, s a minute", "idle node | CPU time, s a minute",
          "CPU time of `status`, ms", "status | CPU time with the agent's, ms",
          "all notice a killed agent, s", "kill -9 | shown by all others, s",
          "all notice a dead machine, s", "silent black hole | shown by all others, s",
          "catching up on 10,000 tasks, s", "replay | connected to equal, s");

  private static final Path RESULTS = Path.of("bench/RESULTS.md");
  private static final Path XEON_RESULTS = Path.of("bench/RESULTS-XEON.md");

  private static String section(Path file, String heading) throws IOException {
    return Files.readString(file).split("(?m)^## " + heading + "$", 2)[1].split("(?m)^## ", 2)[0];
  }

  private static List<String> cells(String row) {
    return Stream.of(row.split("\\|", -1)).skip(1).map(String::strip).toList();
  }

  @Test
  void eachFigureAndBaselineIsTheRecordedMedian() throws IOException {
    List<List<String>> rows =
        (section(Path.of("../../README.md"), "Figures")
                + section(Path.of("../../docs/sizing.md"), "Speed"))
            .lines()
            .filter(line -> line.matches("\\| \\w.*"))
            .map(HeadlineFiguresTest::cells)
            .toList();

    assertThat(rows).map(row -> row.get(0)).containsExactlyInAnyOrderElementsOf(RECORDED.keySet());
    for (List<String> row : rows) {
      List<String> recorded =
          section(RESULTS, row.get(3).replace("`", ""))
              .lines()
              .filter(line -> line.startsWith("| " + RECORDED.get(row.get(0)) + " |"))
              .filter(line -> !cells(line).get(2).equals(Build.EARLIER))
              .map(line -> String.join(" ", cells(line).subList(2, 4)))
              .toList();
      assertThat(("echofield " + row.get(1) + ", " + row.get(2)).toLowerCase(Locale.ROOT))
          .as(row.get(0))
          .isEqualTo(String.join(", ", recorded));
    }
  }

  @Test
  void everyBenchmarkIsRecordedOnOneKindOfMachine() throws IOException {
    List<String> headings = new ArrayList<>();
    for (Path file : List.of(RESULTS, XEON_RESULTS)) {
      List<String> lines = Files.readAllLines(file);
      lines.stream().filter(line -> line.startsWith("## ")).forEach(headings::add);
      assertThat(lines.stream().filter(line -> line.startsWith("| processors |")).distinct())
          .as("%s", file)
          .hasSize(1);
    }
    assertThat(headings)
        .containsExactlyInAnyOrderElementsOf(
            Benchmarks.ALL.stream().map(benchmark -> "## " + benchmark.name()).toList());
  }
}
