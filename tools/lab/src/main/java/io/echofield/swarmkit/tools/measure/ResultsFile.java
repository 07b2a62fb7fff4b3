package io.echofield.swarmkit.tools.measure;

import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The results file in the source tree, with a section for each benchmark and all its numbers.
 * Recording a benchmark replaces its section only.
 */
public final class ResultsFile {
  private static final String HEADER =
      """
      # Benchmark results

      Written by `echofield bench NAME --record FILE`, not by hand. Within a run all sides took turns on one machine and
      one file system. Times of another run or another machine differ; the ratios are what counts.
      "Ours" is our number divided by that of the side, the median over the rounds.

      """;

  private static final String SECTION = "## ";

  private ResultsFile() {}

  /** Records the benchmarks of a document; creates the file if it is missing. */
  public static void record(Path file, AnswerFields answer) throws IOException {
    SortedMap<String, String> sections = sections(read(file));
    for (AnswerFields benchmark : answer.docs("benchmarks")) {
      sections.put(benchmark.text("name"), section(answer, benchmark));
    }
    Path absolute = file.toAbsolutePath();
    Path temporary = absolute.resolveSibling(absolute.getFileName() + ".new");
    Files.writeString(temporary, HEADER + String.join("\n", sections.values()));
    Files.move(temporary, absolute, StandardCopyOption.REPLACE_EXISTING);
  }

  private static String read(Path file) throws IOException {
    try {
      return Files.readString(file);
    } catch (NoSuchFileException e) {
      return "";
    }
  }

  private static SortedMap<String, String> sections(String text) {
    SortedMap<String, String> sections = new TreeMap<>();
    List<String> lines = new ArrayList<>();
    for (String line : text.lines().toList()) {
      if (line.startsWith(SECTION)) {
        addSection(sections, lines);
        lines.clear();
      }
      lines.add(line);
    }
    addSection(sections, lines);
    return sections;
  }

  private static void addSection(SortedMap<String, String> sections, List<String> lines) {
    if (!lines.isEmpty() && lines.getFirst().startsWith(SECTION)) {
      String section = String.join("\n", lines).strip() + "\n";
      sections.put(lines.getFirst().substring(SECTION.length()).strip(), section);
    }
  }

  private static String section(AnswerFields answer, AnswerFields benchmark) {
    StringBuilder text = new StringBuilder();
    text.append(SECTION).append(benchmark.text("name")).append("\n\n");
    text.append(benchmark.text("measures")).append("\n\n");
    appendEnvironment(text, answer, benchmark);
    row(text, "workload", "metric", "side", "median", "lowest", "highest", "ours", "rounds");
    text.append("|---|---|---|---:|---:|---:|---:|---|\n");
    for (AnswerFields row : benchmark.docs("rows")) {
      row(
          text,
          row.text("workload"),
          row.text("metric") + ", " + row.text("unit"),
          row.text("side"),
          NumberText.of(row.doubleValue("median")),
          NumberText.of(row.doubleValue("min")),
          NumberText.of(row.doubleValue("max")),
          row.has("ours_ratio") ? NumberText.of(row.doubleValue("ours_ratio")) + " x" : "",
          rounds(row));
    }
    text.append('\n');
    row(text, "target", "reached", "");
    text.append("|---|---:|---|\n");
    for (AnswerFields target : benchmark.docs("targets")) {
      String reached = NumberText.of(target.doubleValue("reached"));
      row(text, target.text("target"), reached, target.flag("met") ? "met" : "not met");
    }
    return text.toString();
  }

  private static void appendEnvironment(
      StringBuilder text, AnswerFields answer, AnswerFields benchmark) {
    AnswerFields machine = answer.doc("machine");
    row(text, "", "");
    text.append("|---|---|\n");
    row(text, "command", "`" + benchmark.text("command") + "`");
    row(text, "date", answer.text("date"));
    row(text, "echofield", answer.text("version"));
    benchmark.doc("versions").fields().forEach((name, version) -> row(text, name, "" + version));
    benchmark
        .doc("not_measured")
        .fields()
        .forEach((name, why) -> row(text, name, "not measured: " + why));
    row(text, "Java", machine.text("java") + ", `" + machine.text("java_flags") + "`");
    row(text, "system", machine.text("os") + ", " + machine.text("kernel"));
    row(text, "processors", machine.text("cpus") + " of " + machine.text("cpu"));
    row(text, "file system", machine.text("file_system"));
    row(
        text,
        "load",
        "%s before, %s after"
            .formatted(
                NumberText.of(benchmark.doubleValue("load_before")),
                NumberText.of(benchmark.doubleValue("load_after"))));
    text.append('\n');
  }

  private static String rounds(AnswerFields row) {
    return row.texts("values").stream()
        .map(value -> NumberText.of(value.equals("null") ? 0 : Double.parseDouble(value)))
        .collect(Collectors.joining(" "));
  }

  private static void row(StringBuilder text, String... cells) {
    text.append('|');
    for (String cell : cells) {
      text.append(' ').append(cell.replace("|", "\\|")).append(" |");
    }
    text.append('\n');
  }
}
