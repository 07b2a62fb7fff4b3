package io.echofield.swarmkit.core.ledger.tree;

import io.echofield.swarmkit.core.id.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A sorted set of fixed-size records that computes the count and sum of any range, for range
 * fingerprints.
 *
 * <p>A record is a key and a 32-byte element; sums are over the elements, modulo 2^256. Records are
 * ordered as unsigned bytes. A bound is a byte string of any length in the same order, so a bound
 * that is shorter than a record sorts before every record of which it is a prefix. A range goes
 * from a bound (inclusive; empty: the beginning) to a bound (exclusive; empty: the end); a range
 * whose end is not above its beginning has no records.
 *
 * <p>All records are in heap, in a B+ tree of byte arrays. In a large set each needs 4 bytes beside
 * its own, and up to 8 after half of the records were removed (FingerprintTreeHeapTest). Changes,
 * summaries and bounds take time in the logarithm of the count. Deterministic: the same records
 * give the same answers, whatever the order of their insertion. Not thread-safe.
 */
public final class FingerprintTree {
  private static final int KEY_BYTES_MAX = 64;

  // Set at construction.
  private final int recordBytes;

  // Mutable state, changed by add and remove.
  TreeNode root;

  /** Count and sum of a range. */
  public record Summary(long count, IdSum sum) {
    public static final Summary NONE = new Summary(0, IdSum.ZERO);
  }

  /**
   * Creates an empty set.
   *
   * @param keyBytes bytes of a record before its element, 0 to 64
   */
  public FingerprintTree(int keyBytes) {
    if (keyBytes < 0 || keyBytes > KEY_BYTES_MAX) {
      throw new IllegalArgumentException(
          "key size must be 0 to " + KEY_BYTES_MAX + " bytes but was " + keyBytes);
    }
    recordBytes = keyBytes + IdSum.BYTES;
    root = new TreeLeaf(recordBytes);
  }

  /**
   * Adds a record; false if it is there already.
   *
   * @throws IllegalArgumentException if the record has a wrong length
   */
  public boolean add(Bytes record) {
    if (!root.add(checkLength(record))) {
      return false;
    }
    if (root.isTooLarge()) {
      root = new TreeBranch(root, root.split());
    }
    return true;
  }

  /**
   * Removes a record; false if it is not there.
   *
   * @throws IllegalArgumentException if the record has a wrong length
   */
  public boolean remove(Bytes record) {
    if (!root.remove(checkLength(record))) {
      return false;
    }
    if (root instanceof TreeBranch branch) {
      root = branch.collapse();
    }
    return true;
  }

  public long count() {
    return root.count();
  }

  public IdSum sum() {
    return root.sum();
  }

  /** Count and sum of a range. */
  public Summary summary(Bytes from, Bytes to) {
    if (!to.isEmpty() && from.compareTo(to) >= 0) {
      return Summary.NONE;
    }
    Tally tally = new Tally();
    if (to.isEmpty()) {
      tally.plus(root);
    } else {
      root.tallyBelow(to.toArray(), tally);
    }
    if (!from.isEmpty()) {
      Tally before = new Tally();
      root.tallyBelow(from.toArray(), before);
      tally.minus(before);
    }
    return new Summary(tally.count(), tally.sum());
  }

  /** Returns the lowest records of a range, ascending, at most {@code max}. */
  public List<Bytes> records(Bytes from, Bytes to, int max) {
    long first = rank(from);
    List<Bytes> records = new ArrayList<>();
    root.collect(first, first + Math.min(max, count(from, to)), records);
    return records;
  }

  /**
   * Returns the shortest bound with exactly {@code index} records of the range before it.
   *
   * @throws IllegalArgumentException unless {@code 0 < index <} the count of the range
   */
  public Bytes boundAt(Bytes from, Bytes to, long index) {
    long count = count(from, to);
    if (index <= 0 || index >= count) {
      throw new IllegalArgumentException(
          "index must be inside a range of " + count + " records but was " + index);
    }
    return bound(rank(from) + index);
  }

  /**
   * Returns ascending bounds that split a range into at most {@code parts} parts, whose counts
   * differ by at most 1; none if there is nothing to split.
   *
   * @param parts at least 1
   */
  public List<Bytes> evenBounds(Bytes from, Bytes to, int parts) {
    if (parts < 1) {
      throw new IllegalArgumentException("parts must be at least 1 but was " + parts);
    }
    long first = rank(from);
    long count = count(from, to);
    long cuts = Math.min(parts, count);
    List<Bytes> bounds = new ArrayList<>();
    for (long i = 1; i < cuts; i++) {
      bounds.add(bound(first + count * i / cuts));
    }
    return bounds;
  }

  /**
   * Returns ascending bounds at 1/2, 3/4, 7/8 ... of a range, until at most {@code leaf} records
   * are after the last one: the newest part is split the finest.
   *
   * @param leaf at least 1
   */
  public List<Bytes> recentBounds(Bytes from, Bytes to, int leaf) {
    if (leaf < 1) {
      throw new IllegalArgumentException("leaf size must be at least 1 but was " + leaf);
    }
    long first = rank(from);
    long count = count(from, to);
    List<Bytes> bounds = new ArrayList<>();
    long before = 0;
    while (count - before > leaf) {
      before += (count - before) / 2;
      bounds.add(bound(first + before));
    }
    return bounds;
  }

  private long count(Bytes from, Bytes to) {
    return Math.max(0, (to.isEmpty() ? count() : rank(to)) - rank(from));
  }

  /** Returns how many records of the whole set sort before the bound. */
  private long rank(Bytes bound) {
    return bound.isEmpty() ? 0 : root.rank(bound.toArray());
  }

  /**
   * Returns the shortest bound that separates the record at this absolute position from its
   * predecessor.
   */
  private Bytes bound(long position) {
    byte[] lower = root.record(position - 1);
    byte[] upper = root.record(position);
    return Bytes.copyOf(upper, 0, Arrays.mismatch(lower, upper) + 1);
  }

  private byte[] checkLength(Bytes record) {
    if (record.size() != recordBytes) {
      throw new IllegalArgumentException(
          "record must have " + recordBytes + " bytes but had " + record.size());
    }
    return record.toArray();
  }
}
