package io.echofield.swarmkit.machine.process;

import io.echofield.swarmkit.machine.FolderListing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Corrects the dates of files that this machine wrote before its clock was set.
 *
 * <p>A board without a battery-backed clock starts with an old date and sets it forward by weeks
 * when it finds a network. What it recorded until then would seem to be weeks old.
 *
 * @param startMillis the machine's start by the wall clock as it is set now
 * @param uptimeMillis since then
 * @param readings what the clock showed at some moments since then, in any order
 */
public record FileClock(long startMillis, long uptimeMillis, List<Long> readings) {
  private static final long TOLERANCE_MILLIS = TimeUnit.MINUTES.toMillis(1);

  /** Empty when the machine starts, so that the kernel dated every entry since. */
  private static final Path RUN = Path.of("/run");

  /** Reads the clock and what it showed before, at the start and when services started. */
  public static FileClock read() throws IOException {
    long uptime = Uptime.millis();
    List<Long> readings = new ArrayList<>();
    readings.add(
        Files.getLastModifiedTime(ProcessTable.PROC).toMillis()
            - ProcessTable.bootTicks() * ProcessTable.TICK_MILLIS);
    if (Files.isDirectory(RUN) && Files.getFileStore(RUN).type().equals("tmpfs")) {
      FolderListing.of(RUN).forEach(entry -> changed(entry).ifPresent(readings::add));
    }
    return new FileClock(System.currentTimeMillis() - uptime, uptime, readings);
  }

  private static Optional<Long> changed(Path entry) {
    try {
      Object time = Files.getAttribute(entry, "unix:ctime", LinkOption.NOFOLLOW_LINKS);
      return Optional.of(((FileTime) time).toMillis());
    } catch (IOException e) {
      return Optional.empty(); // it vanished, and the others tell the same
    }
  }

  /**
   * Returns the date of a file by the clock as it is set now. A date between an earlier reading and
   * that plus the uptime is from this run of the machine, so it cannot be before the start.
   */
  public long correct(long fileMillis) {
    if (fileMillis >= startMillis) {
      return fileMillis;
    }
    // Of several readings the earliest makes the file the youngest, which keeps it.
    return readings.stream()
        .filter(reading -> reading < startMillis - TOLERANCE_MILLIS)
        .filter(reading -> reading <= fileMillis && fileMillis - reading <= uptimeMillis)
        .min(Comparator.naturalOrder())
        .map(reading -> startMillis + fileMillis - reading)
        .orElse(fileMillis);
  }
}
