package io.echofield.swarmkit.api.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.time.HybridTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KeyReadingsTest {
  private static KeyReadings of(Reading... readings) {
    return KeyReadings.of(
        new HealthReport(
            HealthState.OK, 100, HybridTime.ofWall(0), List.of(readings), 0, 0, 0, 0, 0));
  }

  private static Reading ok(String name, long milli) {
    return new Reading(name, milli, HealthState.OK);
  }

  @Test
  void theDiskIsTheFullestOneByItsSpace() {
    KeyReadings key =
        of(
            ok("disk_free_pct", 60_000),
            ok("disk_pct", 40_000),
            new Reading("disk_inodes_free_pct", 1_000, HealthState.CRITICAL),
            new Reading("video_free_pct", 7_500, HealthState.DEGRADED));
    assertThat(key.readings()).hasToString("{disk_pct=92.5}");
    assertThat(key.unwell())
        .isEqualTo(Map.of("disk_inodes_free_pct", "critical", "video_free_pct", "degraded"));
  }

  @Test
  void linksChargersAndDisksAreNoServices() {
    KeyReadings key =
        of(
            ok("links_up", 0),
            ok("charger_up", 0),
            ok("video_up", 1_000),
            ok("video_free_pct", 50_000),
            ok("web_up", 1_000),
            new Reading("gpsd_up", 0, HealthState.CRITICAL),
            ok("load1", 420));
    assertThat(key.readings())
        .hasToString("{disk_pct=50.0, load1=0.42, services=2.0, services_down=1.0}");
  }
}
