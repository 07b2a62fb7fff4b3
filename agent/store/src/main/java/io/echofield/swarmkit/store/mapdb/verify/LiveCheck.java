package io.echofield.swarmkit.store.mapdb.verify;

import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.LiveDigest;
import io.echofield.swarmkit.core.ledger.LiveSelection;
import io.echofield.swarmkit.core.ledger.RosterEntries;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.tree.IdSum;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.store.Progress;
import io.echofield.swarmkit.store.mapdb.cell.Cell;
import io.echofield.swarmkit.store.mapdb.cell.CellKeys;
import io.echofield.swarmkit.store.mapdb.table.Tables;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;

/**
 * Checks that each task's live list matches the list recomputed from its history, and that the
 * digest matches these lists. Single-use.
 */
final class LiveCheck {
  private final StoreView view;
  private final StoreCheck.Faults faults;
  private final Progress progress;
  private long taskCount;
  private long checkedEntries;

  LiveCheck(StoreView view, StoreCheck.Faults faults, Progress progress) {
    this.view = view;
    this.faults = faults;
    this.progress = progress;
  }

  /** The number of tasks with live entries; the roster counts as one. */
  long taskCount() {
    return taskCount;
  }

  /**
   * Checks all live lists against the digest; {@code totalEntries} is the total number of entries.
   */
  void check(LiveDigest digest, long totalEntries) {
    LiveDigest counted =
        view.read(tables -> {
          long count = 0;
          IdSum sum = IdSum.ZERO;
          RosterEntries roster = RosterEntries.of(tables::history);
          if (!roster.hasLiveList() && tables.live(TaskKey.ROSTER).length == 0) {
            taskCount++;
            count = roster.digest().count();
            sum = roster.digest().sum();
            checkedEntries = count;
          }
          Iterator<Cell> lists = tables.cells().table(CellKeys.LIVE);
          while (lists.hasNext()) {
            Cell list = lists.next();
            taskCount++;
            for (EntryId id : check(tables, CellKeys.task(list.key()), Tables.live(list))) {
              sum = sum.plus(id);
              count++;
            }
            progress.report("checking tasks", Math.min(checkedEntries, totalEntries), totalEntries);
          }
          return new LiveDigest(count, sum);
        });
    if (!counted.equals(digest)) {
      faults.add(
          "the digest of live entries",
          Texts.format(
              "the digest covers %d entries, but the live lists contain %d",
              digest.count(), counted.count()));
    }
  }

  private List<EntryId> check(Tables tables, TaskKey task, long[] live) {
    List<StoredEntry> history = tables.history(task, 0, Integer.MAX_VALUE);
    checkedEntries += history.size();
    List<StoredEntry> selected = LiveSelection.select(history);
    long[] expected = selected.stream().mapToLong(StoredEntry::arrival).toArray();
    if (!Arrays.equals(expected, live)) {
      faults.add(
          "task " + task,
          Texts.format(
              "the task's history has %d live entries, but its live list has %d",
              expected.length, live.length));
    }
    return Arrays.stream(live).mapToObj(tables::entry).map(stored -> stored.entry().id()).toList();
  }
}
