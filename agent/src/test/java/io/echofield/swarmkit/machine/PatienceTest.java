package io.echofield.swarmkit.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class PatienceTest {
  private final Patience patience = new Patience();

  private static long in(long millis) {
    return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
  }

  @Test
  void aCallThatHasReturnedNeverBlocksTheNext() throws Exception {
    for (int i = 0; i < 5_000; i++) {
      int number = i;
      assertThat(patience.call(() -> number, in(20_000))).isEqualTo(i);
    }
  }

  @Test
  void noCallIsMadeWhileAnotherHangs() throws Exception {
    CountDownLatch end = new CountDownLatch(1);
    assertThatThrownBy(() -> patience.call(() -> hang(end), in(20)))
        .isInstanceOf(TimeoutException.class);
    assertThatThrownBy(() -> patience.call(() -> "second", in(20_000)))
        .isInstanceOf(TimeoutException.class);
    end.countDown();
    String third = "";
    for (long deadline = in(20_000); third.isEmpty() && System.nanoTime() < deadline; ) {
      try {
        third = patience.call(() -> "third", in(20_000));
      } catch (TimeoutException e) {
        Thread.onSpinWait(); // the first has yet to end
      }
    }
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
