package io.echofield.swarmkit.store.mapdb.recovery;

import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Floor;
import io.echofield.swarmkit.core.ledger.HeadSig;
import io.echofield.swarmkit.core.ledger.LiveDigest;
import io.echofield.swarmkit.core.ledger.LiveSelection;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.Phase;
import io.echofield.swarmkit.core.ledger.RosterEntries;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.tree.IdSum;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.cell.Cell;
import io.echofield.swarmkit.store.mapdb.cell.CellKeys;
import io.echofield.swarmkit.store.mapdb.table.Tables;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Makes a ledger consistent after part of it was lost: recomputes log states and live lists from
 * the remaining entries, so that peers see what is missing and send it.
 *
 * <p>It resets the log epoch: an author that no longer knows what it wrote must start a new epoch,
 * or it would reuse sequence numbers that peers know already. It also resets the link cursors,
 * because delivered entries may have to be sent again.
 */
public final class LostParts {
  private static final int PAGE_ENTRIES = 256;

  private final Tables tables;
  private final Restored restored;
  private final Committer committer;
  private List<Write> writes = new ArrayList<>();

  /** Makes writes durable. */
  public interface Committer {
    void commit(List<Write> writes) throws StoreException;
  }

  private LostParts(Tables tables, Restored restored, Committer committer) {
    this.tables = tables;
    this.restored = restored;
    this.committer = committer;
  }

  /**
   * Makes the ledger consistent again. Safe to repeat after an interruption.
   *
   * @param restored the store's current state
   */
  public static void repair(Tables tables, Restored restored, Committer committer)
      throws StoreException {
    LostParts parts = new LostParts(tables, restored, committer);
    parts.resetEpochAndCursors();
    parts.rebuildLogStates();
    parts.rebuildLiveLists();
    parts.flush();
  }

  private void resetEpochAndCursors() throws StoreException {
    write(new Write.Counter(Write.Counter.Name.EPOCH, 0));
    write(new Write.Counter(Write.Counter.Name.OWN_SEQ, 0));
    // Makes the node search for due any-node tasks.
    write(new Write.Counter(Write.Counter.Name.ROSTER_VERSION, 0));
    for (LinkName link : restored.cursors().keySet()) {
      write(new Write.Cursor(link, 0));
    }
  }

  private void rebuildLogStates() throws StoreException {
    SortedMap<LogId, LogState> counted = new TreeMap<>();
    Floor floor = restored.floor().floor();
    floor.marks().keySet().forEach(log -> counted.put(log, floor.state(log)));
    List<StoredEntry> page = tables.arrivals(0, PAGE_ENTRIES);
    while (!page.isEmpty()) {
      for (StoredEntry stored : page) {
        LogId log = stored.entry().log();
        LogState before = counted.getOrDefault(log, LogState.empty(log));
        // Do not count salvaged entries that the floor has forgotten: the core removes them again.
        counted.put(log, floor.forgets(stored.entry()) ? before : before.plus(stored.entry()));
      }
      page = tables.arrivals(page.getLast().arrival(), PAGE_ENTRIES);
    }
    for (LogState log : restored.logs()) {
      LogState held = counted.get(log.log());
      Optional<HeadSig> proof = log.proof();
      if (held == null) {
        write(new Write.Log(LogState.empty(log.log())));
      } else if (proof.isPresent() && held.held().prefix() >= proof.get().seq()) {
        counted.put(log.log(), held.withProof(proof.get()));
      }
      if (held != null && log.signature().isPresent()) {
        counted.computeIfPresent(
            log.log(), (id, state) -> state.withSignature(log.signature().get()));
      }
    }
    for (LogState log : counted.values()) {
      write(new Write.Log(log));
    }
  }

  /** Selects the live entries of each task from its whole history. */
  private void rebuildLiveLists() throws StoreException {
    RosterEntries roster = RosterEntries.of(tables::history);
    long count = roster.digest().count();
    IdSum sum = roster.digest().sum();
    if (count > 0) {
      write(new Write.Live(TaskKey.ROSTER, roster.liveList()));
    }
    List<TaskKey> page = tasksWithHistory(Optional.of(TaskKey.ROSTER));
    while (!page.isEmpty()) {
      for (TaskKey task : page) {
        List<StoredEntry> live = LiveSelection.select(tables.history(task, 0, Integer.MAX_VALUE));
        List<EntryId> ids = new ArrayList<>();
        for (StoredEntry stored : live) {
          ids.add(stored.entry().id());
          sum = sum.plus(stored.entry().id());
          count++;
        }
        // Only changes are written, because the disk may be full.
        if (!Arrays.equals(
            tables.live(task), live.stream().mapToLong(StoredEntry::arrival).toArray())) {
          write(new Write.Live(task, ids));
        }
        if (mayBeDue(live)) {
          write(new Write.Due(task, true));
        }
      }
      page = tasksWithHistory(Optional.of(page.getLast()));
    }
    clearOrphanedLiveLists();
    write(new Write.Digest(new LiveDigest(count, sum)));
  }

  /**
   * Whether the node may have to act on a task; the list of due tasks may be lost too. This
   * includes targeted tasks that are not known to be done; the node itself skips those of other
   * nodes.
   */
  private static boolean mayBeDue(List<StoredEntry> live) {
    boolean targeted = false;
    boolean done = false;
    boolean reopened = false;
    for (StoredEntry stored : live) {
      Body body = stored.entry().body();
      targeted |= body instanceof Body.Create create && create.target().isPresent();
      done |= body instanceof Body.Life life && life.phase() == Phase.DONE;
      reopened |= body instanceof Body.Reopen;
    }
    return targeted && (!done || reopened);
  }

  private List<TaskKey> tasksWithHistory(Optional<TaskKey> after) {
    List<TaskKey> tasks = new ArrayList<>();
    byte[] table = CellKeys.tableStart(CellKeys.HISTORY);
    byte[] from = after.map(task -> CellKeys.history(task, CellKeys.ARRIVAL_MAX)).orElse(table);
    Iterator<Cell> keys = tables.cells().iteratorFrom(from, false, table);
    while (keys.hasNext()) {
      TaskKey task = CellKeys.task(keys.next().key());
      if (tasks.isEmpty() || !tasks.getLast().equals(task)) {
        if (tasks.size() == PAGE_ENTRIES) {
          break;
        }
        tasks.add(task);
      }
    }
    return tasks;
  }

  /** Clears the live lists of tasks without entries. */
  private void clearOrphanedLiveLists() throws StoreException {
    List<TaskKey> empty = new ArrayList<>();
    Iterator<Cell> lists = tables.cells().table(CellKeys.LIVE);
    while (lists.hasNext()) {
      TaskKey task = CellKeys.task(lists.next().key());
      if (tables.history(task, 0, 1).isEmpty()) {
        empty.add(task);
      }
    }
    for (TaskKey task : empty) {
      write(new Write.Live(task, List.of()));
    }
  }

  private void write(Write write) throws StoreException {
    writes.add(write);
    if (writes.size() >= PAGE_ENTRIES) {
      flush();
    }
  }

  private void flush() throws StoreException {
    if (!writes.isEmpty()) {
      committer.commit(writes);
      writes = new ArrayList<>();
    }
  }
}
