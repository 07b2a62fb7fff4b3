package io.echofield.swarmkit.store.mapdb.cell;

import com.google.common.collect.Iterators;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The cells written since the newest run, in heap and sorted by key; the journal has them too. Not
 * thread-safe.
 */
public final class Memtable {
  /** Heap overhead per cell: the map entry, the key object and two array headers. */
  private static final int CELL_OVERHEAD_BYTES = 96;

  private final NavigableMap<Key, byte[]> cells = new TreeMap<>();
  private long heapBytes;

  /** A key that caches its first bytes as a number, to speed up comparisons. */
  private static final class Key implements Comparable<Key> {
    private final byte[] bytes;

    /** The first eight bytes, padded with zeros. */
    private final long prefix;

    Key(byte[] bytes) {
      this.bytes = bytes;
      long number = 0;
      for (int i = 0; i < Long.BYTES; i++) {
        number = (number << Byte.SIZE) | (i < bytes.length ? bytes[i] & 0xff : 0);
      }
      this.prefix = number;
    }

    @Override
    public int compareTo(Key other) {
      int byHead = Long.compareUnsigned(prefix, other.prefix);
      return byHead != 0 ? byHead : Arrays.compareUnsigned(bytes, other.bytes);
    }
  }

  /** Stores a value; an empty one marks the key as removed. */
  public void put(byte[] key, byte[] value) {
    byte[] old = cells.put(new Key(key), value);
    heapBytes += value.length + (old == null ? CELL_OVERHEAD_BYTES + key.length : -old.length);
  }

  /** Returns about how much heap the cells take. */
  public long heapBytes() {
    return heapBytes;
  }

  /**
   * Returns the value, {@link Cell#TOMBSTONE} if the key was removed, null if it is unknown here.
   */
  public byte[] get(byte[] key) {
    return cells.get(new Key(key));
  }

  public int size() {
    return cells.size();
  }

  /** Iterates in key order, starting at the given key. */
  public Iterator<Cell> iteratorFrom(byte[] key, boolean inclusive) {
    Iterator<Map.Entry<Key, byte[]>> entries =
        cells.tailMap(new Key(key), inclusive).entrySet().iterator();
    return Iterators.transform(entries, entry -> new Cell(entry.getKey().bytes, entry.getValue()));
  }
}
