package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.check.CheckException;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.machine.process.Program;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SortedMap;

/**
 * Runs a monitoring plugin. Its exit code determines {@code NAME_up}: exit code 0 gives 1 (ok), 1
 * gives 1 (degraded), and 2 gives 0 (critical). Any other exit code fails the check. Performance
 * data becomes readings named {@code NAME_LABEL}.
 */
final class PluginCheck implements DetailedCheck {
  private final String name;
  private final List<String> command;

  PluginCheck(String name, List<String> command) {
    this.name = name;
    this.command = command;
  }

  @Override
  public Findings look(long deadlineNanos) throws CheckException {
    long startNanos = System.nanoTime();
    Program.Result result = runPlugin(deadlineNanos);
    if (result.timedOut()) {
      throw new CheckException(
          "the plugin timed out after "
              + ReadingMath.formatDuration(deadlineNanos - startNanos)
              + "; give it a longer timeout, up to 15s: health.checks.plugin."
              + name
              + ".timeout");
    }
    PluginOutput output = new PluginOutput(result.output(), result.errors());
    String line = output.text();
    Reading up =
        switch (result.exit()) {
          case 0 -> new Reading(name + "_up", 1_000, HealthState.OK);
          case 1 -> new Reading(name + "_up", 1_000, HealthState.DEGRADED);
          case 2 -> new Reading(name + "_up", 0, HealthState.CRITICAL);
          default ->
              throw new CheckException(
                  "cannot check: " + (line.isEmpty() ? "exit code " + result.exit() : line));
        };
    PluginNumbers numbers = output.numbers(name);
    SortedMap<String, String> reasons = numbers.reasons();
    reasons.putAll(
        NamedFindings.reasonMap(
            up, up.state() == HealthState.OK ? describeDropped(result, numbers) : line));
    return new Findings(List.of(up), numbers.readings(), reasons);
  }

  /** Describes the plugin output that was dropped; empty if there was none. */
  private static String describeDropped(Program.Result result, PluginNumbers numbers) {
    return result.output().getBytes(StandardCharsets.UTF_8).length >= Program.OUTPUT_BYTES_MAX
        ? "the output is too long; its middle was dropped"
        : numbers.droppedMessage().orElse("");
  }

  private Program.Result runPlugin(long deadlineNanos) throws CheckException {
    try {
      return Program.runWithSeparateStderr(command, deadlineNanos);
    } catch (IOException e) {
      throw new CheckException("cannot check: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CheckException("was interrupted", e);
    }
  }
}
