package io.echofield.swarmkit.app.calls;

import io.echofield.swarmkit.api.node.NodeHealth;
import io.echofield.swarmkit.api.node.ReadingRow;
import io.echofield.swarmkit.check.host.CheckSettings;
import io.echofield.swarmkit.check.host.HostThresholds;
import io.echofield.swarmkit.check.host.Limit;
import io.echofield.swarmkit.check.host.NamedCheck;
import io.echofield.swarmkit.check.host.ResourceUsage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The limits at which this node's readings are degraded or critical, for charts. */
final class ReadingLimits {
  private ReadingLimits() {}

  /** Returns this node's readings with their limits. */
  static NodeHealth.Readings addTo(NodeHealth.Readings own, CheckSettings checks) {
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
    List<ReadingRow> rows = new ArrayList<>();
    for (ReadingRow row : own.readings()) {
      Limit limit = limits.get(row.name());
      rows.add(limit == null ? row : row.withLimits(limit.degradedMilli(), limit.criticalMilli()));
    }
    return new NodeHealth.Readings(rows, own.details());
  }
}
