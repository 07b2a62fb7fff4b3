package io.echofield.swarmkit.feature.history;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Merges fine-grained samples into buckets aligned to the clock, such as hours. */
final class Downsampler {
  private static final int UNWRITTEN_MAX = 1_000;

  private final long bucketMillis;

  /** Completed buckets that are not on disk yet, oldest first. */
  private final Deque<Sample> completed = new ArrayDeque<>();

  private Optional<Sample> current = Optional.empty();

  Downsampler(long bucketMillis) {
    this.bucketMillis = bucketMillis;
  }

  /** Adds a sample. Returns the previous bucket if the sample starts a new one. */
  Optional<Sample> add(Sample next) {
    if (current.isEmpty()) {
      current = Optional.of(next);
      return Optional.empty();
    }
    Sample before = current.get();
    if (bucketOf(before) == bucketOf(next) && before.run() == next.run()) {
      current = Optional.of(before.merge(next));
      return Optional.empty();
    }
    current = Optional.of(next);
    completed.add(before);
    if (completed.size() > UNWRITTEN_MAX) {
      completed.remove();
    }
    return Optional.of(before);
  }

  private long bucketOf(Sample sample) {
    return Math.floorDiv(sample.fromMillis(), bucketMillis);
  }

  Optional<Sample> current() {
    return current;
  }

  List<Sample> completed() {
    return List.copyOf(completed);
  }

  void markWritten(int count) {
    for (int i = 0; i < count; i++) {
      completed.remove();
    }
  }
}
