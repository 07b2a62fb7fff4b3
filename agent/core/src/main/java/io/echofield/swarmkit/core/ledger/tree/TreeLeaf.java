package io.echofield.swarmkit.core.ledger.tree;

import io.echofield.swarmkit.core.id.Bytes;
import java.util.Arrays;
import java.util.List;

/**
 * A leaf of a {@link FingerprintTree}, with its records packed into one array. The array has at
 * most {@link #SPARE_RECORDS} unused slots after an insertion, and twice that after a deletion. Not
 * thread-safe.
 */
final class TreeLeaf extends TreeNode {
  /** Maximum number of records. A leaf with more is split. */
  static final int RECORDS_MAX = 128;

  /** Minimum number of records. A leaf with fewer is merged with its sibling. */
  static final int RECORDS_MIN = RECORDS_MAX / 4;

  /** Number of records by which an array grows, so that not every insertion copies it. */
  static final int SPARE_RECORDS = 4;

  private static final int JOINED_RECORDS_MAX = RECORDS_MAX * 3 / 4;

  private final int recordBytes;
  byte[] records;

  TreeLeaf(int recordBytes) {
    this(recordBytes, new byte[0]);
  }

  private TreeLeaf(int recordBytes, byte[] records) {
    this.recordBytes = recordBytes;
    this.records = records;
  }

  @Override
  boolean add(byte[] record) {
    int place = place(record);
    if (holds(place, record)) {
      return false;
    }
    int size = size();
    int at = place * recordBytes;
    int end = size * recordBytes;
    byte[] to = end == records.length ? new byte[(size + SPARE_RECORDS) * recordBytes] : records;
    if (to != records) {
      System.arraycopy(records, 0, to, 0, at);
    }
    System.arraycopy(records, at, to, at + recordBytes, end - at);
    System.arraycopy(record, 0, to, at, recordBytes);
    records = to;
    plus(record, elementAt(0));
    return true;
  }

  @Override
  boolean remove(byte[] record) {
    int place = place(record);
    if (!holds(place, record)) {
      return false;
    }
    int at = place * recordBytes;
    int end = size() * recordBytes;
    System.arraycopy(records, at + recordBytes, records, at, end - at - recordBytes);
    minus(record, elementAt(0));
    if (records.length >= (size() + 2 * SPARE_RECORDS) * recordBytes) {
      records = Arrays.copyOf(records, (size() + SPARE_RECORDS) * recordBytes);
    }
    return true;
  }

  @Override
  void tallyBelow(byte[] bound, Tally below) {
    int place = place(bound);
    if (place <= size() / 2) {
      for (int i = 0; i < place; i++) {
        below.plus(records, elementAt(i));
      }
    } else {
      below.plus(this);
      for (int i = place; i < size(); i++) {
        below.minus(records, elementAt(i));
      }
    }
  }

  @Override
  long rank(byte[] bound) {
    return place(bound);
  }

  @Override
  byte[] record(long position) {
    int at = (int) position * recordBytes;
    return Arrays.copyOfRange(records, at, at + recordBytes);
  }

  @Override
  void collect(long from, long to, List<Bytes> into) {
    for (int at = (int) from * recordBytes; at < to * recordBytes; at += recordBytes) {
      into.add(Bytes.copyOf(records, at, at + recordBytes));
    }
  }

  @Override
  TreeLeaf first() {
    return this;
  }

  @Override
  boolean tooLarge() {
    return size() > RECORDS_MAX;
  }

  @Override
  boolean tooSmall() {
    return size() < RECORDS_MIN;
  }

  @Override
  TreeNode split() {
    int half = size() / 2;
    TreeLeaf upper =
        new TreeLeaf(
            recordBytes, Arrays.copyOfRange(records, half * recordBytes, size() * recordBytes));
    for (int i = 0; i < upper.records.length / recordBytes; i++) {
      upper.plus(upper.records, upper.elementAt(i));
    }
    records = Arrays.copyOf(records, half * recordBytes);
    minus(upper);
    return upper;
  }

  @Override
  boolean absorb(TreeNode next) {
    TreeLeaf other = (TreeLeaf) next;
    int end = size() * recordBytes;
    int otherEnd = other.size() * recordBytes;
    records = Arrays.copyOf(records, end + otherEnd);
    System.arraycopy(other.records, 0, records, end, otherEnd);
    plus(other);
    return size() > JOINED_RECORDS_MAX;
  }

  private int size() {
    return (int) count();
  }

  /** Compares the lowest record with a bound by unsigned bytes; a prefix sorts first. */
  int compareFirst(byte[] bound) {
    return compare(0, bound);
  }

  /** Returns how many records sort before the bound. */
  private int place(byte[] bound) {
    int low = 0;
    int high = size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (compare(middle, bound) < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private boolean holds(int place, byte[] record) {
    return place < size() && compare(place, record) == 0;
  }

  private int compare(int place, byte[] bound) {
    int at = place * recordBytes;
    return Arrays.compareUnsigned(records, at, at + recordBytes, bound, 0, bound.length);
  }

  /** Returns the offset of a record's element in the array. */
  private int elementAt(int place) {
    return (place + 1) * recordBytes - IdSum.BYTES;
  }
}
