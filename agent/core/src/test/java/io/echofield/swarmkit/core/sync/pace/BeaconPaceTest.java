package io.echofield.swarmkit.core.sync.pace;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Shows;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Shows("X-48")
class BeaconPaceTest {
  private static final long SECOND = 1_000;
  private static final long USUAL = 10 * SECOND;
  private static final long MAX_AGE = 900 * SECOND;

  @ParameterizedTest(name = "{0} nodes: {1} s")
  @CsvSource({"1, 10", "2, 10", "3, 10.8", "10, 36", "30, 108", "83, 298.8", "1000, 300"})
  void theTotalBeaconRateIsAboutTheSameForAnyNumberOfNodes(int nodes, double seconds) {
    assertThat(BeaconPace.millis(USUAL, MAX_AGE, nodes, false))
        .isEqualTo((long) (seconds * SECOND));
  }

  @Test
  void theConfiguredIntervalIsTheShortestPause() {
    assertThat(BeaconPace.millis(600 * SECOND, MAX_AGE, 30, false)).isEqualTo(600 * SECOND);
    assertThat(BeaconPace.millis(USUAL, 15 * SECOND, 30, false)).isEqualTo(USUAL);
  }

  @ParameterizedTest(name = "{0} nodes")
  @CsvSource({"2, 36", "3, 54", "10, 170", "30, 170", "60, 216", "1000, 300"})
  void aCalmNodePausesLonger(int nodes, long seconds) {
    assertThat(BeaconPace.millis(USUAL, MAX_AGE, nodes, true)).isEqualTo(seconds * SECOND);
  }

  @Test
  void aShortIntervalLimitsTheCalmPause() {
    assertThat(BeaconPace.millis(2 * SECOND, MAX_AGE, 10, true)).isEqualTo(36 * SECOND);
  }
}
