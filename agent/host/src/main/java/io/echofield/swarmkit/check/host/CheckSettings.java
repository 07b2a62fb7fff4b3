package io.echofield.swarmkit.check.host;

import java.util.List;

/**
 * The health checks that run on a machine, and their thresholds.
 *
 * @param ignoredSensors temperature sensors to ignore
 * @param named user-defined checks, in dependency order
 * @param cycleMillis interval between health cycles
 */
public record CheckSettings(
    HostThresholds thresholds,
    List<String> ignoredSensors,
    List<NamedCheck> named,
    long cycleMillis) {
  /** The settings that apply if nothing is configured. */
  public static final CheckSettings DEFAULT =
      new CheckSettings(HostThresholds.DEFAULT, List.of(), List.of(), 30_000);

  public CheckSettings {
    ignoredSensors = List.copyOf(ignoredSensors);
    named = List.copyOf(named);
  }
}
