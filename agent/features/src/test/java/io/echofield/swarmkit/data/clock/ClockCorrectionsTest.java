package io.echofield.swarmkit.data.clock;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClockCorrectionsTest {
  private static final long HOUR = 3_600_000;

  /**
   * A number sets the clock by so many hours, and each record is followed by its expected
   * correction.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "record:72 +72 record:0",
        "record:-72 -72 record:0",
        "record:5 +2 record:3 +3 record:0",
        "record:72 restart record:72 +72 record:0 reboot -9 restart record:0",
        "record:72 +72 restart record:0",
        "record:0 -72 restart record:0",
        "record:0 -72 restart record:0 restart record:0",
        "record:0 -72 restart record:0 base:72 record:0",
        "record:0 -72 restart record:72 +72 record:0",
        "record:-72 -72 restart record:0 base:0 record:0",
        "record:-72 -72 restart record:0 restart base:0 record:0",
        "record:0 reboot -72 restart record:72 +72 record:0",
        "record:0 reboot restart record:0 -72 record:0 +1 record:0",
        "record:0 reboot restart record:0 restart record:0 -72 record:0 restart record:0",
        "record:0 reboot restart record:-72 -72 base:0 record:0",
        "record:0 reboot +72 restart record:-72 -72 record:0",
        "record:0 suspend:8 record:0",
        "record:0 +72 record:-72 -72 record:0",
        "record:0 -490000 record:0",
        "-490000 base:0 record:490000 +490000 record:0",
        "base:0 record:0 +72 base:0 record:0",
        "record:0 -72 record:0 base:72 record:0",
        "record:72 +72 base:0 record:0 +9 record:0",
        "base:5 record:72 +72 record:0"
      })
  void onlyRecordsOfAWrongClockAreCorrected(String events, @TempDir Path folder) {
    SimulatedClocks clocks = new SimulatedClocks();
    ClockCorrections corrections = new ClockCorrections(folder, clocks, true);
    List<Long> runs = new ArrayList<>();
    List<Long> expected = new ArrayList<>();
    long run = 1;
    for (String event : events.split(" ", -1)) {
      String[] parts = (event + ":0").split(":", -1);
      long millis = Long.parseLong(parts[1]) * HOUR;
      clocks.run(HOUR);
      switch (parts[0]) {
        case "record" -> {
          corrections.observe(run, runs.size());
          runs.add(run);
          expected.add(millis);
        }
        case "restart" -> {
          corrections = new ClockCorrections(folder, clocks, true);
          run++;
        }
        case "reboot" -> clocks.reboot();
        case "suspend" -> clocks.suspend(millis);
        case "base" -> clocks.hearBase(millis);
        default -> clocks.step(Long.parseLong(event) * HOUR);
      }
    }

    for (int i = 0; i < runs.size(); i++) {
      assertThat(corrections.millis(runs.get(i), i)).as("record %d", i).isEqualTo(expected.get(i));
    }
  }
}
