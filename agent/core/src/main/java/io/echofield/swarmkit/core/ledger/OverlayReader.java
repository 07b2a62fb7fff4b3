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
 * <p>Holds one batch: the driver commits and calls {@link #settled} before it exceeds the store's
 * batch limit. Not thread-safe.
 */
final class OverlayReader implements LedgerReader {
  private static final Comparator<StoredEntry> BY_ID = Comparator.comparing(e -> e.entry().id());
  private static final Comparator<StoredEntry> BY_SEQ =
      Comparator.<StoredEntry>comparingLong(e -> e.entry().seq()).thenComparing(BY_ID);

  // Set at construction.
  private final LedgerReader base;
  // Changes since the last commit.
  private final List<StoredEntry> byArrival = new ArrayList<>();
  private final Set<EntryId> ids = new LinkedHashSet<>();
  private final Map<TaskKey, List<StoredEntry>> live = new LinkedHashMap<>();

  private final Set<EntryId> removed = new LinkedHashSet<>();

  OverlayReader(LedgerReader base) {
    this.base = base;
  }

  /** Adds an entry; arrival numbers must increase. */
  void add(StoredEntry stored) {
    byArrival.add(stored);
    ids.add(stored.entry().id());
  }

  void remove(StoredEntry stored) {
    removed.add(stored.entry().id());
    if (ids.remove(stored.entry().id())) {
      byArrival.removeIf(fresh -> fresh.arrival() == stored.arrival());
    }
  }

  void putLive(TaskKey key, List<StoredEntry> entries) {
    live.put(key, entries);
  }

  /** Clears the batch after the store has committed it. */
  void settled() {
    byArrival.clear();
    ids.clear();
    live.clear();
    removed.clear();
  }

  @Override
  public boolean contains(EntryId id) {
    return ids.contains(id) || (!removed.contains(id) && base.contains(id));
  }

  @Override
  public List<StoredEntry> byPrefix(Bytes idPrefix, int max) {
    return merged(
        committed(more -> base.byPrefix(idPrefix, more), max),
        e -> e.entry().id().bytes().startsWith(idPrefix),
        BY_ID,
        max);
  }

  @Override
  public List<StoredEntry> log(LogId log, long fromSeq, long toSeq, int max) {
    Predicate<StoredEntry> inside =
        e -> e.entry().log().equals(log) && e.entry().seq() >= fromSeq && e.entry().seq() <= toSeq;
    return merged(committed(more -> base.log(log, fromSeq, toSeq, more), max), inside, BY_SEQ, max);
  }

  @Override
  public List<StoredEntry> live(TaskKey key) {
    List<StoredEntry> fresh = live.get(key);
    return fresh != null ? fresh : base.live(key);
  }

  @Override
  public List<StoredEntry> live(TaskKey key, Map<Long, StoredEntry> atHand) {
    List<StoredEntry> fresh = live.get(key);
    return fresh != null ? fresh : base.live(key, atHand);
  }

  @Override
  public List<StoredEntry> history(TaskKey key, long afterArrival, int max) {
    List<StoredEntry> found =
        new ArrayList<>(committed(more -> base.history(key, afterArrival, more), max));
    for (StoredEntry stored : byArrival) {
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
        base.tasks(after, withRemoved(max)),
        key -> after.isEmpty() || key.compareTo(after.get()) > 0,
        max);
  }

  @Override
  public List<TaskKey> tasksByHexPrefix(String hexDigits, int max) {
    return mergedKeys(
        base.tasksByHexPrefix(hexDigits, withRemoved(max)),
        key -> key.bytes().hex().startsWith(hexDigits),
        max);
  }

  @Override
  public List<StoredEntry> arrivals(long afterArrival, int max) {
    List<StoredEntry> found =
        new ArrayList<>(committed(more -> base.arrivals(afterArrival, more), max));
    for (StoredEntry stored : byArrival) {
      if (found.size() < max && stored.arrival() > afterArrival) {
        found.add(stored);
      }
    }
    return found;
  }

  private List<StoredEntry> merged(
      List<StoredEntry> stored,
      Predicate<StoredEntry> fits,
      Comparator<StoredEntry> order,
      int max) {
    if (byArrival.isEmpty()) {
      return stored;
    }
    List<StoredEntry> all = new ArrayList<>(stored);
    for (StoredEntry fresh : byArrival) {
      if (fits.test(fresh)) {
        all.add(fresh);
      }
    }
    all.sort(order);
    return all.subList(0, Math.min(max, all.size()));
  }

  /** Returns the result of a look-up in the store without the entries that are removed. */
  private List<StoredEntry> committed(IntFunction<List<StoredEntry>> lookUp, int max) {
    List<StoredEntry> found = lookUp.apply(max);
    if (removed.isEmpty() || found.stream().noneMatch(e -> removed.contains(e.entry().id()))) {
      return found;
    }
    return (found.size() < max ? found : lookUp.apply(withRemoved(max)))
        .stream().filter(e -> !removed.contains(e.entry().id())).limit(max).toList();
  }

  private int withRemoved(int max) {
    return (int) Math.min(Integer.MAX_VALUE, (long) max + removed.size());
  }

  private List<TaskKey> mergedKeys(List<TaskKey> stored, Predicate<TaskKey> fits, int max) {
    SortedSet<TaskKey> keys = new TreeSet<>(stored);
    for (TaskKey key : live.keySet()) {
      if (!key.equals(TaskKey.ROSTER) && fits.test(key)) {
        keys.add(key);
      }
    }
    List<TaskKey> list = new ArrayList<>(keys);
    list.removeIf(key -> live.containsKey(key) && live.get(key).isEmpty());
    return list.subList(0, Math.min(max, list.size()));
  }
}
