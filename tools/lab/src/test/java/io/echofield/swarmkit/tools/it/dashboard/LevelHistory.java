package io.echofield.swarmkit.tools.it.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.feature.history.HealthHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Gives a machine that has not started yet the past of a tank. Its level swings between 40 and 80,
 * but was 4 twenty days ago, and 120 fifty days ago. The days from 15 to 12 before now are missing.
 */
final class LevelHistory {
  private static final long DAY = Duration.ofDays(1).toMillis();
  private static final long CYCLE = Duration.ofMinutes(10).toMillis();

  private LevelHistory() {}

  /** Writes the days from {@code first} to {@code last} before now, with other readings too. */
  static void write(Path data, int first, int last, int otherReadings) throws IOException {
    Files.createDirectories(
        data, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    long now = System.currentTimeMillis();
    Random random = new Random(first);
    try (HealthHistory history = new HealthHistory(data.resolve("health-history"))) {
      for (long ago = first * DAY; ago > last * DAY; ago -= CYCLE) {
        List<Reading> readings = new ArrayList<>(List.of(level(ago)));
        for (int i = 0; i < otherReadings; i++) {
          readings.add(new Reading("other" + i, 100L * random.nextInt(300), HealthState.OK));
        }
        if (ago > 15 * DAY || ago < 12 * DAY) {
          history.add(now - ago, first * DAY - ago, Findings.of(readings));
        }
        if (ago % DAY == 0) {
          assertThat(history.read(() -> true)).isTrue(); // The queue is short.
        }
      }
    }
  }

  private static Reading level(long ago) {
    long usual = Math.round(60 + 20 * Math.sin(0.7 * ago / DAY));
    long level = ago == 20 * DAY ? 4 : ago == 50 * DAY ? 120 : usual;
    return new Reading("tank", 1_000 * level, level < 10 ? HealthState.CRITICAL : HealthState.OK);
  }
}
