package io.echofield.swarmkit.feature.history;

import io.echofield.swarmkit.core.time.WallTime;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Determines when samples were taken. Samples taken before the clock was set are dated relative to
 * the first sample that the same process took with a valid clock.
 */
final class SampleTimes {
  /** The time of a sample whose process ended before its clock was set. */
  static final long UNKNOWN = Long.MIN_VALUE;

  private final SortedMap<Long, Long> clockOffsetByRun = new TreeMap<>();

  /** Records a sample's clock offset. Call for all samples before the first query. */
  void observe(Sample sample) {
    if (WallTime.isPlausible(sample.toMillis())) {
      clockOffsetByRun.putIfAbsent(sample.run(), sample.toMillis() - sample.monoMillis());
    }
  }

  long endMillis(Sample sample) {
    if (WallTime.isPlausible(sample.toMillis())) {
      return sample.toMillis();
    }
    Long start = clockOffsetByRun.get(sample.run());
    return start == null ? UNKNOWN : start + sample.monoMillis();
  }

  long startMillis(Sample sample) {
    if (WallTime.isPlausible(sample.fromMillis())) {
      return sample.fromMillis();
    }
    long to = endMillis(sample);
    return to == UNKNOWN || WallTime.isPlausible(sample.toMillis())
        ? to
        : to - (sample.toMillis() - sample.fromMillis());
  }
}
