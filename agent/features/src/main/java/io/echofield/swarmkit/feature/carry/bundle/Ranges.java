package io.echofield.swarmkit.feature.carry.bundle;

import io.echofield.swarmkit.core.ledger.SeqRanges;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** Converts and joins sets of arrival numbers. Has no side effects. */
public final class Ranges {
  private Ranges() {}

  public static SeqRanges union(Collection<SeqRanges> sets) {
    List<SeqRanges.Range> all = new ArrayList<>();
    sets.forEach(set -> all.addAll(set.ranges()));
    all.sort(Comparator.comparingLong(SeqRanges.Range::from));
    List<SeqRanges.Range> merged = new ArrayList<>();
    for (SeqRanges.Range range : all) {
      int last = merged.size() - 1;
      if (last >= 0 && range.from() <= merged.get(last).to() + 1) {
        long to = Math.max(merged.get(last).to(), range.to());
        merged.set(last, new SeqRanges.Range(merged.get(last).from(), to));
      } else {
        merged.add(range);
      }
    }
    return new SeqRanges(merged);
  }

  /** Returns the numbers from 1 to {@code last} that are not in a set. */
  static SeqRanges complement(SeqRanges set, long last) {
    return last < 1 ? SeqRanges.NONE : new SeqRanges(set.missing(1, last, Integer.MAX_VALUE));
  }

  /** Returns a set as a list of pairs. */
  public static List<Object> toDocument(SeqRanges set) {
    List<Object> pairs = new ArrayList<>();
    set.ranges().forEach(range -> pairs.add(List.of(range.from(), range.to())));
    return pairs;
  }

  /** Reads the result of {@link #toDocument}; returns an empty set if there is no such list. */
  public static SeqRanges ofDocument(Object document) {
    List<SeqRanges.Range> ranges = new ArrayList<>();
    if (document instanceof List<?> pairs) {
      for (Object each : pairs) {
        List<?> pair = (List<?>) each;
        ranges.add(
            new SeqRanges.Range(
                ((Number) pair.get(0)).longValue(), ((Number) pair.get(1)).longValue()));
      }
    }
    return new SeqRanges(ranges);
  }
}
