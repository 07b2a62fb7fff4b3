package io.echofield.swarmkit.feature;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.machine.Daemons;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Implements {@link FeatureContext#schedulePeriodic}. Thread-safe. */
public final class Timers implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Timers.class);

  /** One executor per timer, so that a timer blocked on a slow disk does not delay the others. */
  @GuardedBy("this")
  private final List<ScheduledExecutorService> executors = new ArrayList<>();

  @GuardedBy("this")
  private boolean closed;

  /** Starts a timer, unless this is closed. */
  public synchronized void schedulePeriodic(
      String name, Duration firstDelay, Duration pause, FeatureContext.Work work) {
    if (!closed) {
      ScheduledExecutorService thread = Daemons.timer(name);
      executors.add(thread);
      Future<?> unused =
          thread.scheduleWithFixedDelay(
              new PeriodicTask(name, work),
              firstDelay.toMillis(),
              pause.toMillis(),
              TimeUnit.MILLISECONDS);
    }
  }

  /** Interrupts work in progress, and does not wait for it. */
  @Override
  public synchronized void close() {
    closed = true;
    executors.forEach(ScheduledExecutorService::shutdownNow);
  }

  private synchronized boolean isClosed() {
    return closed;
  }

  /**
   * Runs a periodic task and logs its exceptions, which would otherwise make the executor silently
   * cancel all further runs.
   */
  private final class PeriodicTask implements Runnable {
    private final String name;
    private final FeatureContext.Work work;
    private String lastFailure = "";

    PeriodicTask(String name, FeatureContext.Work work) {
      this.name = name;
      this.work = work;
    }

    @Override
    public void run() {
      try {
        work.run();
        lastFailure = "";
      } catch (Exception | LinkageError e) {
        // Log a repeated failure only once, or it would fill the log.
        if (!isClosed() && !e.toString().equals(lastFailure)) {
          LOG.warn("timer={} state=failed reason=\"{}\"", name, e.toString(), e);
        }
        lastFailure = e.toString();
      }
    }
  }
}
