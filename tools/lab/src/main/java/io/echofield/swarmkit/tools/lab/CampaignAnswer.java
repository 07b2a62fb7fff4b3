package io.echofield.swarmkit.tools.lab;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.tools.show.Plural;
import io.echofield.swarmkit.tools.sim.SeedRunner;
import io.echofield.swarmkit.tools.sim.Violation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;

/** Formats the result of {@code sim run}. */
final class CampaignAnswer {
  /** Limit of violations shown per failure. */
  private static final int VIOLATIONS_MAX = 3;

  private final SeedRunner.Summary summary;
  private final LongFunction<String> replayCommand;

  /** Creates the answer; {@code replayCommand} returns the command that repeats a seed. */
  CampaignAnswer(SeedRunner.Summary summary, LongFunction<String> replayCommand) {
    this.summary = summary;
    this.replayCommand = replayCommand;
  }

  ApiAnswer document() {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("schema", "echofield.sim.run/1");
    document.put("schedules", summary.schedules());
    document.put("statements", summary.statements());
    document.put("frames", summary.frames());
    document.put("bytes", summary.bytes());
    document.put("virtual_seconds", summary.virtualMillis() / 1_000);
    document.put("schedules_per_second", Math.round(summary.perSecond() * 100) / 100.0);
    document.put("failed", summary.failures().size());
    document.put("failures", summary.failures().stream().map(this::failure).toList());
    return new ApiAnswer(summary.failures().isEmpty() ? Exit.OK : Exit.FAILED, document);
  }

  private Map<String, Object> failure(SeedRunner.Failure failure) {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("seed", failure.seed());
    document.put("violations", failure.violations().stream().map(Violation::line).toList());
    document.put("replay", replayCommand.apply(failure.seed()));
    failure.shortest().ifPresent(s -> document.put("shortest", s.text().lines().toList()));
    return document;
  }

  /** Returns each failure with the command that repeats it, and the totals in the last line. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    for (SeedRunner.Failure failure : summary.failures()) {
      failure.violations().stream().map(Violation::line).limit(VIOLATIONS_MAX).forEach(lines::add);
      lines.add("  repeat: " + replayCommand.apply(failure.seed()));
      failure
          .shortest()
          .ifPresent(shortest -> {
            lines.add("  shortest failing scenario, for echofield sim run FILE:");
            shortest.text().lines().map("    "::concat).forEach(lines::add);
          });
    }
    summary.air().ifPresent(use -> lines.addAll(use.lines()));
    lines.add(
        Texts.format(
            "%s, %s, %s, %d failed%s",
            Plural.of(summary.schedules(), "schedule"),
            Plural.of(summary.statements(), "statement"),
            Plural.of(summary.frames(), "frame"),
            summary.failures().size(),
            rate()));
    return lines;
  }

  /**
   * Returns the rate, except for a single schedule: that would mostly measure the start of the JVM.
   */
  private String rate() {
    return summary.schedules() > 1
        ? Texts.format(", %.1f schedules a second", summary.perSecond())
        : "";
  }
}
