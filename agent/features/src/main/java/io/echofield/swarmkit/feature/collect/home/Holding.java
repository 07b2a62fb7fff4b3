package io.echofield.swarmkit.feature.collect.home;

import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.delivery.SourceKind;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.TreePaths;
import io.echofield.swarmkit.feature.collect.files.base.ArrivalLog;
import io.echofield.swarmkit.feature.collect.messages.base.RowIndexFile;
import io.echofield.swarmkit.wire.collect.StoredRows;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The files of one source in the collected folder, by their own dates in UTC. It comes from the
 * disk itself, so it is also right after a restore, and for files of earlier releases. Days are
 * numbered from 1970. Does not change once it has been counted.
 */
final class Holding {
  /** This many days, up to today, are counted one by one. */
  static final int DAYS = 60;

  private static final int DATE_CHARACTERS = 10;

  private final long countedMillis;
  private final long[] filesByAge = new long[DAYS];
  private final long[] bytesByAge = new long[DAYS];
  private final long[] arrivedByAge = new long[DAYS];
  private final LongSummaryStatistics days = new LongSummaryStatistics();
  private long bytes;
  private long arrived;
  private StoredRows rows = StoredRows.getDefaultInstance();

  private Holding(long countedMillis) {
    this.countedMillis = countedMillis;
  }

  /** Reads the attributes of all files of a source. Its memory does not grow with their number. */
  static Holding count(
      FileTree collected, FileTree arrivalLogs, SourceKey key, SourceKind kind, long nowMillis)
      throws IOException {
    Holding holding = new Holding(nowMillis);
    // These come first, so that a file which arrives meanwhile does not seem to be moved away.
    if (kind == SourceKind.FILES) {
      ArrivalLog.forEachDate(collected, arrivalLogs, key, holding::addArrival);
    } else {
      holding.rows = RowIndexFile.read(collected, key);
    }
    holding.visit(collected, key.folder(), kind);
    return holding;
  }

  private void addArrival(long modifiedSeconds) {
    arrived++;
    add(arrivedByAge, dayOf(modifiedSeconds), 1);
  }

  private void visit(FileTree tree, String path, SourceKind kind) throws IOException {
    Optional<FileTree.Stat> stat =
        TreePaths.name(path).startsWith(".") ? Optional.empty() : tree.stat(path);
    if (stat.filter(FileTree.Stat::isFile).isPresent()) {
      long modified = dayOf(TimeUnit.NANOSECONDS.toSeconds(stat.get().modifiedNanos()));
      long day = kind == SourceKind.FILES ? modified : dayInName(path).orElse(modified);
      days.accept(day);
      bytes += stat.get().size();
      add(filesByAge, day, 1);
      add(bytesByAge, day, stat.get().size());
    } else if (stat.filter(FileTree.Stat::isFolder).isPresent()) {
      try {
        tree.list(path, child -> visit(tree, child, kind));
      } catch (NoSuchFileException e) {
        // The owner has just moved it away.
      }
    }
  }

  /** A file of messages is written when they arrive, which may be weeks after their day. */
  private static Optional<Long> dayInName(String path) {
    String name = TreePaths.name(path);
    try {
      return Optional.of(
          LocalDate.parse(name.substring(0, Math.min(name.length(), DATE_CHARACTERS)))
              .toEpochDay());
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }

  static long dayOf(long epochSeconds) {
    return Math.floorDiv(epochSeconds, TimeUnit.DAYS.toSeconds(1));
  }

  private void add(long[] byAge, long day, long amount) {
    if (isRecent(day)) {
      byAge[(int) (today() - day)] += amount;
    }
  }

  private long on(long[] byAge, long day) {
    return isRecent(day) ? byAge[(int) (today() - day)] : 0;
  }

  private boolean isRecent(long day) {
    return today() - DAYS < day && day <= today();
  }

  long countedMillis() {
    return countedMillis;
  }

  long today() {
    return dayOf(countedMillis / 1_000);
  }

  long files() {
    return days.getCount();
  }

  long bytes() {
    return bytes;
  }

  /** Returns the day of the oldest file; {@link Long#MAX_VALUE} without files. */
  long earliestDay() {
    return days.getMin();
  }

  long latestDay() {
    return days.getMax();
  }

  /** Returns the time of a sensor's last stored message, or 0. */
  long lastRowSeconds() {
    return rows.getLastTime();
  }

  long filesOn(long day) {
    return on(filesByAge, day);
  }

  long bytesOn(long day) {
    return on(bytesByAge, day);
  }

  /**
   * Returns how many files of a day the owner has moved away. The totals decide first, because a
   * disk may not keep the files' dates.
   */
  long movedOn(long day) {
    if (rows.getDaysList().contains(day)) {
      return filesOn(day) == 0 ? 1 : 0;
    }
    return arrived > files() ? Math.max(0, on(arrivedByAge, day) - filesOn(day)) : 0;
  }
}
