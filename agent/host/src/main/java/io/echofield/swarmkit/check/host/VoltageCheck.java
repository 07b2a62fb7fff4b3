package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.machine.KernelFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/**
 * Reports a supply voltage that is too low: {@code undervoltage} is 1 or 0. Returns no reading on a
 * machine that does not measure it; a Raspberry Pi does.
 */
final class VoltageCheck implements DetailedCheck {
  private static final String NAME = "undervoltage";

  private final Path monitors;

  VoltageCheck(Path sys) {
    this.monitors = sys.resolve("class/hwmon");
  }

  @Override
  public Findings look(long deadlineNanos) {
    boolean isKnown = false;
    for (Path monitor : KernelFiles.list(monitors, "hwmon*")) {
      for (Path alarm : KernelFiles.list(monitor, "in*_lcrit_alarm")) {
        OptionalLong value = KernelFiles.readLong(alarm);
        isKnown |= value.isPresent();
        if (value.isPresent() && value.getAsLong() != 0) {

          Reading low = new Reading(NAME, 1_000, HealthState.DEGRADED);
          return NamedFindings.of(low, "the power supply or its cable is too weak");
        }
      }
    }
    return Findings.of(isKnown ? List.of(new Reading(NAME, 0, HealthState.OK)) : List.of());
  }
}
