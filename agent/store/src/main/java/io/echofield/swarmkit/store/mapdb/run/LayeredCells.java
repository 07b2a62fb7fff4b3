package io.echofield.swarmkit.store.mapdb.run;

import com.google.common.collect.AbstractIterator;
import io.echofield.swarmkit.store.mapdb.cell.Bloom;
import io.echofield.swarmkit.store.mapdb.cell.Cell;
import io.echofield.swarmkit.store.mapdb.cell.CellKeys;
import io.echofield.swarmkit.store.mapdb.cell.Memtable;
import io.echofield.swarmkit.store.mapdb.cell.MergedCells;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * Shows the memtable, the memtable being flushed and the runs as one sorted map, in which the
 * newest cell of a key wins. Not thread-safe; a change invalidates iterators.
 */
public final class LayeredCells {
  private Memtable memtable;

  /** The memtable that is being written as a run; it must not change. */
  private Optional<Memtable> flushingMemtable = Optional.empty();

  /** The sorted runs, oldest first. Their batch ranges are disjoint. */
  private volatile List<Run> runs;

  public LayeredCells(Memtable memtable, List<Run> runs) {
    this.memtable = memtable;
    this.runs = List.copyOf(runs);
  }

  public Memtable memtable() {
    return memtable;
  }

  /** Returns the approximate heap size of the unflushed cells. */
  public long bufferBytes() {
    return memtable.heapBytes() + flushingMemtable.map(Memtable::heapBytes).orElse(0L);
  }

  public List<Run> runs() {
    return runs;
  }

  public void replaceRuns(List<Run> newer) {
    runs = List.copyOf(newer);
  }

  /** Directs changes to a new memtable; returns the old one, to be written as a run. */
  public Memtable beginFlush() {
    if (flushingMemtable.isPresent()) {
      throw new IllegalStateException("another memtable is being flushed");
    }
    Memtable full = memtable;
    flushingMemtable = Optional.of(full);
    memtable = new Memtable();
    return full;
  }

  /** Called when the run has been installed. */
  public void endFlush() {
    flushingMemtable = Optional.empty();
  }

  /** Called when writing the run failed: merges its cells back into the memtable. */
  public void undoFlush() {
    Memtable older = flushingMemtable.orElseThrow();
    memtable
        .iteratorFrom(new byte[0], true)
        .forEachRemaining(cell -> older.put(cell.key(), cell.value()));
    memtable = older;
    flushingMemtable = Optional.empty();
  }

  /** Returns the value, null if there is none. */
  public byte[] get(byte[] key) {
    byte[] found = memtable.get(key);
    if (found == null && flushingMemtable.isPresent()) {
      found = flushingMemtable.get().get(key);
    }
    if (found == null && !runs.isEmpty()) {
      long hash = Bloom.hash(key);
      for (int i = runs.size() - 1; found == null && i >= 0; i--) {
        found = runs.get(i).get(key, hash);
      }
    }
    return found == null || found.length == 0 ? null : found;
  }

  public void put(byte[] key, byte[] value) {
    if (value.length == 0) {
      throw new IllegalArgumentException("value must not be empty");
    }
    memtable.put(key, value);
  }

  public void remove(byte[] key) {
    memtable.put(key, Cell.TOMBSTONE);
  }

  /** Iterates from a key over all keys with a prefix; skips removed cells. */
  public Iterator<Cell> iteratorFrom(byte[] key, boolean inclusive, byte[] prefix) {
    List<Iterator<Cell>> newestFirst = new ArrayList<>(runs.size() + 2);
    newestFirst.add(memtable.iteratorFrom(key, inclusive));
    flushingMemtable.ifPresent(full -> newestFirst.add(full.iteratorFrom(key, inclusive)));
    for (int i = runs.size() - 1; i >= 0; i--) {
      newestFirst.add(runs.get(i).iteratorFrom(key, inclusive));
    }
    Iterator<Cell> merged = new MergedCells(newestFirst);
    return new AbstractIterator<>() {
      @Override
      protected Cell computeNext() {
        while (merged.hasNext()) {
          Cell cell = merged.next();
          if (!CellKeys.startsWith(cell.key(), prefix)) {
            return endOfData();
          }
          if (!cell.isTombstone()) {
            return cell;
          }
        }
        return endOfData();
      }
    };
  }

  /** Iterates over a whole table. */
  public Iterator<Cell> table(byte table) {
    byte[] first = CellKeys.tableStart(table);
    return iteratorFrom(first, true, first);
  }

  /** The greatest arrival number of an entry, 0 if there is none. */
  public long lastArrival() {
    long last = 0;
    for (Run run : runs) {
      last = Math.max(last, run.lastArrival());
    }
    Iterator<Cell> fresh =
        iteratorFrom(CellKeys.entry(last), false, CellKeys.tableStart(CellKeys.ENTRY));
    while (fresh.hasNext()) {
      last = CellKeys.arrival(fresh.next().key());
    }
    return last;
  }
}
