package io.echofield.swarmkit.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.testing.Waits;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CallThreadsTest {
  private static final int CALLS = 3;

  private final CallThreads threads = new CallThreads("test", CALLS, 1);
  private final CountDownLatch never = new CountDownLatch(1);
  private final CountDownLatch begun = new CountDownLatch(CALLS);

  @AfterEach
  void end() {
    threads.close();
  }

  /** Waits as a read from a silent caller does. */
  private void waitForCaller(CountDownLatch ended) {
    begun.countDown();
    try {
      never.await();
    } catch (InterruptedException e) {
      ended.countDown();
    }
  }

  @Test
  void aCallHasTheContextClassLoaderOfThePoolsCreator() throws Exception {
    FutureTask<ClassLoader> call =
        new FutureTask<>(() -> Thread.currentThread().getContextClassLoader());
    Thread dispatcher = new Thread(() -> threads.execute(call));
    dispatcher.setContextClassLoader(ClassLoader.getPlatformClassLoader());
    dispatcher.start();
    assertThat(call.get()).isSameAs(Thread.currentThread().getContextClassLoader());
  }

  @Test
  void slowCallsEndOnlyWhenOthersNeedTheirThreads() throws InterruptedException {
    CountDownLatch ended = new CountDownLatch(1);
    for (int i = 0; i < CALLS; i++) {
      threads.execute(() -> waitForCaller(ended));
    }
    begun.await();
    assertThat(threads.size()).isEqualTo(CALLS);
    assertThat(ended.getCount()).isEqualTo(1);
    CountDownLatch answered = new CountDownLatch(1);
    threads.execute(answered::countDown);
    assertThat(Waits.awaitLatch(answered, Duration.ofSeconds(10))).isTrue();
    assertThat(ended.getCount()).isZero();
  }

  @Test
  void workOfTheNodeIsNeverInterrupted() throws InterruptedException {
    CountDownLatch release = new CountDownLatch(1);
    AtomicBoolean interrupted = new AtomicBoolean();
    CountDownLatch working = new CountDownLatch(1);
    threads.execute(() ->
        CallThreads.runUninterrupted(() -> {
          working.countDown();
          try {
            release.await();
          } catch (InterruptedException e) {
            interrupted.set(true);
          }
          return true;
        }));
    working.await();
    for (int i = 0; i < 3 * CALLS; i++) {
      CountDownLatch ended = new CountDownLatch(1);
      threads.execute(() -> waitForCaller(ended));
    }
    CountDownLatch answered = new CountDownLatch(1);
    threads.execute(answered::countDown);
    assertThat(Waits.awaitLatch(answered, Duration.ofSeconds(10))).isTrue();
    release.countDown();
    assertThat(interrupted).isFalse();
  }

  @Test
  void anIdleThreadIsUsedAgain() throws InterruptedException {
    for (int i = 0; i < 100; i++) {
      CountDownLatch answered = new CountDownLatch(1);
      threads.execute(answered::countDown);
      answered.await();
    }
    assertThat(threads.size()).isLessThanOrEqualTo(CALLS);
  }

  @Test
  void stopWaitsForAnswersButNotForSlowCallers() throws InterruptedException {
    CountDownLatch ended = new CountDownLatch(1);
    threads.execute(() -> waitForCaller(ended));
    CountDownLatch answered = new CountDownLatch(1);
    threads.execute(answered::countDown);
    assertThat(threads.finish(Waits.ampleTimeout().toMillis())).isTrue();
    assertThat(answered.getCount()).isZero();
    assertThat(ended.getCount()).isZero();
    assertThatThrownBy(() -> threads.execute(() -> {}))
        .isInstanceOf(RejectedExecutionException.class);
  }
}
