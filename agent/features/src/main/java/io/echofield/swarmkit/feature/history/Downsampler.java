package io.echofield.swarmkit.feature.history;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Merges fine-grained samples into buckets aligned to the clock, such as hours. */
final class Downsampler {
  private static final int WAITING_MAX = 1_000;

  private final long millis;

  /** Completed buckets that are not on disk yet, oldest first. */
  private final Deque<Sample> whole = new ArrayDeque<>();

  private Optional<Sample> begun = Optional.empty();

  Downsampler(long millis) {
    this.millis = millis;
  }

  /** Adds a sample. Returns the previous bucket if the sample starts a new one. */
  Optional<Sample> add(Sample next) {
    if (begun.isEmpty()) {
      begun = Optional.of(next);
      return Optional.empty();
    }
    Sample before = begun.get();
    if (place(before) == place(next) && before.run() == next.run()) {
      begun = Optional.of(before.and(next));
      return Optional.empty();
    }
    begun = Optional.of(next);
    whole.add(before);
    if (whole.size() > WAITING_MAX) {
      whole.remove();
    }
    return Optional.of(before);
  }

  private long place(Sample sample) {
    return Math.floorDiv(sample.fromMillis(), millis);
  }

  Optional<Sample> begun() {
    return begun;
  }

  List<Sample> whole() {
    return List.copyOf(whole);
  }

  void written(int count) {
    for (int i = 0; i < count; i++) {
      whole.remove();
    }
  }
}
