package io.echofield.swarmkit.tools.crash;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.tools.show.Colours;
import io.echofield.swarmkit.tools.show.Table;
import io.echofield.swarmkit.tools.show.TimeText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The result of a crash test, as a document and as text. */
public record CrashReport(long seed, List<Result> results) {
  private static final String SCHEMA = "echofield.crash-test/1";

  public CrashReport {
    results = List.copyOf(results);
  }

  /**
   * The result of one experiment.
   *
   * @param notRun why the experiment was skipped; empty if it ran
   * @param count the size of the run, in the experiment's unit
   */
  record Result(
      String name, Optional<String> notRun, int count, long millis, TrialResults findings) {
    static Result notRun(String name, String why) {
      return new Result(name, Optional.of(why), 0, 0, new TrialResults());
    }

    static Result of(String name, int count, long millis, TrialResults findings) {
      return new Result(name, Optional.empty(), count, millis, findings);
    }

    private String state() {
      if (notRun.isPresent()) {
        return "not run";
      }
      return findings.failures().isEmpty() ? "ok" : "failed";
    }
  }

  /** Whether no invariant was violated. */
  public boolean passed() {
    return results.stream().allMatch(result -> result.findings().failures().isEmpty());
  }

  /** Returns the JSON document, with schema {@code echofield.crash-test/1}. */
  public Map<String, Object> document() {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("schema", SCHEMA);
    document.put("passed", passed());
    document.put("seed", seed);
    document.put("experiments", results.stream().map(CrashReport::document).toList());
    return document;
  }

  private static Map<String, Object> document(Result result) {
    TrialResults findings = result.findings();
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("name", result.name());
    document.put("state", result.state());
    result.notRun().ifPresent(why -> document.put("reason", why));
    document.put("count", result.count());
    document.put("seconds", result.millis() / 1_000.0);
    document.put("found", findings.counts());
    document.put("opens", findings.opens());
    document.put("open_ms_mean", findings.openMicrosMean() / 1_000.0);
    document.put("open_ms_max", findings.openMicrosMax() / 1_000.0);
    document.put(
        "failures", findings.failures().stream().map(failure -> document(failure)).toList());
    return document;
  }

  private static Map<String, Object> document(TrialResults.Failure failure) {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("seed", failure.seed());
    document.put("what", failure.description());
    document.put("replay", failure.replay());
    failure.keptFolder().ifPresent(folder -> document.put("folder", folder.toString()));
    return document;
  }

  /** Returns a table, the counted observations, and each failure with its command line. */
  public List<String> lines(Colours colours) {
    Table table =
        new Table(colours, "EXPERIMENT", "RESULT", ">COUNT", ">TIME", ">OPENS", "MEAN, MAX");
    for (Result result : results) {
      TrialResults findings = result.findings();
      table.row(
          result.name(),
          result.state(),
          result.count(),
          TimeText.tenths(result.millis()),
          findings.opens(),
          findings.opens() == 0
              ? ""
              : Texts.format(
                  "%.1f ms, %.0f ms",
                  findings.openMicrosMean() / 1_000.0, findings.openMicrosMax() / 1_000.0));
    }
    List<String> lines = new ArrayList<>(table.lines());
    for (Result result : results) {
      result.notRun().ifPresent(why -> lines.add(result.name() + ": not run, " + why));
      if (!result.findings().counts().isEmpty()) {
        lines.add(result.name() + ": " + counts(result.findings()));
      }
    }
    for (Result result : results) {
      for (TrialResults.Failure failure : result.findings().failures()) {
        lines.add(colours.red("failed") + " " + Table.printable(failure.description()));
        lines.add("  repeat: " + failure.replay());
        failure.keptFolder().ifPresent(folder -> lines.add("  folder: " + folder));
      }
    }
    return lines;
  }

  private static String counts(TrialResults findings) {
    return findings.counts().entrySet().stream()
        .map(count -> count.getValue() + " " + count.getKey())
        .collect(Collectors.joining(", "));
  }
}
