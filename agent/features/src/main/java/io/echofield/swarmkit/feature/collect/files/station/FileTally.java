package io.echofield.swarmkit.feature.collect.files.station;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** Running totals over the files of a source, in constant memory. Not thread-safe. */
final class FileTally {
  /**
   * Maximum number of distinct waiting times. Above this limit, adjacent times are merged, keeping
   * the earlier time.
   */
  private static final int TIMES_MAX = 1_024;

  private final Map<TrackedFile.Stage, Long> countByStage = new EnumMap<>(TrackedFile.Stage.class);
  private final NavigableMap<Long, Long> countByWaitingSince = new TreeMap<>();
  private long missingFiles;
  private long renamedFiles;
  private long waitingFiles;
  private long waitingBytes;

  void add(TrackedFile file) {
    countByStage.merge(file.queue(), 1L, Long::sum);
    missingFiles += file.is(TrackedFile.Mark.MISSING) ? 1 : 0;
    renamedFiles += file.isRenamedUndelivered() ? 1 : 0;
    if (isWaiting(file)) {
      waitingFiles++;
      waitingBytes += file.undeliveredBytes();
      countByWaitingSince.merge(file.waitingSinceMillis(), 1L, Long::sum);
      if (countByWaitingSince.size() > TIMES_MAX) {
        mergeNeighbours();
      }
    }
  }

  void remove(TrackedFile file) {
    countByStage.merge(file.queue(), -1L, Long::sum);
    missingFiles -= file.is(TrackedFile.Mark.MISSING) ? 1 : 0;
    renamedFiles -= file.isRenamedUndelivered() ? 1 : 0;
    if (isWaiting(file)) {
      waitingFiles--;
      waitingBytes -= file.undeliveredBytes();
      long time =
          Objects.requireNonNullElseGet(
              countByWaitingSince.floorKey(file.waitingSinceMillis()),
              countByWaitingSince::firstKey);
      countByWaitingSince.computeIfPresent(time, (key, count) -> count == 1 ? null : count - 1);
    }
  }

  /** A missing file that the receiver has cannot be sent again, and need not be. */
  private static boolean isWaiting(TrackedFile file) {
    return file.stage().hasUndeliveredData()
        && !(file.is(TrackedFile.Mark.MISSING) && file.homePiece() > 0);
  }

  /** Merges waiting times that are close together relative to the total range. */
  private void mergeNeighbours() {
    long kept = countByWaitingSince.firstKey();
    long width = (countByWaitingSince.lastKey() - kept) / (TIMES_MAX / 2);
    for (long time : List.copyOf(countByWaitingSince.tailMap(kept, false).keySet())) {
      if (time - kept <= width) {
        countByWaitingSince.merge(kept, countByWaitingSince.remove(time), Long::sum);
      } else {
        kept = time;
      }
    }
  }

  long count(TrackedFile.Stage stage) {
    return countByStage.getOrDefault(stage, 0L);
  }

  long missingFiles() {
    return missingFiles;
  }

  /** Returns how many files were renamed before their present content was delivered. */
  long renamedFiles() {
    return renamedFiles;
  }

  long waitingFiles() {
    return waitingFiles;
  }

  long waitingBytes() {
    return waitingBytes;
  }

  /**
   * Returns when the oldest undelivered data began to wait; {@code nowMillis} if all data is
   * delivered.
   */
  long oldestMillis(long nowMillis) {
    return countByWaitingSince.isEmpty() ? nowMillis : countByWaitingSince.firstKey();
  }
}
