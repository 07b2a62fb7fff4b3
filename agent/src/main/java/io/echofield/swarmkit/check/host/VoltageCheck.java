package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.check.HealthCheck;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.machine.KernelFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reports a supply voltage that is too low: {@code undervoltage} is 1 or 0. Returns no reading on a
 * machine that does not measure it; a Raspberry Pi does.
 */
final class VoltageCheck implements HealthCheck {
  private static final String NAME = "undervoltage";

  private final Path monitors;

  VoltageCheck(Path sys) {
    this.monitors = sys.resolve("class/hwmon");
  }

  @Override
  public List<Reading> run(long deadlineNanos) {
    return look(deadlineNanos).readings();
  }

  @Override
  public Findings look(long deadlineNanos) {
    boolean isKnown = false;
    for (Path monitor : KernelFiles.list(monitors, "hwmon*")) {
      for (Path alarm : KernelFiles.list(monitor, "in*_lcrit_alarm")) {
        OptionalLong value = KernelFiles.number(alarm);
        isKnown |= value.isPresent();
        if (value.isPresent() && value.getAsLong() != 0) {
          SortedMap<String, String> reasons = new TreeMap<>();
          reasons.put(NAME, "the power supply or its cable is too weak");
          Reading low = new Reading(NAME, 1_000, HealthState.DEGRADED);
          return new Findings(List.of(low), List.of(), reasons);
        }
      }
    }
    return Findings.of(isKnown ? List.of(new Reading(NAME, 0, HealthState.OK)) : List.of());
  }
}
