package io.echofield.swarmkit.store.mapdb.journal;

import io.echofield.swarmkit.core.text.Texts;

/**
 * Settings of a store.
 *
 * @param holder the node's name, shown to any other process that tries to open the store
 * @param segmentBytes journal segment size at which a new segment starts and the old one is flushed
 *     to a run
 * @param allocationBytes how much a segment grows at a time; the space is really allocated, so that
 *     a full disk refuses a batch before it starts
 * @param backlogBytesMax how much journal is kept for pending entries; beyond it the oldest
 *     segments are deleted, and their entries are only in runs, like all others
 * @param reserveBytes the space to keep for a full disk; with 0 the store creates no reserve, and
 *     leaves an existing one to the agent
 */
public record StoreSettings(
    String holder, int segmentBytes, int allocationBytes, long backlogBytesMax, int reserveBytes) {
  /** Size of an agent's reserve: enough for 100 each of starts, repairs and orders. */
  public static final int RESERVE_BYTES = 8 << 20;

  /**
   * Maximum number of unflushed segments while flushes fail. Further batches are refused, which
   * bounds the memtable.
   */
  public static final int SEGMENTS_UNFLUSHED_MAX = 4;

  /**
   * Number of recent runs whose journal segments are kept, so that a damaged run can be rebuilt.
   */
  public static final int RUNS_BACKED_BY_JOURNAL = 2;

  public StoreSettings {
    if (segmentBytes < 1 || allocationBytes < 1 || backlogBytesMax < 1) {
      throw new IllegalArgumentException(
          Texts.format(
              "sizes of a store must be positive but were %d, %d, %d",
              segmentBytes, allocationBytes, backlogBytesMax));
    }
  }

  /** Creates settings without a reserve. */
  public StoreSettings(String holder, int segmentBytes, int allocationBytes, long backlogBytesMax) {
    this(holder, segmentBytes, allocationBytes, backlogBytesMax, 0);
  }

  public StoreSettings withReserve(int bytes) {
    return new StoreSettings(holder, segmentBytes, allocationBytes, backlogBytesMax, bytes);
  }

  /** Returns the defaults for the heap of this process. */
  public static StoreSettings of(String holder) {
    return of(holder, Runtime.getRuntime().maxMemory());
  }

  /**
   * Returns the defaults: 4 MiB segments that grow by 1 MiB; 64 MiB of journal for pending entries.
   * The memtables take up to four times a segment, so a heap below 256 MiB gets smaller segments.
   */
  static StoreSettings of(String holder, long heapBytes) {
    int segment = (int) Math.max(512 << 10, Math.min(4 << 20, (heapBytes / 64) >> 16 << 16));
    return new StoreSettings(holder, segment, Math.min(segment, 1 << 20), 64 << 20);
  }
}
