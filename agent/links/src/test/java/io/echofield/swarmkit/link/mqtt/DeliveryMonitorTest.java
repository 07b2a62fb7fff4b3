package io.echofield.swarmkit.link.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeliveryMonitorTest {
  @ParameterizedTest(name = "messages for {0} s: stalled after {1} s")
  @CsvSource({"0, 21", "5, 21", "60, 70", "1000, 121"})
  void anAnswerMayWaitBehindABacklogButNotForEver(int backlogSeconds, int stalledSeconds) {
    DeliveryMonitor delivery = new DeliveryMonitor();
    int seconds = 0;
    while (!delivery.isStalled(0, seconds * 1_000L)) {
      if (++seconds <= backlogSeconds) {
        delivery.onReceive(seconds * 1_000L);
      }
    }

    assertThat(seconds).isEqualTo(stalledSeconds);
  }
}
