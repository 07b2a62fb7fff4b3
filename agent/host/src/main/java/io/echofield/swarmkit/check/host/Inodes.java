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
  private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(10);

  private final Path folder;
  private OptionalLong percentMilli = OptionalLong.empty();
  private long askedNanos;
  private boolean hasAsked;

  Inodes(Path folder) {
    this.folder = folder;
  }

  /**
   * Returns the share of free inodes in thousandths of a percent; empty if the disk has no limit.
   *
   * @param now whether to measure again instead of returning the last value
   */
  OptionalLong freePct(boolean now, long deadlineNanos) throws InterruptedException {
    if (now || !hasAsked || System.nanoTime() - askedNanos > PAUSE_NANOS) {
      hasAsked = true;
      askedNanos = System.nanoTime();
      percentMilli = ask(deadlineNanos);
    }
    return percentMilli;
  }

  private OptionalLong ask(long deadlineNanos) throws InterruptedException {
    Optional<String> stat = ProgramFile.find("/usr/bin/stat", "/bin/stat");
    if (stat.isEmpty()) {
      return OptionalLong.empty();
    }
    try {
      List<String> command = List.of(stat.get(), "-f", "-c", "%c %d", "--", folder.toString());
      return percent(Program.run(command, deadlineNanos).output());
    } catch (IOException e) {
      return OptionalLong.empty(); // The disk check still reports the free space.
    }
  }

  private static OptionalLong percent(String output) {
    Matcher counts = COUNTS.matcher(output);
    if (!counts.matches() || Long.parseLong(counts.group(1)) == 0) {
      return OptionalLong.empty();
    }
    long free = Long.parseLong(counts.group(2));
    return OptionalLong.of(ReadingMath.percentMilli(free, Long.parseLong(counts.group(1))));
  }
}
