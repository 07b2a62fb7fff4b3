package io.echofield.swarmkit.testing;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

@Needs.Time
class WaitsTest {
  /** Over at the first sample that finds the test idle. */
  private static final Duration NO_IDLING = Duration.ZERO;

  @Test
  void aWaitWithoutProgressFailsWithItsLastMismatch() {
    assertThatThrownBy(
            () -> await("the pump", NO_IDLING).untilAsserted(() -> assertThat("off").isEmpty()))
        .hasMessageContainingAll("no progress", "the pump", "\"off\"");
  }

  @Test
  void latchesAndFuturesAreGivenUpWhenNothingWorksOnThem() throws Exception {
    assertThat(Waits.awaitLatch(new CountDownLatch(1), NO_IDLING)).isFalse();
    assertThat(Waits.awaitLatch(new CountDownLatch(0), NO_IDLING)).isTrue();
    assertThatThrownBy(() -> Waits.resultOf(new CompletableFuture<>(), NO_IDLING))
        .isInstanceOf(TimeoutException.class);
    assertThat(Waits.resultOf(CompletableFuture.completedFuture(7), NO_IDLING)).isEqualTo(7);
  }

  @Test
  void aProcessThatComputesIsAwaitedAndOneThatSleepsIsNot() throws Exception {
    Process computes =
        new ProcessBuilder("bash", "-c", "while ((SECONDS < 2)); do :; done").start();
    assertThat(Waits.awaitExit(computes, NO_IDLING)).isTrue();
    Process sleeps = new ProcessBuilder("sleep", "3600").start();
    try {
      assertThat(Waits.awaitExit(sleeps, NO_IDLING)).isFalse();
    } finally {
      sleeps.destroyForcibly();
    }
  }
}
