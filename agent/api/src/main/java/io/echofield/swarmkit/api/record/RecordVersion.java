package io.echofield.swarmkit.api.record;

import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.time.HybridTime;
import java.util.Comparator;
import java.util.Optional;

/** The version of a record, which decides which of two records about one subject wins. */
public interface RecordVersion {
  long NUMBER_MAX = 999_999_999;

  /**
   * Orders records newest first, identically on all nodes, even if two authors chose the same
   * number (S-2).
   */
  Comparator<RecordVersion> NEWEST_FIRST =
      Comparator.comparingLong(RecordVersion::number)
          .thenComparing(RecordVersion::time)
          .thenComparing(RecordVersion::key)
          .reversed();

  /**
   * Returns the version number: one more than that of the replaced record. Time alone is not used,
   * because clocks may be wrong.
   */
  long number();

  HybridTime time();

  /** Returns the key of the task that stores the record. */
  TaskKey key();

  /** Returns the version number for the next record. */
  static long nextNumber(Optional<? extends RecordVersion> newest) {
    return Math.min(NUMBER_MAX, newest.map(RecordVersion::number).orElse(0L) + 1);
  }
}
