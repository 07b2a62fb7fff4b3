package io.echofield.swarmkit.driver;

import io.echofield.swarmkit.core.health.Resource;
import io.echofield.swarmkit.core.health.Usage;
import java.io.File;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Measures the store's size as a share of the space available to it: its own size plus the free
 * disk space, minus a reserve. Above 50 %, the largest sorted runs can no longer be merged.
 */
public final class DiskGauge implements Gauge {
  /**
   * Disk space reserved for repairs, alerts and restarts: enough for a few sorted runs and journal
   * segments.
   */
  static final long RESERVE_BYTES = 32_000_000;

  /**
   * Minimum store size at which the limit applies. A smaller store is not the cause of a full disk,
   * so it may write until the disk is full.
   */
  static final long STORE_BYTES_MIN = 2 * RESERVE_BYTES;

  /** Interval between measurements. A node writes less than the reserve in this time. */
  static final long MEASURE_INTERVAL_MILLIS = 1_000;

  /** Change in free disk space that triggers a new scan of the store's folder. */
  private static final long CHANGE_BYTES_MIN = 1_000_000;

  /**
   * Maximum interval between scans of the store's folder. Another program may free as much space as
   * the store uses up, which would hide its growth.
   */
  private static final long SCAN_INTERVAL_MILLIS = 600_000;

  /**
   * File suffix of a sorted run that is being merged. Its space, or that of its sources, will soon
   * be free again.
   */
  private static final String TEMPORARY_SUFFIX = ".tmp";

  // Set at construction.
  private final File folder;
  private final LongSupplier freeBytes;

  // results of the last measurement
  private Usage usage = Usage.low(Resource.DISK);
  private long storeBytes;
  private long temporaryBytes;
  private long freeBytesAtLastScan;
  private long nextMeasureMono = Long.MIN_VALUE;
  private long nextScanMono = Long.MIN_VALUE;

  /**
   * Creates a gauge for the store's folder. It reports low usage while the folder is missing or
   * unreadable.
   */
  public DiskGauge(Path store) {
    this(store, store.toFile()::getUsableSpace);
  }

  DiskGauge(Path store, LongSupplier freeBytes) {
    this.folder = store.toFile();
    this.freeBytes = freeBytes;
  }

  @Override
  public Usage measure(long nowMonoMillis) {
    if (nowMonoMillis < nextMeasureMono) {
      return usage;
    }
    nextMeasureMono = nowMonoMillis + MEASURE_INTERVAL_MILLIS;
    long free = freeBytes.getAsLong();
    if (nowMonoMillis >= nextScanMono || Math.abs(free - freeBytesAtLastScan) >= CHANGE_BYTES_MIN) {
      freeBytesAtLastScan = free;
      nextScanMono = nowMonoMillis + SCAN_INTERVAL_MILLIS;
      storeBytes = 0;
      temporaryBytes = 0;
      addSizes(folder);
    }
    // Some network file systems report no size, and so no free space.
    boolean known = storeBytes >= STORE_BYTES_MIN && (free > 0 || folder.getTotalSpace() > 0);
    usage = known ? usage(free + temporaryBytes) : Usage.low(Resource.DISK);
    return usage;
  }

  private Usage usage(long free) {
    return new Usage(
        Resource.DISK,
        storeBytes * 100 / (storeBytes + free - RESERVE_BYTES),
        (storeBytes / 1_000_000) + " MB in the ledger, " + (free / 1_000_000) + " MB free");
  }

  private void addSizes(File file) {
    File[] children = file.listFiles();
    if (children != null) {
      Stream.of(children).forEach(this::addSizes);
    } else if (file.getName().endsWith(TEMPORARY_SUFFIX)) {
      temporaryBytes += file.length();
    } else if (!file.isHidden()) { // The unused reserve is hidden.
      storeBytes += file.length();
    }
  }
}
