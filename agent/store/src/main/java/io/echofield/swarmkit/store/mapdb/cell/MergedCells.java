package io.echofield.swarmkit.store.mapdb.cell;

import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.PriorityQueue;

/**
 * Merges several sorted sources. If they share a key, the cell of the newest source wins. Removed
 * cells are included; the reader skips them. Not thread-safe.
 */
public final class MergedCells implements Iterator<Cell> {
  private final PriorityQueue<Source> heads = new PriorityQueue<>();

  /** Merges the given sources, each of which must be sorted by key. */
  public MergedCells(List<Iterator<Cell>> newestFirst) {
    for (int age = 0; age < newestFirst.size(); age++) {
      advance(new Source(newestFirst.get(age), age));
    }
  }

  @Override
  public boolean hasNext() {
    return !heads.isEmpty();
  }

  @Override
  public Cell next() {
    Source first = heads.poll();
    if (first == null) {
      throw new NoSuchElementException();
    }
    Cell cell = first.head;
    advance(first);
    while (!heads.isEmpty() && Arrays.equals(heads.peek().head.key(), cell.key())) {
      advance(heads.poll());
    }
    return cell;
  }

  private void advance(Source source) {
    if (source.cells.hasNext()) {
      source.head = source.cells.next();
      heads.add(source);
    }
  }

  private static final class Source implements Comparable<Source> {
    private final Iterator<Cell> cells;
    private final int age;
    private Cell head;

    Source(Iterator<Cell> cells, int age) {
      this.cells = cells;
      this.age = age;
    }

    @Override
    public int compareTo(Source other) {
      int byKey = Arrays.compareUnsigned(head.key(), other.head.key());
      return byKey != 0 ? byKey : Integer.compare(age, other.age);
    }
  }
}
