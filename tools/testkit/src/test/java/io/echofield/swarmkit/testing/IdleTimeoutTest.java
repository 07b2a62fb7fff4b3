package io.echofield.swarmkit.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class IdleTimeoutTest {
  private static final Duration IDLE_MAX = Duration.ofSeconds(10);

  private long nowNanos = -5;
  private boolean isBusy;
  private final IdleTimeout timeout = new IdleTimeout(IDLE_MAX, () -> nowNanos, () -> isBusy);

  @Test
  void onlyIdleTimeCounts() {
    assertThat(expiresWithin(6)).isFalse();
    isBusy = true;
    assertThat(expiresWithin(300)).isFalse();
    isBusy = false;
    assertThat(expiresWithin(4)).isFalse();
    assertThat(expiresWithin(1)).isTrue();
    assertThat(timeout).hasToString("idle for 11 of 311 s");
  }

  @Test
  void aSuspendedMachineDoesNotUseItUp() {
    nowNanos += Duration.ofMinutes(5).toNanos();
    assertThat(timeout.hasExpired()).isFalse();
  }

  @Test
  void anEndlessLoopEndsAtTheBackstop() {
    isBusy = true;
    assertThat(expiresWithin(IdleTimeout.hardLimit(IDLE_MAX).toSeconds())).isFalse();
    assertThat(expiresWithin(1)).isTrue();
  }

  private boolean expiresWithin(long seconds) {
    boolean hasExpired = false;
    for (long i = 0; i < seconds; i++) {
      nowNanos += Duration.ofSeconds(1).toNanos();
      hasExpired = timeout.hasExpired();
    }
    return hasExpired;
  }
}
