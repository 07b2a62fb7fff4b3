package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.data.io.OpenFolder;
import io.echofield.swarmkit.machine.mount.FileSystemStatus;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Decides when delivered files must make room on a disk, and when it is full nevertheless. Not
 * thread-safe.
 */
final class DiskRoom {
  // The disk check's default limits for free bytes and inodes.
  private static final int DEGRADED_PERCENT = 10;
  private static final int CRITICAL_PERCENT = 3;

  private static final int MARGIN_PERCENT = 2;

  /** One file is being written, one settles, and one travels. */
  private static final int FILES_AHEAD = 3;

  // Counting inodes starts a process. It is repeated when a fast writer could have used them up.
  private static final long MILLIS_PER_INODE = 5;
  private static final long COUNT_MILLIS_MIN = 5_000;
  private static final long COUNT_MILLIS_MAX = 600_000;
  private static final long SHORTAGE_COUNT_MILLIS = 30_000;

  private final Supplier<Optional<FileSystemStatus>> status;
  private long nextCountMillis = Long.MIN_VALUE;
  private long missingInodes;
  private double freeInodesPercent = 100;
  private boolean isFull;

  DiskRoom(Supplier<Optional<FileSystemStatus>> status) {
    this.status = status;
  }

  /**
   * Whether a few more files would not fit, or one would come near the health limit or the reserve
   * of transfers.
   */
  static boolean lacksBytes(long total, long unallocated, long usable, long fileBytes) {
    // As in df and the disk check, the blocks that are reserved for root are left out.
    long capacity = total - unallocated + usable;
    long file = Math.min(fileBytes, capacity);
    long limit = Math.max(capacity / 100 * DEGRADED_PERCENT, OpenFolder.reserveBytes(total));
    long wanted = Math.max(limit + capacity / 100 * MARGIN_PERCENT + file, FILES_AHEAD * file);
    return usable < Math.min(wanted, capacity / 2);
  }

  /**
   * Whether the disk is critically full, or is degraded and has no room for another file. It then
   * stays full until a margin is free too.
   */
  boolean isFull(long total, long unallocated, long usable, long fileBytes, long nowMillis) {
    countInodesIfDue(nowMillis);
    long percent = (total - unallocated + usable) / 100;
    long limit =
        Math.max(CRITICAL_PERCENT * percent, Math.min(fileBytes, DEGRADED_PERCENT * percent));
    int margin = isFull ? MARGIN_PERCENT : 0;
    isFull = usable < limit + margin * percent || freeInodesPercent < CRITICAL_PERCENT + margin;
    return isFull;
  }

  /** Whether inodes are short. Until the next count, it assumes that each such answer frees one. */
  boolean lacksInodes(long nowMillis) {
    countInodesIfDue(nowMillis);
    if (missingInodes == 0) {
      return false;
    }
    missingInodes--;
    if (missingInodes == 0) {
      nextCountMillis = nowMillis;
    }
    return true;
  }

  private void countInodesIfDue(long nowMillis) {
    if (nowMillis >= nextCountMillis) {
      nextCountMillis = nowMillis + countInodes();
    }
  }

  /** Returns for how many milliseconds the count is valid. */
  private long countInodes() {
    missingInodes = 0;
    freeInodesPercent = 100;
    Optional<FileSystemStatus> counts = status.get().filter(found -> found.inodes() > 0);
    if (counts.isEmpty()) {
      return COUNT_MILLIS_MAX;
    }
    double percent = counts.get().inodes() / 100.0;
    freeInodesPercent = counts.get().freeInodes() / percent;
    long spare =
        counts.get().freeInodes() - Math.round(percent * (DEGRADED_PERCENT + MARGIN_PERCENT));
    if (spare < 0) {
      // A further percent, so that the next file does not cause another count.
      missingInodes = Math.round(percent) - spare;
      return SHORTAGE_COUNT_MILLIS;
    }
    return Math.clamp(spare * MILLIS_PER_INODE, COUNT_MILLIS_MIN, COUNT_MILLIS_MAX);
  }
}
