package io.echofield.swarmkit.broker.embed;

import java.util.function.LongSupplier;

/**
 * Collects all garbage when the heap has grown. Java enlarges the old generation up to its limit
 * before it collects it, so each GB of files would leave 40 MB of garbage in RAM. Not thread-safe.
 */
final class HeapShrinker implements Runnable {
  static final long INTERVAL_SECONDS = 5;

  private static final long GROWTH_BYTES_MIN = 4 << 20;

  /** A large heap takes longer to collect, so it may grow by this part of its size. */
  private static final int GROWTH_DIVISOR = 8;

  private final LongSupplier heapBytes;
  private final Runnable fullGc;
  private long smallestBytes;

  HeapShrinker(LongSupplier heapBytes, Runnable fullGc) {
    this.heapBytes = heapBytes;
    this.fullGc = fullGc;
    this.smallestBytes = heapBytes.getAsLong();
  }

  static HeapShrinker ofThisProcess() {
    Runtime java = Runtime.getRuntime();
    return new HeapShrinker(java::totalMemory, java::gc);
  }

  @Override
  public void run() {
    long bytes = heapBytes.getAsLong();
    smallestBytes = Math.min(smallestBytes, bytes);
    if (bytes - smallestBytes >= Math.max(GROWTH_BYTES_MIN, smallestBytes / GROWTH_DIVISOR)) {
      fullGc.run();
      smallestBytes = heapBytes.getAsLong();
    }
  }
}
