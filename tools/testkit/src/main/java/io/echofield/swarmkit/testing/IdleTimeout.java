package io.echofield.swarmkit.testing;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * A timeout that runs only while the test is idle: while none of its threads and processes
 * computes, waits for a CPU or waits for a disk.
 *
 * <p>A slow or loaded machine stretches the work, but not the timers of the product. So the idle
 * time of a scenario is the same on every machine, and a test that stays idle makes no progress. An
 * endless loop is never idle: {@link #hardLimit} ends it. For one thread at a time.
 */
public final class IdleTimeout {
  /**
   * How often {@link #hasExpired} takes a sample; each sample reads a file for each thread of the
   * test.
   */
  static final Duration SAMPLE_INTERVAL = Duration.ofMillis(500);

  /**
   * Maximum idle time credited per sample. A longer gap means that the caller was busy or the
   * machine was suspended.
   */
  private static final long SAMPLE_NANOS_MAX = Duration.ofSeconds(2).toNanos();

  private static final Duration BUSY_MAX = Duration.ofMinutes(10);
  private static final int SLOWDOWN_MAX = 5;

  // Set at construction.
  private final Duration idleMax;
  private final LongSupplier clockNanos;
  private final BooleanSupplier isBusy;
  private final long startNanos;

  // State as of the last sample
  private long sampledNanos;
  private long idleNanos;

  /** Starts a timeout. */
  public IdleTimeout(Duration idleMax) {
    this(idleMax, System::nanoTime, Activity::isBusy);
  }

  IdleTimeout(Duration idleMax, LongSupplier clockNanos, BooleanSupplier isBusy) {
    this.idleMax = idleMax;
    this.clockNanos = clockNanos;
    this.isBusy = isBusy;
    this.startNanos = clockNanos.getAsLong();
    this.sampledNanos = startNanos;
  }

  /** Returns the wall-clock time after which a test fails even if it is busy. */
  static Duration hardLimit(Duration idleMax) {
    return BUSY_MAX.plus(idleMax.multipliedBy(SLOWDOWN_MAX));
  }

  /** Returns whether the timeout has expired. Call it at least every 2 s. */
  public boolean hasExpired() {
    long now = clockNanos.getAsLong();
    if (now - sampledNanos >= SAMPLE_INTERVAL.toNanos()) {
      if (!isBusy.getAsBoolean()) {
        idleNanos += Math.min(now - sampledNanos, SAMPLE_NANOS_MAX);
      }
      sampledNanos = now;
    }
    return idleNanos > idleMax.toNanos() || now - startNanos > hardLimit(idleMax).toNanos();
  }

  @Override
  public String toString() {
    long seconds = Duration.ofNanos(sampledNanos - startNanos).toSeconds();
    return "idle for " + Duration.ofNanos(idleNanos).toSeconds() + " of " + seconds + " s";
  }
}
