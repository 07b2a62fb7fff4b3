package io.echofield.swarmkit.broker.embed;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.link.LinkThread;

/** Reports whether the broker's heap is nearly full. Thread-safe. */
final class HeapReserve {
  /** Room for the young generation, and for the large packets that are being read. */
  private static final long RESERVE_BYTES = 13 << 20;

  /**
   * The reserve of a heap that pausing does not relieve, such as that of a broker with many nodes.
   */
  private static final long TIGHT_RESERVE_BYTES = 7 << 20;

  /** Time in which the store should catch up, and slow subscribers be disconnected. */
  private static final long RELIEF_MILLIS = 20_000;

  /** Limits the collections of this class to a tenth of the time. */
  private static final int PAUSE_FACTOR = 9;

  @GuardedBy("this")
  private long nextCollectionMillis = Long.MIN_VALUE;

  /** When the tight reserve begins to apply; never while the whole reserve is free. */
  @GuardedBy("this")
  private long tightFromMillis = Long.MAX_VALUE;

  synchronized boolean isLow() {
    long startMillis = LinkThread.monoMillis();
    if (appearsLow(startMillis) && startMillis >= nextCollectionMillis) {
      // While its clients are paused, the broker allocates too little to cause a collection.
      System.gc();
      long endMillis = LinkThread.monoMillis();
      nextCollectionMillis = endMillis + PAUSE_FACTOR * (endMillis - startMillis);
    }
    return appearsLow(startMillis);
  }

  @GuardedBy("this")
  private boolean appearsLow(long monoMillis) {
    Runtime heap = Runtime.getRuntime();
    long freeBytes = heap.maxMemory() - heap.totalMemory() + heap.freeMemory();
    tightFromMillis =
        freeBytes >= RESERVE_BYTES
            ? Long.MAX_VALUE
            : Math.min(tightFromMillis, monoMillis + RELIEF_MILLIS);
    return freeBytes < (monoMillis < tightFromMillis ? RESERVE_BYTES : TIGHT_RESERVE_BYTES);
  }
}
