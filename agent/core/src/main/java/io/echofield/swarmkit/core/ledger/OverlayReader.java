package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/**
 * A reader that includes uncommitted writes.
 *
 * <p>Holds one batch: the driver commits and calls {@link #onCommitted} before it exceeds the
 * store's batch limit. Not thread-safe.
 */
final class OverlayReader implements LedgerReader {
  private static final Comparator<StoredEntry> BY_ID = Comparator.comparing(e -> e.entry().id());
  private static final Comparator<StoredEntry> BY_SEQ =
      Comparator.<StoredEntry>comparingLong(e -> e.entry().seq()).thenComparing(BY_ID);

  // Set at construction.
  private final LedgerReader base;
  // Changes since the last commit.
  private final List<StoredEntry> addedEntries = new ArrayList<>();
  private final Set<EntryId> addedIds = new LinkedHashSet<>();
  private final Map<TaskKey, List<StoredEntry>> liveByTask = new LinkedHashMap<>();

  private final Set<EntryId> removedIds = new LinkedHashSet<>();

  OverlayReader(LedgerReader base) {
    this.base = base;
  }

  /** Adds an entry; arrival numbers must increase. */
  void add(StoredEntry stored) {
    addedEntries.add(stored);
    addedIds.add(stored.entry().id());
  }

  void remove(StoredEntry stored) {
    removedIds.add(stored.entry().id());
    if (addedIds.remove(stored.entry().id())) {
      addedEntries.removeIf(fresh -> fresh.arrival() == stored.arrival());
    }
  }

  void putLive(TaskKey key, List<StoredEntry> entries) {
    liveByTask.put(key, entries);
  }

  /** Clears the batch after the store has committed it. */
  void onCommitted() {
    addedEntries.clear();
    addedIds.clear();
    liveByTask.clear();
    removedIds.clear();
  }

  @Override
  public boolean contains(EntryId id) {
    return addedIds.contains(id) || (!removedIds.contains(id) && base.contains(id));
  }

  @Override
  public List<StoredEntry> byPrefix(Bytes idPrefix, int max) {
    return mergeWithAdded(
        readCommitted(more -> base.byPrefix(idPrefix, more), max),
        e -> e.entry().id().bytes().startsWith(idPrefix),
        BY_ID,
        max);
  }

  @Override
  public List<StoredEntry> log(LogId log, long fromSeq, long toSeq, int max) {
    Predicate<StoredEntry> inside =
        e -> e.entry().log().equals(log) && e.entry().seq() >= fromSeq && e.entry().seq() <= toSeq;
    return mergeWithAdded(
        readCommitted(more -> base.log(log, fromSeq, toSeq, more), max), inside, BY_SEQ, max);
  }

  @Override
  public List<StoredEntry> live(TaskKey key) {
    List<StoredEntry> fresh = liveByTask.get(key);
    return fresh != null ? fresh : base.live(key);
  }

  @Override
  public List<StoredEntry> live(TaskKey key, Map<Long, StoredEntry> loadedByArrival) {
    List<StoredEntry> fresh = liveByTask.get(key);
    return fresh != null ? fresh : base.live(key, loadedByArrival);
  }

  @Override
  public List<StoredEntry> history(TaskKey key, long afterArrival, int max) {
    List<StoredEntry> found =
        new ArrayList<>(readCommitted(more -> base.history(key, afterArrival, more), max));
    for (StoredEntry stored : addedEntries) {
      if (found.size() < max
          && stored.arrival() > afterArrival
          && stored.entry().key().filter(key::equals).isPresent()) {
        found.add(stored);
      }
    }
    return found;
  }

  @Override
  public List<TaskKey> tasks(Optional<TaskKey> after, int max) {
    return mergedKeys(
        base.tasks(after, limitPlusRemoved(max)),
        key -> after.isEmpty() || key.compareTo(after.get()) > 0,
        max);
  }

  @Override
  public List<TaskKey> tasksByHexPrefix(String hexDigits, int max) {
    return mergedKeys(
        base.tasksByHexPrefix(hexDigits, limitPlusRemoved(max)),
        key -> key.bytes().hex().startsWith(hexDigits),
        max);
  }

  @Override
  public List<StoredEntry> arrivals(long afterArrival, int max) {
    List<StoredEntry> found =
        new ArrayList<>(readCommitted(more -> base.arrivals(afterArrival, more), max));
    for (StoredEntry stored : addedEntries) {
      if (found.size() < max && stored.arrival() > afterArrival) {
        found.add(stored);
      }
    }
    return found;
  }

  private List<StoredEntry> mergeWithAdded(
      List<StoredEntry> stored,
      Predicate<StoredEntry> filter,
      Comparator<StoredEntry> order,
      int max) {
    if (addedEntries.isEmpty()) {
      return stored;
    }
    List<StoredEntry> all = new ArrayList<>(stored);
    for (StoredEntry fresh : addedEntries) {
      if (filter.test(fresh)) {
        all.add(fresh);
      }
    }
    all.sort(order);
    return all.subList(0, Math.min(max, all.size()));
  }

  /** Queries the store and filters out entries whose removal is not yet committed. */
  private List<StoredEntry> readCommitted(IntFunction<List<StoredEntry>> lookUp, int max) {
    List<StoredEntry> found = lookUp.apply(max);
    if (removedIds.isEmpty()
        || found.stream().noneMatch(e -> removedIds.contains(e.entry().id()))) {
      return found;
    }
    return (found.size() < max ? found : lookUp.apply(limitPlusRemoved(max)))
        .stream().filter(e -> !removedIds.contains(e.entry().id())).limit(max).toList();
  }

  private int limitPlusRemoved(int max) {
    return (int) Math.min(Integer.MAX_VALUE, (long) max + removedIds.size());
  }

  private List<TaskKey> mergedKeys(List<TaskKey> stored, Predicate<TaskKey> filter, int max) {
    SortedSet<TaskKey> keys = new TreeSet<>(stored);
    for (TaskKey key : liveByTask.keySet()) {
      if (!key.equals(TaskKey.ROSTER) && filter.test(key)) {
        keys.add(key);
      }
    }
    List<TaskKey> list = new ArrayList<>(keys);
    list.removeIf(key -> liveByTask.containsKey(key) && liveByTask.get(key).isEmpty());
    return list.subList(0, Math.min(max, list.size()));
  }
}
