package io.echofield.swarmkit.driver;

import io.echofield.swarmkit.core.health.Resource;
import io.echofield.swarmkit.core.health.Usage;
import java.io.File;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Measures how much the store takes of the space that it can have: its own size and what is free on
 * its disk, without a reserve. From half of that on, the largest runs can no longer be merged.
 */
public final class DiskGauge implements Gauge {
  /** Left for repairs, alerts and starts: some runs and journal segments. */
  static final long RESERVE_BYTES = 32_000_000;

  /** A smaller store is not what fills a disk, and it may write until the disk is full. */
  static final long STORE_BYTES_MIN = 2 * RESERVE_BYTES;

  /** A node writes less than the reserve in this time. */
  static final long LOOK_MILLIS = 1_000;

  /** The store is listed when the free space has changed by so much. */
  private static final long CHANGE_BYTES_MIN = 1_000_000;

  /** Longest time between two listings: another program may free what the store takes. */
  private static final long LIST_MILLIS = 600_000;

  /**
   * Ending of a run that is being merged: its space, or that of its sources, is soon free again.
   */
  private static final String TEMPORARY = ".tmp";

  // fixed
  private final File folder;
  private final LongSupplier freeBytes;

  // as measured last
  private Usage usage = Usage.low(Resource.DISK);
  private long storeBytes;
  private long temporaryBytes;
  private long listedFreeBytes;
  private long lookMono = Long.MIN_VALUE;
  private long listMono = Long.MIN_VALUE;

  /** {@code store}: the store's folder; while it is missing or unreadable, the usage is low. */
  public DiskGauge(Path store) {
    this(store, store.toFile()::getUsableSpace);
  }

  DiskGauge(Path store, LongSupplier freeBytes) {
    this.folder = store.toFile();
    this.freeBytes = freeBytes;
  }

  @Override
  public Usage look(long nowMonoMillis) {
    if (nowMonoMillis < lookMono) {
      return usage;
    }
    lookMono = nowMonoMillis + LOOK_MILLIS;
    long free = freeBytes.getAsLong();
    if (nowMonoMillis >= listMono || Math.abs(free - listedFreeBytes) >= CHANGE_BYTES_MIN) {
      listedFreeBytes = free;
      listMono = nowMonoMillis + LIST_MILLIS;
      storeBytes = 0;
      temporaryBytes = 0;
      count(folder);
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

  private void count(File file) {
    File[] inside = file.listFiles();
    if (inside != null) {
      Stream.of(inside).forEach(this::count);
    } else if (file.getName().endsWith(TEMPORARY)) {
      temporaryBytes += file.length();
    } else {
      storeBytes += file.length();
    }
  }
}
