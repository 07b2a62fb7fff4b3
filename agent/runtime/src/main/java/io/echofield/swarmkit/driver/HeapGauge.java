package io.echofield.swarmkit.driver;

import io.echofield.swarmkit.core.health.Resource;
import io.echofield.swarmkit.core.health.Usage;
import io.echofield.swarmkit.store.NodeStore;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Measures the long-lived heap usage of a process that runs only an agent: all live objects except
 * the store's buffers, which are temporary and fit into the reserve.
 *
 * <p>The used heap includes garbage, so it is only an upper bound. The gauge requests a full GC if
 * that bound is high and has grown, and periodically while usage is high, to detect when it falls.
 * A node with a small ledger never triggers one. The JMX beans would cost every node RAM, and are
 * only as recent as the last full GC.
 */
public final class HeapGauge implements Gauge {
  private static final long MEBIBYTE = 1 << 20;

  /**
   * Maximum size of the young generation. Below this, the start script sets it to a fifth of the
   * heap.
   */
  private static final long YOUNG_BYTES_MAX = 16 * MEBIBYTE;

  /**
   * The usage limit, as a percentage of the heap outside the young generation. The remainder is the
   * reserve.
   */
  private static final int LIMIT_PERCENT = 80;

  /**
   * Minimum heap reserve. The store needs much of it to write a sorted run, however small the heap
   * is.
   */
  private static final long RESERVE_BYTES_MIN = 10 * MEBIBYTE;

  /** Heap growth that triggers a full GC; clamped to 5 to 10 % of the limit. */
  private static final long GROWTH_BYTES = 4 * MEBIBYTE;

  /**
   * Delay before the next GC after heap growth, which may have been a burst. Doubles after each GC.
   */
  static final long PAUSE_MILLIS = 4_000;

  static final long PAUSE_MILLIS_MAX = 900_000;

  /**
   * Maximum GC interval while the heap is at its limit, when users are waiting for cancelled tasks
   * to free memory.
   */
  static final long FULL_PAUSE_MILLIS_MAX = 60_000;

  /**
   * Live bytes per millisecond of the maximum GC interval. Extends that interval for large heaps,
   * which take longer to collect.
   */
  private static final long PAUSE_BYTES_A_MILLI = 2_000;

  // Set at construction.
  private final long maxBytes;
  private final long limitBytes;
  private final LongSupplier usedBytes;
  private final LongSupplier bufferBytes;
  private final Runnable collect;

  // results of the last measurement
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
   * Returns a gauge if this process runs with {@code -Dechofield.own-heap=true}, which the start
   * script sets. A program that embeds an agent manages its own heap.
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
    // Just after a young GC, the used heap is close to the live size.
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
    // Exclude the store's buffers only as far as they fit into the reserve.
    lastingBytes = liveBytes - Math.min(bufferBytes.getAsLong(), limitBytes / 4);
    seenBytes = liveBytes;
    collectedMono = nowMono;
    boolean full = percent(lastingBytes) >= Usage.FULL_PERCENT - Usage.HYSTERESIS_POINTS;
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
    // Java reports its heap without one of two survivor spaces, each a tenth of the young
    // generation.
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
