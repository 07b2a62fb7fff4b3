package io.echofield.swarmkit.feature;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.driver.AfterCommitHook;
import io.echofield.swarmkit.machine.Daemons;
import java.util.Optional;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a task on request after a delay. Its thread exits when no run is scheduled. Thread-safe. */
public final class OnDemandTimer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(OnDemandTimer.class);
  private static final long RETRY_DELAY_MILLIS = 10_000;

  private final String name;
  private final FeatureContext.Work work;
  private final ScheduledThreadPoolExecutor executor;

  @GuardedBy("this")
  private Optional<ScheduledFuture<?>> nextRun = Optional.empty();

  // Confined to the timer thread.
  private String lastFailure = "";

  /**
   * Creates a timer. If the task throws, the exception is logged and the task is retried after 10
   * s.
   */
  public OnDemandTimer(String name, FeatureContext.Work work) {
    this.name = name;
    this.work = work;
    this.executor =
        new ScheduledThreadPoolExecutor(
            1, Daemons.threadFactory(name), new ThreadPoolExecutor.DiscardPolicy());
    executor.setKeepAliveTime(RETRY_DELAY_MILLIS, TimeUnit.MILLISECONDS);
    executor.allowCoreThreadTimeOut(true);
    executor.setRemoveOnCancelPolicy(true);
  }

  /** Schedules a run after the given delay, unless an earlier one is scheduled. Never blocks. */
  public synchronized void schedule(long millis) {
    if (nextRun.filter(run -> run.getDelay(TimeUnit.MILLISECONDS) <= millis).isEmpty()) {
      nextRun.ifPresent(run -> run.cancel(false));
      nextRun = Optional.of(executor.schedule(this::run, millis, TimeUnit.MILLISECONDS));
    }
  }

  /**
   * Returns a hook that schedules a run after the given delay whenever entries arrive and the
   * condition holds.
   */
  public AfterCommitHook onEntries(long millis, BooleanSupplier condition) {
    AtomicLong lastArrivals = new AtomicLong(-1);
    return (driver, node, now) -> {
      long arrivals = node.ledger().arrivals();
      if (lastArrivals.getAndSet(arrivals) != arrivals && condition.getAsBoolean()) {
        schedule(millis);
      }
      return Long.MAX_VALUE;
    };
  }

  private void run() {
    synchronized (this) {
      nextRun = Optional.empty();
    }
    try {
      work.run();
      lastFailure = "";
    } catch (Exception e) {
      if (!executor.isShutdown() && !e.toString().equals(lastFailure)) {
        LOG.warn("timer={} state=failed reason=\"{}\"", name, e.toString());
      }
      lastFailure = e.toString();
      schedule(RETRY_DELAY_MILLIS);
    }
  }

  /** Interrupts work in progress, and does not wait for it. */
  @Override
  public void close() {
    executor.shutdownNow();
  }
}
