package io.echofield.swarmkit.feature.history;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Merges fine-grained samples into buckets aligned to the clock, such as hours. */
final class Downsampler {
  private static final int UNWRITTEN_MAX = 1_000;

  private static final long DAY_MILLIS = TimeUnit.DAYS.toMillis(1);

  private final long bucketMillis;
  private final int relapsesPerDayMax;

  /** Completed buckets that are not on disk yet, oldest first. */
  private final Deque<Sample> completed = new ArrayDeque<>();

  private Optional<Sample> current = Optional.empty();
  private long relapseDay;
  private int relapses;

  /**
   * A summary has one unhealthy period for each reading, so a second one begins a new summary, up
   * to {@code relapsesPerDayMax} times a day.
   */
  Downsampler(long bucketMillis, int relapsesPerDayMax) {
    this.bucketMillis = bucketMillis;
    this.relapsesPerDayMax = relapsesPerDayMax;
  }

  /** Adds a sample. Returns the previous bucket if the sample starts a new one. */
  Optional<Sample> add(Sample next) {
    if (current.isEmpty()) {
      current = Optional.of(next);
      return Optional.empty();
    }
    Sample before = current.get();
    if (bucketOf(before) == bucketOf(next)
        && before.run() == next.run()
        && !countRelapse(before, next)) {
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

  /** Returns whether a reading is unhealthy again, and the day's limit lets that count. */
  private boolean countRelapse(Sample before, Sample next) {
    long day = Math.floorDiv(next.fromMillis(), DAY_MILLIS);
    relapses = day == relapseDay ? relapses : 0;
    relapseDay = day;
    boolean counts =
        relapses < relapsesPerDayMax
            && next.summaries().stream()
                .anyMatch(reading -> reading.isBad() && before.hasRecovered(reading.name()));
    relapses += counts ? 1 : 0;
    return counts;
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
