package io.echofield.swarmkit.feature;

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
  private static final long FAILED_MILLIS = 10_000;

  private final String name;
  private final FeatureContext.Work work;
  private final ScheduledThreadPoolExecutor thread;

  // Guarded by this.
  private Optional<ScheduledFuture<?>> next = Optional.empty();

  // Confined to the timer thread.
  private String lastFailure = "";

  /**
   * Creates a timer. If the task throws, the exception is logged and the task is retried after 10
   * s.
   */
  public OnDemandTimer(String name, FeatureContext.Work work) {
    this.name = name;
    this.work = work;
    this.thread =
        new ScheduledThreadPoolExecutor(
            1, Daemons.named(name), new ThreadPoolExecutor.DiscardPolicy());
    thread.setKeepAliveTime(FAILED_MILLIS, TimeUnit.MILLISECONDS);
    thread.allowCoreThreadTimeOut(true);
    thread.setRemoveOnCancelPolicy(true);
  }

  /** Schedules a run after the given delay, unless an earlier one is scheduled. Never blocks. */
  public synchronized void plan(long millis) {
    if (next.filter(run -> run.getDelay(TimeUnit.MILLISECONDS) <= millis).isEmpty()) {
      next.ifPresent(run -> run.cancel(false));
      next = Optional.of(thread.schedule(this::run, millis, TimeUnit.MILLISECONDS));
    }
  }

  /**
   * Returns a hook that schedules a run after the given delay whenever entries arrive and the
   * condition holds.
   */
  public AfterCommitHook onEntries(long millis, BooleanSupplier condition) {
    AtomicLong noticed = new AtomicLong(-1);
    return (driver, node, now) -> {
      long arrivals = node.ledger().arrivals();
      if (noticed.getAndSet(arrivals) != arrivals && condition.getAsBoolean()) {
        plan(millis);
      }
      return Long.MAX_VALUE;
    };
  }

  private void run() {
    synchronized (this) {
      next = Optional.empty();
    }
    try {
      work.run();
      lastFailure = "";
    } catch (Exception e) {
      if (!thread.isShutdown() && !e.toString().equals(lastFailure)) {
        LOG.warn("timer={} state=failed reason=\"{}\"", name, e.toString());
      }
      lastFailure = e.toString();
      plan(FAILED_MILLIS);
    }
  }

  /** Interrupts work in progress, and does not wait for it. */
  @Override
  public void close() {
    thread.shutdownNow();
  }
}
