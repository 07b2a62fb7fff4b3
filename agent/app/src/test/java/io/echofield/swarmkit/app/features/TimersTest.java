package io.echofield.swarmkit.app.features;

import io.echofield.swarmkit.testing.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class TimersTest {
  private static final Duration SOON = Duration.ofMillis(1);

  @Test
  void workThatThrowsRunsAgain() {
    AtomicInteger runs = new AtomicInteger();
    try (Timers timers = new Timers()) {
      timers.schedulePeriodic(
          "failing",
          Duration.ZERO,
          SOON,
          () -> {
            if (runs.incrementAndGet() % 2 == 0) {
              throw new IOException("the disk is full");
            }
            throw new IllegalStateException("a bug");
          });

      Waits.await().until(() -> runs.get() >= 3);
    }
  }

  @Test
  void aTimerThatHangsDelaysNoOtherAndIsInterruptedAtTheEnd() {
    CountDownLatch never = new CountDownLatch(1);
    AtomicInteger hanging = new AtomicInteger();
    AtomicInteger runs = new AtomicInteger();
    try (Timers timers = new Timers()) {
      timers.schedulePeriodic(
          "hanging",
          Duration.ZERO,
          SOON,
          () -> {
            hanging.incrementAndGet();
            try {
              never.await();
            } finally {
              hanging.decrementAndGet();
            }
          });
      Waits.await().until(() -> hanging.get() == 1);
      timers.schedulePeriodic("quick", Duration.ZERO, SOON, runs::incrementAndGet);

      Waits.await().until(() -> runs.get() >= 3);
    }
    Waits.await().until(() -> hanging.get() == 0);
  }
}
