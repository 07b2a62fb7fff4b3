package io.echofield.swarmkit.driver;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.node.event.Now;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Supplies the wall-clock and monotonic time of events. Thread-safe.
 *
 * <p>Java's monotonic clock stops while the machine sleeps ({@code CLOCK_MONOTONIC}, {@code
 * clock_gettime(2)}). The time asleep is added here; otherwise a wake-up would look as if the wall
 * clock had been set.
 */
public final class Clocks implements Supplier<Now> {
  private static final Path UPTIME = Path.of("/proc/uptime");

  /** Shortest sleep that is recognised; the kernel's uptime has a resolution of 10 ms. */
  private static final long SLEEP_MILLIS_MIN = 1_000;

  // Set at construction.
  private final LongSupplier wallMillis;
  private final LongSupplier awakeMillis;
  private final LongSupplier uptimeMillis;
  private final long startAwake;
  private final long startUptime;

  @GuardedBy("this")
  private long lastDifference;

  @GuardedBy("this")
  private long asleepMillis;

  public Clocks() {
    this(System::currentTimeMillis);
  }

  /** Creates an instance with a custom wall clock. */
  public Clocks(LongSupplier wallMillis) {
    this(wallMillis, () -> System.nanoTime() / 1_000_000L, Clocks::uptimeMillis);
  }

  /**
   * Creates an instance with custom time sources.
   *
   * @param uptimeMillis since the machine's start, including sleep; negative if unknown
   */
  Clocks(LongSupplier wallMillis, LongSupplier awakeMillis, LongSupplier uptimeMillis) {
    this.wallMillis = wallMillis;
    this.awakeMillis = awakeMillis;
    this.uptimeMillis = uptimeMillis;
    this.startAwake = awakeMillis.getAsLong();
    this.startUptime = uptimeMillis.getAsLong();
    this.lastDifference = wallMillis.getAsLong() - startAwake;
  }

  @Override
  public synchronized Now get() {
    long wall = wallMillis.getAsLong();
    long awake = awakeMillis.getAsLong();
    if (Math.abs(wall - awake - lastDifference) >= SLEEP_MILLIS_MIN) {
      long asleep = uptimeMillis.getAsLong() - startUptime - (awake - startAwake);
      if (startUptime >= 0 && asleep >= asleepMillis + SLEEP_MILLIS_MIN) {
        asleepMillis = asleep;
      }
    }
    lastDifference = wall - awake;
    return new Now(wall, awake - startAwake + asleepMillis);
  }

  private static long uptimeMillis() {
    try {
      String uptime = Files.readString(UPTIME);
      return (long) (Double.parseDouble(uptime.substring(0, uptime.indexOf(' '))) * 1_000);
    } catch (IOException | RuntimeException e) {
      return -1; // not Linux: a sleep cannot be distinguished from a clock that was set
    }
  }
}
