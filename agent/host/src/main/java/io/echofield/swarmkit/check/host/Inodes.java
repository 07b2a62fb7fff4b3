package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.machine.mount.FileSystemStatus;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Measures the free inodes of a disk. Java has no API for this, so it runs {@code stat}, but
 * rarely, because starting a process costs more than all other checks together.
 */
final class Inodes {
  private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(10);

  private final Path folder;
  private OptionalLong percentMilli = OptionalLong.empty();
  private long lastMeasuredNanos;
  private boolean hasMeasured;

  Inodes(Path folder) {
    this.folder = folder;
  }

  /**
   * Returns the share of free inodes in thousandths of a percent; empty if the disk has no limit.
   *
   * @param refresh whether to measure again instead of returning the last value
   */
  OptionalLong freePct(boolean refresh, long deadlineNanos) throws InterruptedException {
    if (refresh || !hasMeasured || System.nanoTime() - lastMeasuredNanos > INTERVAL_NANOS) {
      hasMeasured = true;
      lastMeasuredNanos = System.nanoTime();
      percentMilli = measure(deadlineNanos);
    }
    return percentMilli;
  }

  private OptionalLong measure(long deadlineNanos) throws InterruptedException {
    return FileSystemStatus.of(folder, deadlineNanos).stream()
        .filter(status -> status.inodes() > 0)
        .mapToLong(status -> ReadingMath.percentMilli(status.freeInodes(), status.inodes()))
        .findFirst();
  }
}
