package io.echofield.swarmkit.feature.collect.files.station;

import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Follows the earliest of a changing set of times, in constant memory. With many different times,
 * the result may be too early. Not thread-safe.
 */
final class EarliestTime {
  /** Above this number of distinct times, adjacent ones are merged into the earlier one. */
  private static final int TIMES_MAX = 1_024;

  private final NavigableMap<Long, Long> countByTime = new TreeMap<>();

  void add(long time) {
    countByTime.merge(time, 1L, Long::sum);
    if (countByTime.size() > TIMES_MAX) {
      mergeNeighbours();
    }
  }

  void remove(long time) {
    long kept = Objects.requireNonNullElseGet(countByTime.floorKey(time), countByTime::firstKey);
    countByTime.computeIfPresent(kept, (key, count) -> count == 1 ? null : count - 1);
  }

  /** Merges times that are close together relative to the total range. */
  private void mergeNeighbours() {
    long kept = countByTime.firstKey();
    long width = (countByTime.lastKey() - kept) / (TIMES_MAX / 2);
    for (long time : List.copyOf(countByTime.tailMap(kept, false).keySet())) {
      if (time - kept <= width) {
        countByTime.merge(kept, countByTime.remove(time), Long::sum);
      } else {
        kept = time;
      }
    }
  }

  OptionalLong get() {
    return countByTime.isEmpty() ? OptionalLong.empty() : OptionalLong.of(countByTime.firstKey());
  }
}
