package io.echofield.swarmkit.core.health;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Readings as people read them. */
class ReadingTextTest {
  @ParameterizedTest(name = "{0} {1}")
  @CsvSource({
    "nginx_up, 1000, OK, nginx is up",
    "nginx_up, 0, CRITICAL, nginx is down",
    "nginx_up, 1000, DEGRADED, nginx reports a warning",
    "wan_up, 0, DEGRADED, wan is down",
    "links_up, 0, OK, the network has no link up",
    "links_up, 2000, DEGRADED, the network has 2 of its links up",
    "nginx_stopped, 1000, DEGRADED, nginx was stopped",
    "nginx_check_failed, 1000, DEGRADED, nginx cannot be checked",
    "nginx_procs, 1000, OK, nginx has 1 process",
    "nginx_mb, 12345678, OK, nginx is at 12346 MB",
    "disk_free_pct, 9964, DEGRADED, the disk has 9.96 % free",
    "disk_free_mb, 1200000, OK, the disk has 1200 MB free",
    "media_inodes_free_pct, 2000, CRITICAL, media has 2 % of its inodes free",
    "mem_pct, 97251, CRITICAL, memory use is at 97.3 %",
    "temp_c, -3500, OK, the temperature is -3.5 °C",
    "store_full, 1000, CRITICAL, the disk is full",
    "undervoltage, 0, OK, the voltage is normal",
    "repair_turn, 2000, DEGRADED, a repair is under way",
    "pump_bar, 0, OK, pump_bar is at 0"
  })
  void aReadingIsAClause(String name, long milli, HealthState state, String text) {
    assertThat(ReadingText.of(new Reading(name, milli, state))).isEqualTo(text);
  }
}
