package io.echofield.swarmkit.link.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BrokerLivenessTest {
  private static final long KEEP_ALIVE_MILLIS = 10_000;

  private final BrokerLiveness liveness = new BrokerLiveness(0);
  private long nowMillis;

  @Test
  void aBrokerThatWasAskedNothingMayBeSilent() {
    assertThat(silentSeconds(0, 100)).isEqualTo(100);
  }

  @Test
  void anUnansweredPingEndsTheConnectionBeforeTheNextPing() {
    liveness.onRequest();
    assertThat(silentSeconds(0, 100)).isEqualTo(8);
  }

  @Test
  void anUnansweredPublishEndsTheConnection() {
    assertThat(silentSeconds(300, 100)).isEqualTo(9);
  }

  @Test
  void aSlowLineGetsMoreTimeButNotForEver() {
    liveness.onRequest();
    assertThat(silentSeconds(0, 3)).isEqualTo(3);
    liveness.onReceive();
    liveness.onRequest();
    assertThat(silentSeconds(0, 100)).isEqualTo(12);
    liveness.onReceive();
    assertThat(silentSeconds(500_000, 100)).isEqualTo(20);
  }

  @Test
  void aNodeThatWasItselfHungDoesNotBlameTheBroker() {
    liveness.onRequest();
    nowMillis += 60_000;
    assertThat(liveness.isUnresponsive(0, KEEP_ALIVE_MILLIS, nowMillis)).isFalse();
  }

  /** Checks once a second until the broker counts as gone, at most {@code most} times. */
  private int silentSeconds(long bytesInFlight, int most) {
    for (int second = 1; second <= most; second++) {
      nowMillis += 1_000;
      if (liveness.isUnresponsive(bytesInFlight, KEEP_ALIVE_MILLIS, nowMillis)) {
        return second;
      }
    }
    return most;
  }
}
