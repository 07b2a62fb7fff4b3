package io.echofield.swarmkit.app.history;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.feature.history.HealthHistory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** Writes the history of a machine whose web server was down for an hour, a day before the end. */
public final class PastDays {
  public static final long DAY = 86_400_000;
  public static final long HOUR = 3_600_000;
  private static final long CYCLE = 60_000;

  private PastDays() {}

  /** Into the data folder of a node that does not run, up to now. */
  public static void write(Path data, int days) throws IOException {
    try (HealthHistory history = new HealthHistory(data.resolve("health-history"))) {
      feed(history, days, System.currentTimeMillis());
    }
  }

  public static void feed(HealthHistory history, int days, long endMillis) throws IOException {
    Random random = new Random(7);
    for (long ago = days * DAY; ago > 0; ago -= CYCLE) {
      boolean down = ago <= DAY && ago > DAY - HOUR;
      List<Reading> readings = new ArrayList<>();
      readings.add(
          new Reading("web_up", down ? 0 : 1_000, down ? HealthState.CRITICAL : HealthState.OK));
      for (String name : List.of("disk_pct", "disk_free_mb", "mem_pct", "load1", "temp_c")) {
        readings.add(new Reading(name, 40_000 + random.nextInt(5_000), HealthState.OK));
      }
      Findings found =
          new Findings(readings, List.of(), new TreeMap<>(Map.of("web_up", "no process")));
      history.add(endMillis - ago, days * DAY - ago, found);
      if (ago % (8 * HOUR) == 0) {
        history.read(() -> 0); // its queue is short
      }
    }
    history.read(() -> 0);
  }
}
