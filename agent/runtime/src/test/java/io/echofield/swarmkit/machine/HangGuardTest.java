package io.echofield.swarmkit.machine;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Waits;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class HangGuardTest {
  private final HangGuard patience = new HangGuard();

  private static long in(long millis) {
    return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
  }

  @Test
  @Needs.Time
  @Gate
  void aCallThatHasReturnedNeverBlocksTheNext() throws Exception {
    for (int i = 0; i < 5_000; i++) {
      int number = i;
      assertThat(patience.call(() -> number, Waits.ampleDeadlineNanos())).isEqualTo(i);
    }
  }

  @Test
  void noCallIsMadeWhileAnotherHangs() throws Exception {
    CountDownLatch end = new CountDownLatch(1);
    assertThatThrownBy(() -> patience.call(() -> hang(end), in(20)))
        .isInstanceOf(TimeoutException.class);
    assertThatThrownBy(() -> patience.call(() -> "second", Waits.ampleDeadlineNanos()))
        .isInstanceOf(TimeoutException.class);
    end.countDown();
    String third =
        await("the first call ends")
            .ignoreException(TimeoutException.class)
            .until(() -> patience.call(() -> "third", Waits.ampleDeadlineNanos()), text -> true);
    assertThat(third).isEqualTo("third");
  }

  /** Ignores interrupts, as a call to a dead disk does. */
  private static String hang(CountDownLatch end) {
    while (end.getCount() > 0) {
      try {
        end.await();
      } catch (InterruptedException e) {
        Thread.onSpinWait();
      }
    }
    return "first";
  }
}
