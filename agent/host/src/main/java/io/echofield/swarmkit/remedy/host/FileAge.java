package io.echofield.swarmkit.remedy.host;

import io.echofield.swarmkit.machine.process.FileClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Determines when a file was last modified or moved into its folder.
 *
 * <p>A copy can keep the modification time of its original ({@code cp -p}, rsync, tar), so the
 * ctime is considered too. For a numbered log the creation time is used instead, because log
 * rotation renames it every day.
 */
final class FileAge {
  private static final Pattern NUMBERED_LOG =
      Pattern.compile(".+\\.[0-9]{1,4}(\\.(gz|xz|bz2|zst))?");

  private FileAge() {}

  /**
   * Returns the later of the file's modification time and the time at which it arrived in its
   * folder.
   *
   * @param attributes the file's attributes, read relative to the open directory
   * @param clock corrects both timestamps
   * @throws IOException if the file was replaced after {@code attributes} were read
   */
  static long lastChangeMillis(Path path, BasicFileAttributes attributes, FileClock clock)
      throws IOException {
    Map<String, Object> now =
        Files.readAttributes(path, "unix:ctime,fileKey", LinkOption.NOFOLLOW_LINKS);
    if (!attributes.fileKey().equals(now.get("fileKey"))) {
      throw new IOException(path + " was replaced while being inspected");
    }
    FileTime modified = attributes.lastModifiedTime();
    FileTime created = attributes.creationTime();
    // If the creation time is unknown, the JDK returns the modification time instead.
    boolean useCreationTime =
        NUMBERED_LOG.matcher(path.getFileName().toString()).matches() && !created.equals(modified);
    FileTime arrived = useCreationTime ? created : (FileTime) now.get("ctime");
    return Math.max(clock.correct(modified.toMillis()), clock.correct(arrived.toMillis()));
  }
}
