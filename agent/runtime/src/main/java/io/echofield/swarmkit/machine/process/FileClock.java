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
 * when it finds a network. Files written before that would seem to be weeks old.
 *
 * @param bootMillis boot time according to the current wall clock
 * @param uptimeMillis time since boot
 * @param readings wall-clock timestamps taken at various moments since boot, in any order
 */
public record FileClock(long bootMillis, long uptimeMillis, List<Long> readings) {
  private static final long TOLERANCE_MILLIS = TimeUnit.MINUTES.toMillis(1);

  /** A folder that is empty at boot, so that all timestamps in it are from the current boot. */
  private static final Path RUN = Path.of("/run");

  /** Reads the current time, and the timestamps left at boot and when services started. */
  public static FileClock read() throws IOException {
    long uptime = Uptime.millis();
    List<Long> readings = new ArrayList<>();
    readings.add(
        Files.getLastModifiedTime(ProcessTable.PROC).toMillis()
            - ProcessTable.bootTicks() * ProcessTable.TICK_MILLIS);
    if (Files.isDirectory(RUN) && Files.getFileStore(RUN).type().equals("tmpfs")) {
      FolderListing.of(RUN).forEach(entry -> changeTimeMillis(entry).ifPresent(readings::add));
    }
    return new FileClock(System.currentTimeMillis() - uptime, uptime, readings);
  }

  private static Optional<Long> changeTimeMillis(Path entry) {
    try {
      Object time = Files.getAttribute(entry, "unix:ctime", LinkOption.NOFOLLOW_LINKS);
      return Optional.of(((FileTime) time).toMillis());
    } catch (IOException e) {
      return Optional.empty(); // The entry was deleted; the remaining entries are enough.
    }
  }

  /**
   * Converts a file's timestamp to the current wall clock. A timestamp between an earlier reading
   * and that reading plus the uptime is from the current boot, so it cannot precede the boot time.
   */
  public long correct(long fileMillis) {
    if (fileMillis >= bootMillis) {
      return fileMillis;
    }
    // Use the earliest matching reading: it makes the file youngest, so it is not deleted early.
    return readings.stream()
        .filter(reading -> reading < bootMillis - TOLERANCE_MILLIS)
        .filter(reading -> reading <= fileMillis && fileMillis - reading <= uptimeMillis)
        .min(Comparator.naturalOrder())
        .map(reading -> bootMillis + fileMillis - reading)
        .orElse(fileMillis);
  }
}
