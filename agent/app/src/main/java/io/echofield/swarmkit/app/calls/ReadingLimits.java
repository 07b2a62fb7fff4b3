package io.echofield.swarmkit.app.calls;

import io.echofield.swarmkit.check.host.CheckSettings;
import io.echofield.swarmkit.check.host.HostThresholds;
import io.echofield.swarmkit.check.host.Limit;
import io.echofield.swarmkit.check.host.NamedCheck;
import io.echofield.swarmkit.check.host.ResourceUsage;
import io.echofield.swarmkit.core.health.Reading;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The limits at which this node's readings are degraded or critical, for charts. */
public final class ReadingLimits {
  private ReadingLimits() {}

  /** The answer of {@code health.show} about this node, with the limits of its readings. */
  public static Map<String, Object> in(Map<String, Object> health, CheckSettings checks) {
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
        usage.limit().ifPresent(limit -> limits.put(usage.resource().reading(), limit));
      }
    }
    Map<String, Object> document = new LinkedHashMap<>(health);
    List<Object> rows = new ArrayList<>();
    for (Object each : (List<?>) health.getOrDefault("readings", List.of())) {
      Map<String, Object> row = new LinkedHashMap<>();
      ((Map<?, ?>) each).forEach((name, value) -> row.put((String) name, value));
      Limit limit = limits.get(String.valueOf(row.get("name")));
      if (limit != null) {
        row.put("degraded", decimal(limit.degradedMilli()));
        row.put("critical", decimal(limit.criticalMilli()));
      }
      rows.add(row);
    }
    if (!rows.isEmpty()) {
      document.put("readings", rows);
    }
    return document;
  }

  private static BigDecimal decimal(long milli) {
    return new BigDecimal(Reading.decimal(milli));
  }
}
