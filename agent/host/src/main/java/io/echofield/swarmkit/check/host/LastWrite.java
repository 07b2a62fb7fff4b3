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
  private static final long AHEAD_MILLIS_MAX = 60_000;

  private static final String DATE = "[-._]?[0-9]{4}[-._]?[0-9]{2}[-._]?[0-9]{2}[-._0-9T]*";
  private static final String COMPRESSED = "(\\.(gz|xz|bz2|zst|lz4|Z))?";

  // Set at construction.
  private final Path file;
  private final FilePattern pattern;
  private final Pattern rotated;

  // Set once a file has been found.
  private Optional<Trace> last = Optional.empty();
  private long writtenNanos;

  // Set by each search.
  private long searchedNanos;
  private long pauseNanos = Long.MIN_VALUE;

  /** Creates a tracker for {@code file}, an absolute path that may contain wildcards. */
  LastWrite(Path file) {
    this.file = file;
    this.pattern = new FilePattern(file);
    this.rotated = rotated(String.valueOf(file.getFileName()));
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
   * @param usualMillis if the last write is at most this old, the search for newer files is skipped
   * @return empty if no such file has ever been seen
   */
  Optional<Silence> look(long usualMillis) throws IOException {
    boolean isPattern = FilePattern.isPattern(file) && !Files.exists(file);
    if (isPattern) {
      lookAtMatches(usualMillis);
    } else {
      lookAtLog();
    }
    return last.map(
        written -> {
          Path name = isPattern ? pattern.open(written.path()) : file.getFileName();
          boolean isThere = Files.exists(written.path());
          return new Silence(silentMillis(), isThere ? Optional.of(name) : Optional.empty());
        });
  }

  private void lookAtMatches(long usualMillis) throws IOException {
    if (last.isPresent()) {
      trace(last.get().path()).ifPresent(this::note);
    }
    if (last.isEmpty() || silentMillis() > usualMillis) {
      newest(pattern::visit, 0).ifPresent(this::note);
    }
  }

  private void lookAtLog() throws IOException {
    Optional<Trace> now = trace(file);
    if (now.filter(trace -> trace.bytes() > 0).isEmpty()) {
      // The log may have been rotated, with nothing written to the new file yet.
      Optional<Trace> before =
          newest(visitor -> FilePattern.list(file.getParent(), rotated, visitor), 1);
      if (before.isEmpty() && last.isPresent() && !last.get().path().equals(file)) {
        before = trace(last.get().path());
      }
      now = before.isPresent() ? before : now;
    }
    now.ifPresent(this::note);
  }

  private long silentMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - writtenNanos);
  }

  /** Records the most recently written file and the time of the write. */
  private void note(Trace now) {
    long nowNanos = System.nanoTime();
    long byClock = nowNanos - TimeUnit.MILLISECONDS.toNanos(Math.max(0, now.ageMillis()));
    if (last.isEmpty()) {
      writtenNanos = byClock;
    } else if (now.isUnchanged(last.get())) {
      // Nothing was written, although the file may have been renamed.
    } else if (now.isSameFile(last.get()) || now.path().equals(last.get().path())) {
      // Log rotation may leave an empty file, which is not a write by the service.
      boolean isEmptied = now.bytes() == 0 && last.get().bytes() > 0;
      writtenNanos = isEmptied ? writtenNanos : nowNanos;
    } else if (!isCopy(now, last.get())) {
      writtenNanos = Math.max(byClock - nowNanos, writtenNanos - nowNanos) + nowNanos;
    }
    last = Optional.of(now);
  }

  /**
   * Whether a rotated log is a copy made by logrotate, whose modification time is that of the
   * copying.
   */
  private boolean isCopy(Trace now, Trace before) {
    return before.path().equals(file) && now.bytes() == before.bytes();
  }

  private interface Search {
    void run(FilePattern.Visitor visitor) throws IOException;
  }

  /**
   * Returns the most recently written file of at least {@code bytesMin} bytes; empty if there is
   * none, or during the pause after a search.
   */
  private Optional<Trace> newest(Search search, long bytesMin) throws IOException {
    long begunNanos = System.nanoTime();
    if (begunNanos - searchedNanos < pauseNanos) {
      return Optional.empty();
    }
    Trace[] newest = new Trace[1];
    try {
      search.run(
          path -> {
            Optional<Trace> found =
                trace(path).filter(trace -> !trace.isFolder() && trace.bytes() >= bytesMin);
            if (found.isPresent() && (newest[0] == null || found.get().isNewer(newest[0]))) {
              newest[0] = found.get();
            }
          });
    } catch (AccessDeniedException e) {
      if (newest[0] == null) {
        throw e;
      }
    }
    searchedNanos = System.nanoTime();
    pauseNanos = (searchedNanos - begunNanos) * PAUSE_FACTOR;
    return Optional.ofNullable(newest[0]);
  }

  private static Optional<Trace> trace(Path path) throws IOException {
    try {
      BasicFileAttributes now = Files.readAttributes(path, BasicFileAttributes.class);
      return Optional.of(
          new Trace(path, now.fileKey(), now.lastModifiedTime(), now.size(), now.isDirectory()));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  /**
   * Returns the names that logrotate gives to earlier logs: {@code a.log.1}, {@code a.log-DATE} and
   * {@code a-DATE.log}. Of the form {@code a.N.log}, only {@code a.1.log} matches, because {@code
   * a.7.log} may be the log of another service.
   */
  private static Pattern rotated(String name) {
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
  private record Trace(Path path, Object key, FileTime changed, long bytes, boolean isFolder) {
    boolean isSameFile(Trace other) {
      return key != null && key.equals(other.key);
    }

    boolean isUnchanged(Trace other) {
      return (isSameFile(other) || path.equals(other.path))
          && changed.equals(other.changed)
          && bytes == other.bytes;
    }

    long ageMillis() {
      return System.currentTimeMillis() - changed.toMillis();
    }

    boolean isNewer(Trace other) {
      boolean isAhead = ageMillis() < -AHEAD_MILLIS_MAX;
      boolean isOtherAhead = other.ageMillis() < -AHEAD_MILLIS_MAX;
      return isAhead == isOtherAhead ? changed.compareTo(other.changed) > 0 : isOtherAhead;
    }
  }
}
