package io.echofield.swarmkit.link.meshtastic;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.sync.AirShare;
import io.echofield.swarmkit.testing.Shows;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The share of a radio that tells its time on the air. */
@Shows("R-6")
class AirtimeThrottleTest {
  private static final Modem MODEM = new Modem(250_000, 11, 5, false);
  private static final AirtimeThrottle EU_868 = AirtimeThrottle.of(MODEM, 10, OptionalInt.empty());

  @ParameterizedTest(name = "duty cycle {0} %")
  @CsvSource({"100, 100000", "10, 25000", "2.5, 6250"})
  void theShareIsATenthOrAQuarterOfTheDutyCycle(double dutyPercent, int microsPerSecond) {
    assertThat(AirtimeThrottle.of(MODEM, dutyPercent, OptionalInt.empty()).share())
        .isEqualTo(new AirShare(MODEM, microsPerSecond, 100_000));
  }

  @ParameterizedTest(name = "{1} % of {0} %")
  @CsvSource({"10, 1, 10000, 100000", "10, 50, 50000, 100000", "100, 25, 250000, 250000"})
  void aWishReachesHalfOfTheDutyCycle(double dutyPercent, int wish, int micros, int peakMicros) {
    assertThat(AirtimeThrottle.of(MODEM, dutyPercent, OptionalInt.of(wish)).share())
        .isEqualTo(new AirShare(MODEM, micros, peakMicros));
  }

  @Test
  void busyMinutesHalveThePaceDownToAnEighthAndBetterOnesDoubleIt() {
    AirtimeThrottle pace = EU_868;
    List<Integer> slower = new ArrayList<>();
    for (double busyPercent : new double[] {24.9, 25, 40, 90, 90, 24.9, 0, 0, 0}) {
      pace = pace.adjust(busyPercent, 0);
      slower.add(pace.slowdown());
    }
    assertThat(slower).containsExactly(1, 2, 4, 8, 8, 4, 2, 1, 1);
  }

  @Test
  void fourFifthsOfTheDutyCycleHalveShareAndPeak() {
    assertThat(EU_868.adjust(0, 7.9)).isEqualTo(EU_868);
    assertThat(EU_868.adjust(0, 8).share()).isEqualTo(new AirShare(MODEM, 12_500, 50_000));
  }
}
