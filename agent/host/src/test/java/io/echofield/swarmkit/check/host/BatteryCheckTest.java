package io.echofield.swarmkit.check.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.groups.Tuple.tuple;

import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BatteryCheckTest {
  @TempDir private Path sys;

  /** A rule that switches the machine off must not do so while somebody charges it. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({"Discharging, 0", "Not charging, 0", "Charging, 1000", "Full, 1000"})
  void rulesLearnWhetherTheBatteryIsCharging(String status, long up) throws Exception {
    Path battery = Files.createDirectories(sys.resolve("class/power_supply/BAT0"));
    for (Map.Entry<String, String> file :
        Map.of("type", "Battery", "status", status, "capacity", "3").entrySet()) {
      Files.writeString(battery.resolve(file.getKey()), file.getValue() + "\n");
    }
    assertThat(check().look(0).details())
        .containsExactly(new Reading("charger_up", up, HealthState.OK));
    assertThat(check().look(0).readings())
        .extracting(Reading::name, Reading::milli)
        .containsExactly(tuple("battery_pct", 3_000L));
  }

  @Test
  void aMachineWithoutBatteryHasNoCharger() throws IOException {
    Files.createDirectories(sys.resolve("class/power_supply"));
    assertThat(check().look(0).details()).isEmpty();
  }

  private BatteryCheck check() {
    return new BatteryCheck(sys, Limit.of(25, 10));
  }
}
