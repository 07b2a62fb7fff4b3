package io.echofield.swarmkit.check.host;

import java.util.List;

/**
 * Which checks run on a machine and how they judge it.
 *
 * @param ignoredSensors thermometers that are ignored
 * @param named further checks, each after the one that it depends on
 * @param cycleMillis between two health cycles
 */
public record CheckSettings(
    HostThresholds thresholds,
    List<String> ignoredSensors,
    List<NamedCheck> named,
    long cycleMillis) {
  /** Used without any setting in the configuration. */
  public static final CheckSettings DEFAULT =
      new CheckSettings(HostThresholds.DEFAULT, List.of(), List.of(), 30_000);

  public CheckSettings {
    ignoredSensors = List.copyOf(ignoredSensors);
    named = List.copyOf(named);
  }
}
