package io.echofield.swarmkit.check.host;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Tracks when a service last wrote to its log, or to the newest of several files. Follows log
 * rotation. Not thread-safe.
 *
 * <p>Uses the wall clock only for a file that it sees for the first time: later, a change of the
 * clock would make the file seem older or newer.
 */
final class LastWrite {
  /**
   * Length of the pause after a search, as a multiple of the search's duration. Searching 100,000
   * files takes a second.
   */
  private static final int PAUSE_FACTOR = 20;

  /**
   * How far a modification time may be in the future. A later one is attributed to a wrong clock.
   */
  private static final long FUTURE_MILLIS_MAX = 60_000;

  private static final String DATE = "[-._]?[0-9]{4}[-._]?[0-9]{2}[-._]?[0-9]{2}[-._0-9T]*";
  private static final String COMPRESSED = "(\\.(gz|xz|bz2|zst|lz4|Z))?";

  // Set at construction.
  private final Path file;
  private final FilePattern pattern;
  private final Pattern rotatedNames;

  // Set once a file has been found.
  private Optional<FileSnapshot> lastSnapshot = Optional.empty();
  private long lastWriteNanos;

  // Set by each search.
  private long lastSearchNanos;
  private long pauseNanos = Long.MIN_VALUE;

  /** Creates a tracker for {@code file}, an absolute path that may contain wildcards. */
  LastWrite(Path file) {
    this.file = file;
    this.pattern = new FilePattern(file);
    this.rotatedNames = rotatedNamePattern(String.valueOf(file.getFileName()));
  }

  /**
   * The time since the last write.
   *
   * @param newest display name of the most recently written file; empty if it no longer exists
   */
  record Silence(long millis, Optional<Path> newest) {}

  /**
   * Checks the files and returns the time since the last write.
   *
   * @param toleratedMillis if the last write is at most this old, the search for newer files is
   *     skipped
   * @return empty if no such file has ever been seen
   */
  Optional<Silence> poll(long toleratedMillis) throws IOException {
    boolean isPattern = FilePattern.isPattern(file) && !Files.exists(file);
    if (isPattern) {
      pollMatches(toleratedMillis);
    } else {
      pollLog();
    }
    return lastSnapshot.map(written -> {
      Path name = isPattern ? pattern.wildcardPart(written.path()) : file.getFileName();
      boolean exists = Files.exists(written.path());
      return new Silence(silentMillis(), exists ? Optional.of(name) : Optional.empty());
    });
  }

  private void pollMatches(long toleratedMillis) throws IOException {
    if (lastSnapshot.isPresent()) {
      snapshot(lastSnapshot.get().path()).ifPresent(this::update);
    }
    if (lastSnapshot.isEmpty() || silentMillis() > toleratedMillis) {
      newest(pattern::visit, 0).ifPresent(this::update);
    }
  }

  private void pollLog() throws IOException {
    Optional<FileSnapshot> now = snapshot(file);
    if (now.filter(trace -> trace.bytes() > 0).isEmpty()) {
      // The log may have been rotated, with nothing written to the new file yet.
      Optional<FileSnapshot> before =
          newest(visitor -> FilePattern.list(file.getParent(), rotatedNames, visitor), 1);
      if (before.isEmpty() && lastSnapshot.isPresent() && !lastSnapshot.get().path().equals(file)) {
        before = snapshot(lastSnapshot.get().path());
      }
      now = before.isPresent() ? before : now;
    }
    now.ifPresent(this::update);
  }

