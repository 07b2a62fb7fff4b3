package io.echofield.swarmkit.feature.collect.files.station;

import java.util.EnumMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** Running totals over the files of a source, in constant memory. Not thread-safe. */
final class FileTally {
  private final Map<TrackedFile.Stage, Long> countByStage = new EnumMap<>(TrackedFile.Stage.class);
  private final EarliestTime waitingSince = new EarliestTime();
  private final EarliestTime modified = new EarliestTime();
  private long agingBytes;
  private long missingFiles;
  private long renamedFiles;
  private long waitingFiles;
  private long waitingBytes;
  private long grownWaiting;

  void add(TrackedFile file) {
    countByStage.merge(file.queue(), 1L, Long::sum);
    agingBytes += agingBytes(file);
    missingFiles += file.is(TrackedFile.Mark.MISSING) ? 1 : 0;
    renamedFiles += file.isRenamedUndelivered() ? 1 : 0;
    if (isWaiting(file)) {
      waitingFiles++;
      grownWaiting += file.is(TrackedFile.Mark.GROWN) ? 1 : 0;
      waitingBytes += file.undeliveredBytes();
      waitingSince.add(file.waitingSinceMillis());
      modified.add(modifiedSeconds(file));
    }
  }

  void remove(TrackedFile file) {
    countByStage.merge(file.queue(), -1L, Long::sum);
    agingBytes -= agingBytes(file);
    missingFiles -= file.is(TrackedFile.Mark.MISSING) ? 1 : 0;
    renamedFiles -= file.isRenamedUndelivered() ? 1 : 0;
    if (isWaiting(file)) {
      waitingFiles--;
      grownWaiting -= file.is(TrackedFile.Mark.GROWN) ? 1 : 0;
      waitingBytes -= file.undeliveredBytes();
      waitingSince.remove(file.waitingSinceMillis());
      modified.remove(modifiedSeconds(file));
    }
  }

  /** A missing file that the receiver has cannot be sent again, and need not be. */
  private static boolean isWaiting(TrackedFile file) {
    return file.stage().hasUndeliveredData()
        && !(file.is(TrackedFile.Mark.MISSING) && file.homePiece() > 0);
  }

  private static long agingBytes(TrackedFile file) {
    return file.queue() == TrackedFile.Stage.AGING ? file.seen().size() : 0;
  }

  private static long modifiedSeconds(TrackedFile file) {
    return Math.max(0, TimeUnit.NANOSECONDS.toSeconds(file.seen().modifiedNanos()));
  }

  /** Returns the size of the confirmed files that await their deletion. */
  long agingBytes() {
    return agingBytes;
  }

  /** Returns a time before which no waiting file was modified, in seconds since 1970. */
  OptionalLong earliestModified() {
    return modified.get();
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

  /** Whether a waiting file has grown, so that some of its data is older than its date. */
  boolean hasGrownWaiting() {
    return grownWaiting > 0;
  }

  long waitingBytes() {
    return waitingBytes;
  }

  /**
   * Returns when the oldest undelivered data began to wait; {@code nowMillis} if all data is
   * delivered.
   */
  long oldestMillis(long nowMillis) {
    return waitingSince.get().orElse(nowMillis);
  }
}
