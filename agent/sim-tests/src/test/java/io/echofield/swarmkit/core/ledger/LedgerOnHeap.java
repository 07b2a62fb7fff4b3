package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.lab.swarm.MemoryStore;
import io.echofield.swarmkit.testkit.TaskHistories;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** A ledger on a store in heap that commits from time to time, as a driver would. */
final class LedgerOnHeap {
  final RosterState roster;
  final Ledger ledger;

  private final TaskHistories histories;
  private final MemoryStore store;
  private final List<Write> writes = new ArrayList<>();

  LedgerOnHeap(TaskHistories histories, List<Entry> entries) {
    this(histories, new MemoryStore());
    merge(entries);
  }

  private LedgerOnHeap(TaskHistories histories, MemoryStore store) {
    Restored restored = store.open();
    this.histories = histories;
    this.store = store;
    this.roster = histories.swarm.roster(histories.member);
    this.ledger =
        new Ledger(
            histories.swarm.hash(),
            roster,
            store.reader(),
            restored.logs(),
            restored.live(),
            restored.arrivals(),
            Floor.NONE);
  }

  void merge(List<Entry> entries) {
    entries.forEach(this::merge);
  }

  Optional<Ledger.MergeResult> merge(Entry entry) {
    Optional<Ledger.MergeResult> merged = ledger.merge(entry);
    if (merged.isPresent()) {
      writes.add(new Write.Append(merged.get().stored()));
      merged
          .get()
          .task()
          .ifPresent(key -> writes.add(new Write.Live(key, merged.get().liveEntries())));
      writes.add(new Write.Log(merged.get().log()));
      writes.add(new Write.Digest(ledger.live()));
    }
    if (histories.random().nextInt(4) == 0) {
      commit();
    }
    return merged;
  }

  void commit() {
    store.commit(writes);
    writes.clear();
    ledger.onCommitted();
  }

  /** Opens the same store again; this ledger must not be used afterwards. */
  LedgerOnHeap reopened() {
    store.close();
    return new LedgerOnHeap(histories, store);
  }

  List<Entry> entries() {
    List<Entry> entries = new ArrayList<>();
    ledger.reader().arrivals(0, Integer.MAX_VALUE).forEach(stored -> entries.add(stored.entry()));
    return entries;
  }

  /** Returns the keys of all tasks and of the roster. */
  List<TaskKey> keys() {
    TreeSet<TaskKey> keys =
        new TreeSet<>(ledger.reader().tasks(Optional.empty(), Integer.MAX_VALUE));
    keys.add(TaskId.ROSTER.key());
    return new ArrayList<>(keys);
  }

  /** Returns the live entries of a task or of the roster, in the order of IDs. */
  List<StoredEntry> live(TaskKey key) {
    return key.equals(TaskKey.ROSTER)
        ? RosterEntries.arrivedAfter(0, ledger.reader())
            .sorted(Comparator.comparing(stored -> stored.entry().id()))
            .toList()
        : ledger.reader().live(key);
  }

  SortedMap<TaskKey, Optional<TaskView>> views() {
    TreeMap<TaskKey, Optional<TaskView>> views = new TreeMap<>();
    keys().forEach(key -> views.put(key, ledger.task(key)));
    return views;
  }

  /** Returns the state of each log, without proofs. */
  List<LogState> heads() {
    return new ArrayList<>(ledger.logs().values());
  }
}
