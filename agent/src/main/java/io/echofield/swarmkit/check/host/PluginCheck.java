package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.check.CheckException;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.machine.Program;
import java.io.IOException;
import java.util.List;

/**
 * Runs a monitoring plugin. Its exit code becomes {@code NAME_up}: 0 is 1 and ok, 1 is 1 and
 * degraded, 2 is 0 and critical; with any other code the check failed. Its numbers become {@code
 * NAME_LABEL}.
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
    long begun = System.nanoTime();
    Program.Ended ended = ended(deadlineNanos);
    if (ended.late()) {
      throw new CheckException(
          "the plugin did not end in "
              + Measure.span(deadlineNanos - begun)
              + "; give it a longer timeout, up to 15s: health.checks.plugin."
              + name
              + ".timeout");
    }
    String line = PluginOutput.text(ended.output());
    Reading up =
        switch (ended.exit()) {
          case 0 -> new Reading(name + "_up", 1_000, HealthState.OK);
          case 1 -> new Reading(name + "_up", 1_000, HealthState.DEGRADED);
          case 2 -> new Reading(name + "_up", 0, HealthState.CRITICAL);
          default ->
              throw new CheckException(
                  "cannot look: " + (line.isEmpty() ? "exit code " + ended.exit() : line));
        };
    String reason = up.state() == HealthState.OK ? "" : line;
    return new Findings(
        List.of(up), PluginOutput.numbers(name, ended.output()), NamedFindings.why(up, reason));
  }

  private Program.Ended ended(long deadlineNanos) throws CheckException {
    try {
      return Program.run(command, deadlineNanos);
    } catch (IOException e) {
      throw new CheckException("cannot look: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CheckException("was interrupted", e);
    }
  }
}
