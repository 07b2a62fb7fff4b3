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
    int index = insertionPoint(record);
    if (equalsAt(index, record)) {
      return false;
    }
    int size = size();
    int offset = index * recordBytes;
    int end = size * recordBytes;
    boolean isFull = end == records.length;
    byte[] to = isFull ? new byte[(size + SPARE_RECORDS) * recordBytes] : records;
    if (isFull) {
      System.arraycopy(records, 0, to, 0, offset);
    }
    System.arraycopy(records, offset, to, offset + recordBytes, end - offset);
    System.arraycopy(record, 0, to, offset, recordBytes);
    records = to;
    plus(record, elementAt(0));
    return true;
  }

  @Override
  boolean remove(byte[] record) {
    int index = insertionPoint(record);
    if (!equalsAt(index, record)) {
      return false;
    }
    int offset = index * recordBytes;
    int end = size() * recordBytes;
    System.arraycopy(records, offset + recordBytes, records, offset, end - offset - recordBytes);
    minus(record, elementAt(0));
    if (records.length >= (size() + 2 * SPARE_RECORDS) * recordBytes) {
      records = Arrays.copyOf(records, (size() + SPARE_RECORDS) * recordBytes);
    }
    return true;
  }

  @Override
  void tallyBelow(byte[] bound, Tally below) {
    int index = insertionPoint(bound);
    if (index <= size() / 2) {
      for (int i = 0; i < index; i++) {
        below.plus(records, elementAt(i));
      }
    } else {
      below.plus(this);
      for (int i = index; i < size(); i++) {
        below.minus(records, elementAt(i));
      }
    }
  }

  @Override
  long rank(byte[] bound) {
    return insertionPoint(bound);
  }

  @Override
  byte[] record(long position) {
    int offset = (int) position * recordBytes;
    return Arrays.copyOfRange(records, offset, offset + recordBytes);
  }

  @Override
  void collect(long from, long to, List<Bytes> into) {
    for (int offset = (int) from * recordBytes; offset < to * recordBytes; offset += recordBytes) {
      into.add(Bytes.copyOf(records, offset, offset + recordBytes));
    }
  }

  @Override
  TreeLeaf firstLeaf() {
    return this;
  }

  @Override
  boolean isTooLarge() {
    return size() > RECORDS_MAX;
  }

  @Override
  boolean isTooSmall() {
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
  private int insertionPoint(byte[] bound) {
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

  private boolean equalsAt(int index, byte[] record) {
    return index < size() && compare(index, record) == 0;
  }

  private int compare(int index, byte[] bound) {
    int offset = index * recordBytes;
    return Arrays.compareUnsigned(records, offset, offset + recordBytes, bound, 0, bound.length);
  }

  /** Returns the offset of a record's element in the array. */
  private int elementAt(int index) {
    return (index + 1) * recordBytes - IdSum.BYTES;
  }
}
