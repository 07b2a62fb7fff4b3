package io.echofield.swarmkit.core.ledger;

import java.util.ArrayList;
import java.util.List;

/**
 * An immutable set of sequence numbers, as ascending closed ranges that neither overlap nor touch.
 *
 * <p>A log without gaps is one range; the size in memory grows only with the number of gaps.
 */
public record SeqRanges(List<Range> ranges) {
  public static final SeqRanges NONE = new SeqRanges(List.of());

  /** A range of sequence numbers, inclusive at both ends. */
  public record Range(long from, long to) {
    public Range {
      if (from < 1 || to < from) {
        throw new IllegalArgumentException(
            "a seq range must satisfy 1 <= from <= to but was " + from + ".." + to);
      }
    }
  }

  public SeqRanges {
    ranges = List.copyOf(ranges);
  }

  /** Returns the greatest number in the set, 0 if it is empty. */
  public long max() {
    return ranges.isEmpty() ? 0 : ranges.getLast().to();
  }

  /** Returns the greatest n such that 1..n are all in the set. */
  public long prefix() {
    return ranges.isEmpty() || ranges.getFirst().from() != 1 ? 0 : ranges.getFirst().to();
  }

  public boolean contains(long seq) {
    return search(seq) >= 0;
  }

  /** Returns how many numbers up to {@code to} are in the set. */
  public long countTo(long to) {
    long count = 0;
    for (Range range : ranges) {
      count += Math.max(0, Math.min(to, range.to()) - range.from() + 1);
    }
    return count;
  }

  /** Returns the set of 1 to {@code last}; empty if that is 0. */
  public static SeqRanges upTo(long last) {
    return last < 1 ? NONE : new SeqRanges(List.of(new Range(1, last)));
  }

  /** Returns the set of the given numbers, which must be in ascending order. */
  public static SeqRanges ofAscending(Iterable<Long> seqs) {
    List<Range> ranges = new ArrayList<>();
    for (long seq : seqs) {
      int last = ranges.size() - 1;
      if (last >= 0 && ranges.get(last).to() + 1 == seq) {
        ranges.set(last, new Range(ranges.get(last).from(), seq));
      } else {
        ranges.add(new Range(seq, seq));
      }
    }
    return new SeqRanges(ranges);
  }

  /**
   * Returns the end of the contiguous run after {@code seq}, at most {@code to}; {@code seq} itself
   * if the next number is missing.
   */
  public long contiguousEndAfter(long seq, long to) {
    return seq >= to
        ? seq
        : missing(seq + 1, to, 1).stream().mapToLong(gap -> gap.from() - 1).findFirst().orElse(to);
  }

  /** Returns the numbers that are greater than {@code seq}. */
  public SeqRanges above(long seq) {
    List<Range> above = new ArrayList<>();
    for (Range range : ranges) {
      if (range.to() > seq) {
        above.add(new Range(Math.max(range.from(), seq + 1), range.to()));
      }
    }
    return new SeqRanges(above);
  }

  /** Returns the union with a set whose numbers all exceed those in this set. */
  SeqRanges followedBy(SeqRanges greater) {
    List<Range> both = new ArrayList<>(ranges);
    for (Range range : greater.ranges) {
      boolean touches = !both.isEmpty() && both.getLast().to() + 1 == range.from();
      both.add(touches ? new Range(both.removeLast().from(), range.to()) : range);
    }
    return new SeqRanges(both);
  }

  public SeqRanges plus(long seq) {
    if (ranges.size() == 1 && seq == max() + 1) {
      // Fast path: appending to a log without gaps.
      return new SeqRanges(List.of(new Range(ranges.getFirst().from(), seq)));
    }
    int at = -search(seq) - 1;
    if (at < 0) {
      return this;
    }
    List<Range> grown = new ArrayList<>(ranges);
    long to = at < grown.size() && grown.get(at).from() == seq + 1 ? grown.remove(at).to() : seq;
    long from = at > 0 && grown.get(at - 1).to() == seq - 1 ? grown.remove(--at).from() : seq;
    grown.add(at, new Range(from, to));
    return new SeqRanges(grown);
  }

  /**
   * Returns the ranges of {@code from}..{@code to} that are not in the set, ascending, at most
   * {@code max} of them.
   *
   * @param from at least 1
   */
  public List<Range> missing(long from, long to, int max) {
    List<Range> missing = new ArrayList<>();
    long next = from;
    for (Range range : ranges) {
      if (missing.size() == max || next > to) {
        return missing;
      }
      if (range.from() > next) {
        missing.add(new Range(next, Math.min(to, range.from() - 1)));
      }
      next = Math.max(next, range.to() + 1);
    }
    if (next <= to && missing.size() < max) {
      missing.add(new Range(next, to));
    }
    return missing;
  }

  /** Returns the index of the range that contains the number, or {@code -1 - insertionPoint}. */
  private int search(long seq) {
    int low = 0;
    int high = ranges.size() - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      Range range = ranges.get(middle);
      if (seq < range.from()) {
        high = middle - 1;
      } else if (seq > range.to()) {
        low = middle + 1;
      } else {
        return middle;
      }
    }
    return -1 - low;
  }
}
