package io.echofield.swarmkit.driver;

import io.echofield.swarmkit.core.health.Resource;
import io.echofield.swarmkit.core.health.Usage;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Measures the live objects in the heap of a process that runs only an agent.
 *
 * <p>The used heap includes garbage, so it is only an upper bound. The gauge asks for a full
 * garbage collection if that bound is notable and has grown, and from time to time while the usage
 * is notable, to see it fall. A node with a small ledger never causes one. The management beans
 * would cost every node RAM, and are only as recent as the last full collection.
 */
public final class HeapGauge implements Gauge {
  private static final long MEBIBYTE = 1 << 20;

  /** The start script's {@code MaxNewSize}: live objects must fit into the rest of the heap. */
  private static final long YOUNG_BYTES = 16 * MEBIBYTE;

  /** The part of that rest that is the limit; the remainder is the reserve. */
  private static final int LIMIT_PERCENT = 80;

  /** Growth that is worth a collection: a twentieth of the limit, and at least this. */
  private static final long GROWTH_BYTES_MIN = 4 * MEBIBYTE;

  /** Delay of the next collection after growth, which may have been a burst; doubled after each. */
  static final long PAUSE_MILLIS = 4_000;

  static final long PAUSE_MILLIS_MAX = 900_000;

  /** The same at the limit, where people wait for the effect of cancelled tasks. */
  static final long FULL_PAUSE_MILLIS_MAX = 60_000;

  /** A larger heap takes longer to collect, so the longest pause is at least 1 ms for this much. */
  private static final long PAUSE_BYTES_A_MILLI = 2_000;

  // fixed
  private final long maxBytes;
  private final long limitBytes;
  private final LongSupplier usedBytes;
  private final Runnable collect;

  // as measured last
  private long seenBytes = Long.MAX_VALUE;
  private long liveBytes;
  private long collectedMono;
  private long pauseMillis;

  HeapGauge(long maxBytes, LongSupplier usedBytes, Runnable collect) {
    this.maxBytes = maxBytes;
    this.limitBytes = Math.max(maxBytes / 2, maxBytes - YOUNG_BYTES) / 100 * LIMIT_PERCENT;
    this.usedBytes = usedBytes;
    this.collect = collect;
  }

  /**
   * Returns the gauge of this process if it has {@code -Dechofield.own-heap=true}, as from the
   * start script. A program that embeds an agent fills and collects its heap as it likes.
   */
  public static Optional<Gauge> ofThisProcess() {
    Runtime java = Runtime.getRuntime();
    return Boolean.getBoolean("echofield.own-heap")
        ? Optional.of(
            new HeapGauge(java.maxMemory(), () -> java.totalMemory() - java.freeMemory(), java::gc))
        : Optional.empty();
  }

  @Override
  public Usage look(long nowMonoMillis) {
    long used = usedBytes.getAsLong();
    // Just after a collection of young objects, the bound is close.
    boolean close = used < seenBytes;
    seenBytes = used;
    liveBytes = Math.min(liveBytes, used);
    long growth = Math.max(GROWTH_BYTES_MIN, limitBytes / 20);
    if (close && percent(used) >= Usage.DEGRADED_PERCENT && used >= liveBytes + growth) {
      measure(nowMonoMillis, PAUSE_MILLIS);
    } else if (isNotable() && nowMonoMillis - collectedMono >= pauseMillis) {
      measure(nowMonoMillis, 2 * pauseMillis);
    }
    return isNotable()
        ? new Usage(Resource.HEAP, percent(liveBytes), detail())
        : Usage.low(Resource.HEAP);
  }

  private void measure(long nowMono, long nextMillis) {
    collect.run();
    liveBytes = usedBytes.getAsLong();
    seenBytes = liveBytes;
    collectedMono = nowMono;
    boolean full = percent(liveBytes) >= Usage.FULL_PERCENT - Usage.MARGIN_POINTS;
    long longest = full ? FULL_PAUSE_MILLIS_MAX : PAUSE_MILLIS_MAX;
    pauseMillis = Math.min(nextMillis, Math.max(longest, liveBytes / PAUSE_BYTES_A_MILLI));
  }

  private boolean isNotable() {
    return percent(liveBytes) >= Usage.NOTABLE_PERCENT;
  }

  private long percent(long bytes) {
    return bytes * 100 / limitBytes;
  }

  private String detail() {
    return (liveBytes / MEBIBYTE)
        + " of "
        + (limitBytes / MEBIBYTE)
        + " MB used; "
        + (maxBytes / MEBIBYTE)
        + " MB with the reserve";
  }
}
