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
 * Finds out when a service last wrote to its log, also after the log was rotated, or to the newest
 * of several files. One thread at a time.
 *
 * <p>Uses the wall clock only for a file that it sees for the first time: later, a change of the
 * clock would make the file seem older or newer.
 */
final class LastWrite {
  /** After a search comes a pause that is longer by this factor: 100,000 files take a second. */
  private static final int PAUSE_FACTOR = 20;

  /** A file with a later date was written while the clock was wrong. */
  private static final long AHEAD_MILLIS_MAX = 60_000;

  private static final String DATE = "[-._]?[0-9]{4}[-._]?[0-9]{2}[-._]?[0-9]{2}[-._0-9T]*";
  private static final String COMPRESSED = "(\\.(gz|xz|bz2|zst|lz4|Z))?";

  // fixed
  private final Path file;
  private final FilePattern pattern;
  private final Pattern rotated;

  // since a file was seen
  private Optional<Trace> last = Optional.empty();
  private long writtenNanos;

  // since the last search
  private long searchedNanos;
  private long pauseNanos = Long.MIN_VALUE;

  /** {@code file}: absolute; its name may be a pattern. */
  LastWrite(Path file) {
    this.file = file;
    this.pattern = new FilePattern(file);
    this.rotated = rotated(String.valueOf(file.getFileName()));
  }

  /**
   * How long nothing was written.
   *
   * @param newest the file that was written last, as a reason names it; empty if it is gone
   */
  record Silence(long millis, Optional<Path> newest) {}

  /**
   * Looks at the files.
   *
   * @param usualMillis a shorter silence needs no search for newer files
   * @return empty if there is no such file, and never was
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
      // Perhaps it was rotated, and nothing was written to the new file yet.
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

  /** Notes the file that was written last, and when. */
  private void note(Trace now) {
    long nowNanos = System.nanoTime();
    long byClock = nowNanos - TimeUnit.MILLISECONDS.toNanos(Math.max(0, now.ageMillis()));
    if (last.isEmpty()) {
      writtenNanos = byClock;
    } else if (now.isUnchanged(last.get())) {
      // It may have another name.
    } else if (now.isSameFile(last.get()) || now.path().equals(last.get().path())) {
      // Who rotates a log may leave an empty file.
      boolean isEmptied = now.bytes() == 0 && last.get().bytes() > 0;
      writtenNanos = isEmptied ? writtenNanos : nowNanos;
    } else if (!isCopy(now, last.get())) {
      writtenNanos = Math.max(byClock - nowNanos, writtenNanos - nowNanos) + nowNanos;
    }
    last = Optional.of(now);
  }

  /** Whether a rotated log is a copy, which logrotate dates when it makes it. */
  private boolean isCopy(Trace now, Trace before) {
    return before.path().equals(file) && now.bytes() == before.bytes();
  }

  private interface Search {
    void run(FilePattern.Visitor visitor) throws IOException;
  }

  /**
   * Returns the file that was written last, of those that are not smaller than {@code bytesMin}.
   * Empty also during the pause after a search.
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
   * {@code a-DATE.log}. Of {@code a.N.log} only the last one: {@code a.7.log} may be the log of
   * another service.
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
   * What shows whether something was written to a file.
   *
   * @param key identifies the file under any name; null if the system does not tell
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
