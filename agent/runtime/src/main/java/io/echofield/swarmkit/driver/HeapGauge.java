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
 * A node with a small ledger triggers one only if garbage accumulates. The JMX beans would cost
 * every node RAM, and are only as recent as the last full GC.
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
   * Heap usage beyond twice the live size that triggers a full GC. Java 25 enlarges the old
   * generation instead of collecting it, so a transfer would leave about a MB of garbage in RAM for
   * each MB of the file.
   */
  private static final long GARBAGE_BYTES_MAX = 24 * MEBIBYTE;

  /**
   * Delay before the next GC after heap growth, which may have been a burst. Doubles after each GC.
   */
  static final long GC_INTERVAL_MILLIS = 4_000;

  static final long GC_INTERVAL_MILLIS_MAX = 900_000;

  /**
   * Maximum GC interval while the heap is at its limit, when users are waiting for cancelled tasks
   * to free memory.
   */
  static final long AT_LIMIT_GC_INTERVAL_MILLIS_MAX = 60_000;

  /**
   * Live bytes per millisecond of the maximum GC interval. Extends that interval for large heaps,
   * which take longer to collect.
   */
  private static final long BYTES_PER_INTERVAL_MILLI = 2_000;

  // Set at construction.
  private final long maxBytes;
  private final long limitBytes;
  private final LongSupplier usedBytes;
  private final LongSupplier bufferBytes;
  private final Runnable fullGc;

  // results of the last measurement
  private long lastUsedBytes = Long.MAX_VALUE;
  private long liveBytes;
  private long longLivedBytes;
  private long lastGcMono;
  private long gcIntervalMillis;

  HeapGauge(long maxBytes, LongSupplier usedBytes, LongSupplier bufferBytes, Runnable fullGc) {
    this.maxBytes = maxBytes;
    long part = (maxBytes - Math.min(maxBytes / 5, YOUNG_BYTES_MAX)) / 100 * LIMIT_PERCENT;
    this.limitBytes = Math.min(part, Math.max(maxBytes - RESERVE_BYTES_MIN, maxBytes / 3));
    this.usedBytes = usedBytes;
    this.bufferBytes = bufferBytes;
    this.fullGc = fullGc;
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
  public Usage measure(long nowMonoMillis) {
    long used = usedBytes.getAsLong();
    // Just after a young GC, the used heap is close to the live size.
    boolean justCollected = used < lastUsedBytes;
    lastUsedBytes = used;
    liveBytes = Math.min(liveBytes, used);
    longLivedBytes = Math.min(longLivedBytes, used);
    long growth = Math.max(Math.min(GROWTH_BYTES, limitBytes / 10), limitBytes / 20);
    boolean nearsLimit = percent(used) >= Usage.DEGRADED_PERCENT && used >= liveBytes + growth;
    if (justCollected && (nearsLimit || used >= 2 * liveBytes + GARBAGE_BYTES_MAX)) {
      collectAndMeasure(nowMonoMillis, GC_INTERVAL_MILLIS);
    } else if (isUsageHigh() && nowMonoMillis - lastGcMono >= gcIntervalMillis) {
      collectAndMeasure(nowMonoMillis, 2 * gcIntervalMillis);
    }
    return isUsageHigh()
        ? new Usage(Resource.HEAP, percent(longLivedBytes), detail())
        : Usage.low(Resource.HEAP);
  }

  private void collectAndMeasure(long nowMono, long nextMillis) {
    fullGc.run();
    liveBytes = usedBytes.getAsLong();
    // Exclude the store's buffers only as far as they fit into the reserve.
    longLivedBytes = liveBytes - Math.min(bufferBytes.getAsLong(), limitBytes / 4);
    lastUsedBytes = liveBytes;
    lastGcMono = nowMono;
    boolean full = percent(longLivedBytes) >= Usage.FULL_PERCENT - Usage.HYSTERESIS_POINTS;
    long longest = full ? AT_LIMIT_GC_INTERVAL_MILLIS_MAX : GC_INTERVAL_MILLIS_MAX;
    gcIntervalMillis =
        Math.min(nextMillis, Math.max(longest, liveBytes / BYTES_PER_INTERVAL_MILLI));
  }

  private boolean isUsageHigh() {
    return percent(longLivedBytes) >= Usage.NOTABLE_PERCENT;
  }

  private long percent(long bytes) {
    return bytes * 100 / limitBytes;
  }

  private String detail() {
    // Java reports its heap without one of two survivor spaces, each a tenth of the young
    // generation.
    long heapBytes = maxBytes + Math.min(maxBytes / 49, YOUNG_BYTES_MAX / 10);
    return megabytes(longLivedBytes)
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
