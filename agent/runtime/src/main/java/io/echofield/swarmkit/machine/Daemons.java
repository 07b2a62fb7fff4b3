package io.echofield.swarmkit.machine;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/** Creates named daemon threads and executors. */
public final class Daemons {
  private Daemons() {}

  /** Returns a thread that is not started yet. */
  public static Thread thread(String name, Runnable work) {
    Thread thread = new Thread(work, name);
    thread.setDaemon(true);
    return thread;
  }

  /** Starts a thread and returns it. */
  public static Thread start(String name, Runnable work) {
    Thread thread = thread(name, work);
    thread.start();
    return thread;
  }

  public static ThreadFactory threadFactory(String name) {
    return work -> thread(name, work);
  }

  /** Returns an executor with one thread. */
  public static ScheduledExecutorService timer(String name) {
    return Executors.newSingleThreadScheduledExecutor(threadFactory(name));
  }

  /**
   * Waits for a thread to end, with a timeout of at least 1 ms. An interrupt ends the wait, and the
   * interrupt flag stays set.
   */
  public static void awaitEnd(Thread thread, long timeoutMillis) {
    try {
      thread.join(Math.max(1, timeoutMillis));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Waits for a latch. An interrupt ends the wait, and the interrupt flag stays set. */
  public static void await(CountDownLatch signal, long timeoutMillis) {
    try {
      var _ = signal.await(timeoutMillis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Shuts an executor down, and interrupts the work that has not ended in time. */
  public static void shutDown(ExecutorService executor, long graceMillis) {
    executor.shutdown();
    if (!awaitEnd(executor, graceMillis)) {
      executor.shutdownNow();
    }
  }

  /**
   * Waits for an executor that was shut down. An interrupt ends the wait, and the interrupt flag
   * stays set.
   *
   * @return whether its work has ended
   */
  public static boolean awaitEnd(ExecutorService executor, long timeoutMillis) {
    try {
      return executor.awaitTermination(timeoutMillis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
