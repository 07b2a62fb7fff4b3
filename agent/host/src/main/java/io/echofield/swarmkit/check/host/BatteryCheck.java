package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.machine.KernelFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/**
 * Measures the charge of the machine's own batteries: {@code battery_pct}.
 *
 * <p>With several batteries it reports the mean, because a machine drains them in turn. Batteries
 * of mice and keyboards are ignored. The thresholds apply only while no battery is charging.
 * Returns no reading on a machine without a battery.
 *
 * <p>Rules test the raw charge level, so the check also reports {@code charger_up}: 1 while a
 * battery is charging or full, else 0. That reading is not sent to peers.
 */
final class BatteryCheck implements DetailedCheck {
  private final Path powerSupplyFolder;
  private final Hysteresis hysteresis;

  BatteryCheck(Path sys, Limit limit) {
    this.powerSupplyFolder = sys.resolve("class").resolve("power_supply");
    this.hysteresis = Hysteresis.low(limit);
  }

  @Override
  public Findings look(long deadlineNanos) {
    long sum = 0;
    long count = 0;
    boolean charging = false;
    for (Path supply : KernelFiles.list(powerSupplyFolder, "*")) {
      OptionalLong percent = KernelFiles.readLong(supply.resolve("capacity"));
      if (hasValue(supply, "type", "Battery")
          && !hasValue(supply, "scope", "Device")
          && percent.isPresent()
          && percent.getAsLong() >= 0
          && percent.getAsLong() <= 100) {
        sum += percent.getAsLong();
        count++;
        charging |= hasValue(supply, "status", "Charging") || hasValue(supply, "status", "Full");
      }
    }
    if (count == 0) {
      return Findings.of(List.of());
    }
    long milli = sum * 1_000 / count;
    HealthState state = charging ? HealthState.OK : hysteresis.classify(milli);
    return new Findings(
        List.of(new Reading("battery_pct", milli, state)),
        List.of(new Reading("charger_up", charging ? 1_000 : 0, HealthState.OK)),
        NamedFindings.NO_REASONS);
  }

  private static boolean hasValue(Path supply, String file, String expected) {
    return KernelFiles.readText(supply.resolve(file)).orElse("").strip().equals(expected);
  }
}
