package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.machine.process.Program;
import io.echofield.swarmkit.machine.process.ProgramFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Measures the free inodes of a disk. Java has no API for this, so it runs {@code stat}, but
 * rarely, because starting a process costs more than all other checks together.
 */
final class Inodes {
  private static final Pattern COUNTS = Pattern.compile("([0-9]{1,18}) ([0-9]{1,18})\\s*");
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
    Optional<String> stat = ProgramFile.find("/usr/bin/stat", "/bin/stat");
    if (stat.isEmpty()) {
      return OptionalLong.empty();
    }
    try {
      List<String> command = List.of(stat.get(), "-f", "-c", "%c %d", "--", folder.toString());
      return parsePercent(Program.run(command, deadlineNanos).output());
    } catch (IOException e) {
      return OptionalLong.empty(); // The disk check still reports the free space.
    }
  }

  private static OptionalLong parsePercent(String output) {
    Matcher counts = COUNTS.matcher(output);
    if (!counts.matches() || Long.parseLong(counts.group(1)) == 0) {
      return OptionalLong.empty();
    }
    long free = Long.parseLong(counts.group(2));
    return OptionalLong.of(ReadingMath.percentMilli(free, Long.parseLong(counts.group(1))));
  }
}
