package io.echofield.swarmkit.feature.collect;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.machine.Daemons;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A thread that repeats a step, and sleeps between steps until it is due or woken. Thread-safe. */
final class WorkerThread {
  private static final Logger LOG = LoggerFactory.getLogger(WorkerThread.class);

  /** Pause after a step that has failed. */
  static final long RETRY_MILLIS = 10_000;

  private static final long STOP_MILLIS_MAX = 2_000;

  private final Thread thread;

  @GuardedBy("this")
  private long wakeMillis = Long.MAX_VALUE;

  private volatile boolean stopped;

  /**
   * Creates a thread that is not started yet.
   *
   * @param step runs one step, and returns the delay in milliseconds until the next step
   * @param cleanUp runs on the thread after the last step
   */
  WorkerThread(String name, LongSupplier step, Runnable cleanUp) {
    this.thread = Daemons.thread(name, () -> run(step, cleanUp));
  }

  boolean isStopping() {
    return stopped;
  }

  void start() {
    thread.start();
  }

  /** Schedules a step to start within the given time. Never blocks. */
  synchronized void wake(long millis) {
    long due = LinkThread.monoMillis() + millis;
    if (due < wakeMillis) {
      wakeMillis = due;
      notifyAll();
    }
  }

  private void run(LongSupplier step, Runnable cleanUp) {
    String lastFailure = "";
    while (!stopped) {
      try {
        wake(step.getAsLong());
      } catch (RuntimeException e) {
        if (!stopped && !e.toString().equals(lastFailure)) {
          LOG.warn("thread={} state=failed reason=\"{}\"", thread.getName(), e.toString(), e);
        }
        lastFailure = e.toString();
        wake(RETRY_MILLIS);
      }
      sleep();
    }
    // A pending interrupt would close the files that the clean-up writes.
    synchronized (this) {
      boolean unused = Thread.interrupted();
    }
    cleanUp.run();
  }

  private synchronized void sleep() {
    try {
      for (long now = LinkThread.monoMillis();
          !stopped && now < wakeMillis;
          now = LinkThread.monoMillis()) {
        wait(wakeMillis - now);
      }
    } catch (InterruptedException e) {
      stopped = true;
    }
    wakeMillis = Long.MAX_VALUE;
  }

  /**
   * Interrupts the thread, waits briefly, and returns whether it has ended. A hung disk can prevent
   * that.
   */
  boolean stop() {
    synchronized (this) {
      if (!stopped) {
        stopped = true;
        thread.interrupt();
      }
    }
    Daemons.awaitEnd(thread, STOP_MILLIS_MAX);
    return !thread.isAlive();
  }
}
