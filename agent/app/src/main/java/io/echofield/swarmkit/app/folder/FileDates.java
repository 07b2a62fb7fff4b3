package io.echofield.swarmkit.app.folder;

import io.echofield.swarmkit.machine.FolderListing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resets the timestamps of files that were written while the clock was wrong. A 32-bit JVM cannot
 * open files dated after January 2038.
 */
public final class FileDates {
  private static final Logger LOG = LoggerFactory.getLogger(FileDates.class);
  private static final int DEPTH_MAX = 8;

  private FileDates() {}

  /** Repairs the timestamps of a folder and its contents. Does nothing unless the JVM is 32-bit. */
  public static void repair(Path folder) throws IOException {
    if ("32".equals(System.getProperty("sun.arch.data.model"))) {
      repair(folder, DEPTH_MAX);
    }
  }

  static void repair(Path path, int depth) throws IOException {
    if (isDatedAfter2038(path)) {
      FileTime now = FileTime.from(Instant.now());
      Files.getFileAttributeView(path, BasicFileAttributeView.class).setTimes(now, now, null);
      LOG.warn("file={} action=set-date reason=\"it was dated after 2038\"", path);
    }
    if (depth > 0 && Files.isDirectory(path)) {
      for (Path entry : FolderListing.of(path)) {
        repair(entry, depth - 1);
      }
    }
  }

  private static boolean isDatedAfter2038(Path path) throws IOException {
    return Files.exists(path)
        && Files.readAttributes(path, "unix:ctime,lastModifiedTime,lastAccessTime")
            .values()
            .stream()
            .anyMatch(time -> ((FileTime) time).to(TimeUnit.SECONDS) > Integer.MAX_VALUE);
  }
}
