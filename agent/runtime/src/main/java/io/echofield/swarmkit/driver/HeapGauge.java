package io.echofield.swarmkit.driver;

import io.echofield.swarmkit.core.health.Resource;
import io.echofield.swarmkit.core.health.Usage;
import io.echofield.swarmkit.store.NodeStore;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Measures the objects that last in the heap of a process that runs only an agent: the live ones
 * without the store's buffers, which come and go within the reserve.
 *
 * <p>The used heap includes garbage, so it is only an upper bound. The gauge asks for a full
 * garbage collection if that bound is notable and has grown, and from time to time while the usage
 * is notable, to see it fall. A node with a small ledger never causes one. The management beans
 * would cost every node RAM, and are only as recent as the last full collection.
 */
public final class HeapGauge implements Gauge {
  private static final long MEBIBYTE = 1 << 20;

  /** The start script keeps a fifth of the heap for new objects, and at most this. */
  private static final long YOUNG_BYTES_MAX = 16 * MEBIBYTE;

  /** The part of the rest that is the limit; the remainder is the reserve. */
  private static final int LIMIT_PERCENT = 80;

  /** The store takes much of this while it writes a run, however small the heap is. */
  private static final long RESERVE_BYTES_MIN = 10 * MEBIBYTE;

  /** Growth that is worth a collection, if it is a twentieth to a tenth of the limit. */
  private static final long GROWTH_BYTES = 4 * MEBIBYTE;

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
  private final LongSupplier bufferBytes;
  private final Runnable collect;

  // as measured last
  private long seenBytes = Long.MAX_VALUE;
  private long liveBytes;
  private long lastingBytes;
  private long collectedMono;
  private long pauseMillis;

  HeapGauge(long maxBytes, LongSupplier usedBytes, LongSupplier bufferBytes, Runnable collect) {
    this.maxBytes = maxBytes;
    long part = (maxBytes - Math.min(maxBytes / 5, YOUNG_BYTES_MAX)) / 100 * LIMIT_PERCENT;
    this.limitBytes = Math.min(part, Math.max(maxBytes - RESERVE_BYTES_MIN, maxBytes / 3));
    this.usedBytes = usedBytes;
    this.bufferBytes = bufferBytes;
    this.collect = collect;
  }

  /**
   * Returns the gauge of this process if it has {@code -Dechofield.own-heap=true}, as from the
   * start script. A program that embeds an agent fills and collects its heap as it likes.
   */
  public static Optional<Gauge> ofThisProcess(NodeStore store) {
    Runtime java = Runtime.getRuntime();
    return Boolean.getBoolean("echofield.own-heap")
        ? Optional.of(
            new HeapGauge(
                java.maxMemory(),
                () -> java.totalMemory() - java.freeMemory(),
                store::bufferBytes,
                java::gc))
        : Optional.empty();
  }

  @Override
  public Usage look(long nowMonoMillis) {
    long used = usedBytes.getAsLong();
    // Just after a collection of young objects, the bound is close.
    boolean close = used < seenBytes;
    seenBytes = used;
    liveBytes = Math.min(liveBytes, used);
    lastingBytes = Math.min(lastingBytes, used);
    long growth = Math.max(Math.min(GROWTH_BYTES, limitBytes / 10), limitBytes / 20);
    if (close && percent(used) >= Usage.DEGRADED_PERCENT && used >= liveBytes + growth) {
      measure(nowMonoMillis, PAUSE_MILLIS);
    } else if (isNotable() && nowMonoMillis - collectedMono >= pauseMillis) {
      measure(nowMonoMillis, 2 * pauseMillis);
    }
    return isNotable()
        ? new Usage(Resource.HEAP, percent(lastingBytes), detail())
        : Usage.low(Resource.HEAP);
  }

  private void measure(long nowMono, long nextMillis) {
    collect.run();
    liveBytes = usedBytes.getAsLong();
    // Buffers that outgrow the reserve count.
    lastingBytes = liveBytes - Math.min(bufferBytes.getAsLong(), limitBytes / 4);
    seenBytes = liveBytes;
    collectedMono = nowMono;
    boolean full = percent(lastingBytes) >= Usage.FULL_PERCENT - Usage.MARGIN_POINTS;
    long longest = full ? FULL_PAUSE_MILLIS_MAX : PAUSE_MILLIS_MAX;
    pauseMillis = Math.min(nextMillis, Math.max(longest, liveBytes / PAUSE_BYTES_A_MILLI));
  }

  private boolean isNotable() {
    return percent(lastingBytes) >= Usage.NOTABLE_PERCENT;
  }

  private long percent(long bytes) {
    return bytes * 100 / limitBytes;
  }

  private String detail() {
    // Java reports its heap without one of two survivor spaces, each a tenth of the young part.
    long heapBytes = maxBytes + Math.min(maxBytes / 49, YOUNG_BYTES_MAX / 10);
    return megabytes(lastingBytes)
        + " MB used; -Xmx"
        + megabytes(heapBytes)
        + "m allows "
        + megabytes(limitBytes)
        + " MB and a reserve";
  }

  private static long megabytes(long bytes) {
    return (bytes + MEBIBYTE / 2) / MEBIBYTE;
  }
}
