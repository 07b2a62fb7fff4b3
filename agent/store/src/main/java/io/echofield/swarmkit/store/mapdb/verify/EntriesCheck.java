package io.echofield.swarmkit.store.mapdb.verify;

import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.store.Progress;
import io.echofield.swarmkit.store.mapdb.cell.Cell;
import io.echofield.swarmkit.store.mapdb.cell.CellKeys;
import io.echofield.swarmkit.store.mapdb.run.LayeredCells;
import io.echofield.swarmkit.store.mapdb.table.Tables;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Checks that every entry can be read and that each index finds it. Single-use. */
final class EntriesCheck {
  private static final int PAGE_ENTRIES = 512;

  private final StoreView view;
  private final StoreCheck.Faults faults;
  private final Progress progress;
  private long count;

  EntriesCheck(StoreView view, StoreCheck.Faults faults, Progress progress) {
    this.view = view;
    this.faults = faults;
    this.progress = progress;
  }

  /** The number of entries. */
  long count() {
    return count;
  }

  void check(long lastArrival) {
    long taskEntryCount = checkEntries(lastArrival);
    checkSize(CellKeys.ID, "IDs", count);
    checkSize(CellKeys.LOG, "logs", count);
    checkSize(CellKeys.HISTORY, "histories", taskEntryCount);
  }

  private long checkEntries(long lastArrival) {
    long taskEntryCount = 0;
    long after = 0;
    List<StoredEntry> page = page(after);
    while (!page.isEmpty()) {
      for (StoredEntry stored : page) {
        count++;
        taskEntryCount += stored.entry().key().isPresent() ? 1 : 0;
        checkIndexed(stored);
      }
      after = page.getLast().arrival();
      progress.report("checking entries", after, lastArrival);
      page = page(after);
    }
    return taskEntryCount;
  }

  private List<StoredEntry> page(long after) {
    return view.read(tables -> tables.arrivals(after, PAGE_ENTRIES));
  }

  private void checkIndexed(StoredEntry stored) {
    Entry entry = stored.entry();
    long arrival = stored.arrival();
    view.read(tables -> {
      LayeredCells cells = tables.cells();
      if (tables.arrivalOf(entry.id()) != arrival) {
        faults.add("entry " + entry.id(), "missing from the index of IDs");
      }
      if (cells.get(CellKeys.log(entry.log(), entry.seq(), entry.id(), arrival)) == null) {
        faults.add("entry " + entry.id(), "missing from the index of logs");
      }
      Optional<TaskKey> task = entry.key();
      if (task.isPresent() && cells.get(CellKeys.history(task.get(), arrival)) == null) {
        faults.add("entry " + entry.id(), "missing from the history of its task");
      }
      return true;
    });
  }

  /**
   * Checks an index's size. Missing entries have already been reported, so a matching size rules
   * out extra ones.
   */
  private void checkSize(byte table, String name, long expected) {
    long indexed =
        view.read(tables -> {
          long found = 0;
          Iterator<Cell> cells = tables.cells().table(table);
          while (cells.hasNext()) {
            Cell cell = cells.next();
            found += table == CellKeys.ID ? Tables.arrivals(cell).length : 1;
          }
          return found;
        });
    if (indexed != expected) {
      faults.add(
          "the index of " + name, Texts.format("found %d entries, expected %d", indexed, expected));
    }
  }
}
