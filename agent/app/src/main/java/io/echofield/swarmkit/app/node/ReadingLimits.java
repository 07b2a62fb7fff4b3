package io.echofield.swarmkit.app.node;

import io.echofield.swarmkit.api.node.NodeHealth;
import io.echofield.swarmkit.api.node.ReadingRow;
import io.echofield.swarmkit.check.host.CheckSettings;
import io.echofield.swarmkit.check.host.HostThresholds;
import io.echofield.swarmkit.check.host.Limit;
import io.echofield.swarmkit.check.host.MqttSensor;
import io.echofield.swarmkit.check.host.NamedCheck;
import io.echofield.swarmkit.check.host.ResourceUsage;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.feature.history.ReadingScale;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The limits at which this node's readings are degraded or critical, for charts. */
public final class ReadingLimits {
  private static final Set<String> BAD_WHEN_LOW = Set.of("disk_free_pct", "battery_pct");

  private ReadingLimits() {}

  /** Returns this node's readings with their limits. */
  public static NodeHealth.Readings addTo(NodeHealth.Readings own, CheckSettings checks) {
    Map<String, Limit> limits = ofHost(checks);
    List<ReadingRow> rows = new ArrayList<>();
    for (ReadingRow row : own.readings()) {
      Limit limit = limits.get(row.name());
      rows.add(limit == null ? row : row.withLimits(limit.degradedMilli(), limit.criticalMilli()));
    }
    return new NodeHealth.Readings(rows, own.details());
  }

  /** Returns the scales of the readings that have limits, and of all sensors. */
  static List<ReadingScale> scales(CheckSettings checks) {
    List<ReadingScale> scales = new ArrayList<>();
    Map<String, Limit> limits = ofHost(checks);
    limits.remove("load1"); // Its limits are for each CPU.
    limits.forEach((name, limit) -> {
      boolean isLow = BAD_WHEN_LOW.contains(name);
      List<ReadingScale.Limit> both =
          List.of(
              new ReadingScale.Limit(HealthState.DEGRADED, isLow, limit.degradedMilli()),
              new ReadingScale.Limit(HealthState.CRITICAL, isLow, limit.criticalMilli()));
      scales.add(new ReadingScale(name, false, Optional.empty(), both));
    });
    for (NamedCheck check : checks.named()) {
      if (check.subject() instanceof MqttSensor sensor) {
        List<ReadingScale.Limit> all =
            sensor.limits().thresholds().stream()
                .map(one -> new ReadingScale.Limit(one.state(), one.isLow(), one.milli()))
                .toList();
        // A sensor may have the name of a built-in reading that this machine lacks.
        scales.removeIf(scale -> scale.reading().equals(check.name()));
        scales.add(new ReadingScale(check.name(), true, sensor.unitOf(check.name()), all));
      }
    }
    return scales;
  }

  private static Map<String, Limit> ofHost(CheckSettings checks) {
    HostThresholds thresholds = checks.thresholds();
    Map<String, Limit> limits =
        new TreeMap<>(
            Map.of(
                "disk_free_pct", thresholds.diskFreePct(),
                "mem_pct", thresholds.memoryPct(),
                "load1", thresholds.loadPerCore(),
                "temp_c", thresholds.temperatureC(),
                "battery_pct", thresholds.batteryPct()));
    for (NamedCheck check : checks.named()) {
      if (check.subject() instanceof ResourceUsage usage) {
        usage.limit().ifPresent(limit -> limits.put(usage.resource().readingName(), limit));
      }
    }
    return limits;
  }
}