  private long silentMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lastWriteNanos);
  }

  /** Records the most recently written file and the time of the write. */
  private void update(FileSnapshot now) {
    long nowNanos = System.nanoTime();
    long byClock = nowNanos - TimeUnit.MILLISECONDS.toNanos(Math.max(0, now.ageMillis()));
    if (lastSnapshot.isEmpty()) {
      lastWriteNanos = byClock;
    } else if (now.isUnchanged(lastSnapshot.get())) {
      // Nothing was written, although the file may have been renamed.
    } else if (now.isSameFile(lastSnapshot.get()) || now.path().equals(lastSnapshot.get().path())) {
      // Log rotation may leave an empty file, which is not a write by the service.
      boolean isEmptied = now.bytes() == 0 && lastSnapshot.get().bytes() > 0;
      lastWriteNanos = isEmptied ? lastWriteNanos : nowNanos;
    } else if (!isCopy(now, lastSnapshot.get())) {
      lastWriteNanos = Math.max(byClock - nowNanos, lastWriteNanos - nowNanos) + nowNanos;
    }
    lastSnapshot = Optional.of(now);
  }

  /**
   * Whether a rotated log is a copy made by logrotate, whose modification time is that of the
   * copying.
   */
  private boolean isCopy(FileSnapshot now, FileSnapshot before) {
    return before.path().equals(file) && now.bytes() == before.bytes();
  }

  private interface Search {
    void run(FilePattern.Visitor visitor) throws IOException;
  }

  /**
   * Returns the most recently written file of at least {@code bytesMin} bytes; empty if there is
   * none, or during the pause after a search.
   */
  private Optional<FileSnapshot> newest(Search fileSearch, long bytesMin) throws IOException {
    long startNanos = System.nanoTime();
    if (startNanos - lastSearchNanos < pauseNanos) {
      return Optional.empty();
    }
    FileSnapshot[] newest = new FileSnapshot[1];
    try {
      fileSearch.run(path -> {
        Optional<FileSnapshot> found =
            snapshot(path).filter(trace -> !trace.isFolder() && trace.bytes() >= bytesMin);
        if (found.isPresent() && (newest[0] == null || found.get().isNewer(newest[0]))) {
          newest[0] = found.get();
        }
      });
    } catch (AccessDeniedException e) {
      if (newest[0] == null) {
        throw e;
      }
    }
    lastSearchNanos = System.nanoTime();
    pauseNanos = (lastSearchNanos - startNanos) * PAUSE_FACTOR;
    return Optional.ofNullable(newest[0]);
  }

  private static Optional<FileSnapshot> snapshot(Path path) throws IOException {
    try {
      BasicFileAttributes now = Files.readAttributes(path, BasicFileAttributes.class);
      return Optional.of(
          new FileSnapshot(
              path, now.fileKey(), now.lastModifiedTime(), now.size(), now.isDirectory()));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  /**
   * Returns the names that logrotate gives to earlier logs: {@code a.log.1}, {@code a.log-DATE} and
   * {@code a-DATE.log}. Of the form {@code a.N.log}, only {@code a.1.log} matches, because {@code
   * a.7.log} may be the log of another service.
   */
  private static Pattern rotatedNamePattern(String name) {
    int dot = name.lastIndexOf('.');
    String end = dot > 0 ? name.substring(dot) : "";
    String begin = name.substring(0, name.length() - end.length());
    String behind = Pattern.quote(name) + "(\\.[0-9]{1,3}|" + DATE + ")";
    String before = Pattern.quote(begin) + "(\\.1|" + DATE + ")" + Pattern.quote(end);
    return Pattern.compile("(" + behind + "|" + before + ")" + COMPRESSED);
  }

  /**
   * A snapshot of the file attributes that reveal a write.
   *
   * @param key identifies the file across renames; null if the file system has no such key
   */
  private record FileSnapshot(
      Path path, Object key, FileTime modifiedTime, long bytes, boolean isFolder) {
    boolean isSameFile(FileSnapshot other) {
      return key != null && key.equals(other.key);
    }

    boolean isUnchanged(FileSnapshot other) {
      return (isSameFile(other) || path.equals(other.path))
          && modifiedTime.equals(other.modifiedTime)
          && bytes == other.bytes;
    }

    long ageMillis() {
      return System.currentTimeMillis() - modifiedTime.toMillis();
    }

    boolean isNewer(FileSnapshot other) {
      boolean isAhead = ageMillis() < -FUTURE_MILLIS_MAX;
      boolean isOtherAhead = other.ageMillis() < -FUTURE_MILLIS_MAX;
      return isAhead == isOtherAhead
          ? modifiedTime.compareTo(other.modifiedTime) > 0
          : isOtherAhead;
    }
  }
}
