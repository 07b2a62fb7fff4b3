package io.echofield.swarmkit.api.record;

import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.time.HybridTime;
import java.util.Comparator;
import java.util.Optional;

/** What decides between two records about one subject. */
public interface RecordVersion {
  long NUMBER_MAX = 999_999_999;

  /** The same on all nodes, also if two authors chose one number (S-2). */
  Comparator<RecordVersion> NEWEST_FIRST =
      Comparator.comparingLong(RecordVersion::number)
          .thenComparing(RecordVersion::time)
          .thenComparing(RecordVersion::key)
          .reversed();

  /** Returns one more than the number of the record that it replaces; a clock may be wrong. */
  long number();

  HybridTime time();

  /** Returns the key of its task. */
  TaskKey key();

  /** Returns the number for the successor of the newest record. */
  static long after(Optional<? extends RecordVersion> newest) {
    return Math.min(NUMBER_MAX, newest.map(RecordVersion::number).orElse(0L) + 1);
  }
}
