package io.echofield.swarmkit.link;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class StallTimerTest {
  private final StallTimer silence = new StallTimer();
  private final ExecutorService watched = Executors.newSingleThreadExecutor();

  @AfterEach
  void end() {
    watched.shutdown();
  }

  @Test
  void onlyAnUnansweredCallCountsAsSilence() {
    silence.check();
    assertThat(silence.check()).as("nothing was asked").isZero();
    onWatchedThread(silence::begin);
    assertThat(silence.check()).isZero();
    assertThat(silence.check()).isEqualTo(StallTimer.CHECK_INTERVAL_MILLIS);
    assertThat(silence.check()).isEqualTo(2 * StallTimer.CHECK_INTERVAL_MILLIS);
    onWatchedThread(silence::recordProgress);
    assertThat(silence.check()).isZero();
    assertThat(silence.check()).as("the next question").isEqualTo(StallTimer.CHECK_INTERVAL_MILLIS);
    onWatchedThread(silence::end);
    assertThat(silence.check()).isZero();
    assertThat(silence.check()).isZero();
  }

  /** Linux counts the time that a thread waits for a processor too. */
  @Test
  void aBusyThreadIsNotSilent() {
    onWatchedThread(silence::begin);
    silence.check();
    silence.check();
    onWatchedThread(StallTimerTest::work);
    assertThat(silence.check()).isZero();
    assertThat(silence.check()).isEqualTo(StallTimer.CHECK_INTERVAL_MILLIS);
  }

  /** Returns when the thread sleeps again: until then, its wait for a CPU would count as work. */
  private void onWatchedThread(Runnable step) {
    Thread thread =
        CompletableFuture.runAsync(step, watched)
            .thenApplyAsync(done -> Thread.currentThread(), watched)
            .join();
    await().until(() -> thread.getState() == Thread.State.WAITING);
  }

  private static void work() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long end = threads.getCurrentThreadCpuTime() + TimeUnit.MILLISECONDS.toNanos(200);
    while (threads.getCurrentThreadCpuTime() < end) {
      Thread.onSpinWait();
    }
  }
}
