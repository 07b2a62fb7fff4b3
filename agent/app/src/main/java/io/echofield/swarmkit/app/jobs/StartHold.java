package io.echofield.swarmkit.app.jobs;

import java.util.concurrent.TimeUnit;

/**
 * Keeps an agent from starting or refusing any task while new settings are about to apply, since
 * these may give or withdraw consent. Thread-safe.
 */
public final class StartHold {
  /**
   * Maximum duration of a hold, in case the command that changes the settings is killed. A join may
   * take 2 minutes.
   */
  private static final long HOLD_NANOS_MAX = TimeUnit.MINUTES.toNanos(3);

  private volatile long endNanos = System.nanoTime();

  /** Begins or renews the hold. */
  public void begin() {
    endNanos = System.nanoTime() + HOLD_NANOS_MAX;
  }

  public void end() {
    endNanos = System.nanoTime();
  }

  public boolean isActive() {
    return endNanos - System.nanoTime() > 0;
  }
}
