package io.echofield.swarmkit.core.health;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BeaconIntervalTest {
  @ParameterizedTest
  @CsvSource({"126000, 126000", "15000, 60000"})
  void aBeaconIsOverdueAfterItsAnnouncedPauseButNotWithinAMinute(
      long announcedMillis, long dueMillis) {
    BeaconInterval interval = new BeaconInterval(0, false, announcedMillis);

    assertThat(interval.isOverdue(dueMillis)).isFalse();
    assertThat(interval.isOverdue(dueMillis + 1)).isTrue();
  }
}
