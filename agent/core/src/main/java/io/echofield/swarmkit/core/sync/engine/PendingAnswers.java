package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.sync.Message;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The log ranges, entries and head signatures that peers on one link requested or are known to
 * lack, and that no member has sent yet. Includes only what this node stores. Not thread-safe.
 */
public final class PendingAnswers {
  /** Maximum number of queued ranges. Further ones are dropped, and peers request them again. */
  public static final int RANGES_MAX = 256;

  /**
   * Maximum number of entries queued by ID. Further ones are dropped, and peers request them again.
   */
  static final int ITEMS_MAX = 8_192;

  /** Maximum number of forked entries searched for in addition to a run of sent entries. */
  private static final int BRANCHES_MAX = 256;

  /** Maximum number of entries that are matched by one ID prefix. */
  private static final int SAME_PREFIX_MAX = 16;

  private final SyncContext context;
  private final List<Message.Want.LogRange> ranges = new ArrayList<>();

  /** The requested start offset of each entry, by ID. */
  private final SortedMap<EntryId, Integer> offsetById = new TreeMap<>();

  private final SortedSet<LogId> signatures = new TreeSet<>();

  public PendingAnswers(SyncContext context) {
    this.context = context;
  }

  public boolean isEmpty() {
    return ranges.isEmpty() && offsetById.isEmpty() && signatures.isEmpty();
  }

  void clear() {
    ranges.clear();
    offsetById.clear();
    signatures.clear();
  }

  /** Returns the requested log ranges, capped at the highest stored sequence number. */
  List<Message.Want.LogRange> ranges() {
    return ranges;
  }

  /** Returns the entries requested by ID. */
  public List<EntryId> items() {
    return List.copyOf(offsetById.keySet());
  }

  /** Returns the first entry of which only the remaining fragments are requested. */
  Optional<EntryId> firstPartial() {
    return offsetById.keySet().stream().filter(this::isPartial).findFirst();
  }

  boolean isPartial(EntryId item) {
    return offsetById.get(item) > 0;
  }

  /** Removes a requested entry and returns its requested start offset. */
  public int take(EntryId item) {
    return offsetById.remove(item);
  }

  /**
   * Returns whether the predicate matches every entry requested by ID and the first entry of every
   * requested range; false if nothing is requested.
   */
  boolean allMatch(Predicate<StoredEntry> test) {
    return !(ranges.isEmpty() && offsetById.isEmpty())
        && ranges.stream().allMatch(range -> first(range).filter(test).isPresent())
        && offsetById.keySet().stream().allMatch(id -> findEntry(id).filter(test).isPresent());
  }

  private Optional<StoredEntry> first(Message.Want.LogRange range) {
    return context.ledger().reader().log(range.log(), range.from(), range.to(), 1).stream()
        .findFirst();
  }

  Optional<StoredEntry> findEntry(EntryId id) {
    return context.ledger().reader().byPrefix(id.bytes(), 1).stream().findFirst();
  }

  SortedSet<LogId> signatures() {
    return signatures;
  }

  /** Queues the parts of a request that this node can answer. */
  public void addRequest(Message.Want want) {
    for (Message.Want.LogRange range : want.logs()) {
      if (range.from() <= context.ledger().floor().mark(range.log()).seq()) {
        // Queue the floor by ID, so that it is sent first: the peer may lack it (O-5).
        context.ledger().floors().newestHead().ifPresent(head -> add(head.id(), 0));
      }
      // Cap the range at the last stored entry; otherwise it could never be completed.
      long to = Math.min(range.to(), context.ledger().log(range.log()).maxSeq());
      if (range.from() <= to && ranges.size() < RANGES_MAX) {
        Message.Want.LogRange held = new Message.Want.LogRange(range.log(), range.from(), to);
        if (!ranges.contains(held)) {
          ranges.add(held);
        }
      }
    }
    for (Message.Want.Item item : want.items()) {
      for (StoredEntry held : context.ledger().reader().byPrefix(item.id(), SAME_PREFIX_MAX)) {
        add(held.entry().id(), item.offset());
      }
    }
    for (LogId log : want.headSigs()) {
      if (context.ledger().log(log).signature().isPresent()) {
        signatures.add(log);
      }
    }
  }

  /** Adds entries that a peer lacks. */
  void addMissing(Collection<EntryId> ids) {
    ids.forEach(id -> add(id, 0));
  }

  /** Adds a requested entry, keeping the lowest start offset that any peer requested. */
  private void add(EntryId id, int offset) {
    if (offsetById.size() < ITEMS_MAX || offsetById.containsKey(id)) {
      offsetById.merge(id, offset, Math::min);
    }
  }

  /**
   * Removes entries that were sent; returns whether any of them was wanted or lies in a wanted
   * range.
   */
  public boolean removeSent(List<Entry> entries) {
    int before = ranges.size() + offsetById.size();
    boolean inRange = ranges.stream().anyMatch(range -> isInRange(entries.getFirst(), range));
    int from = 0;
    for (int i = 1; i <= entries.size(); i++) {
      boolean continues = i < entries.size() && entries.get(i).follows(entries.get(i - 1));
      if (!continues) {
        removeRun(entries.subList(from, i));
        from = i;
      }
    }
    entries.forEach(entry -> offsetById.remove(entry.id()));
    return inRange || ranges.size() + offsetById.size() < before;
  }

  private static boolean isInRange(Entry entry, Message.Want.LogRange range) {
    return overlaps(range, entry.log(), entry.seq(), entry.seq());
  }

  /**
   * Records that another member is sending an entry from the given offset; returns whether that
   * satisfies the request.
   */
  boolean removeSentFrom(Entry entry, int offset) {
    boolean all = offsetById.getOrDefault(entry.id(), -1) >= offset;
    if (all) {
      offsetById.remove(entry.id());
    }
    return all;
  }

  /** Removes a run: entries of one log with consecutive numbers. */
  private void removeRun(List<Entry> run) {
    LogId log = run.getFirst().log();
    long from = run.getFirst().seq();
    long to = run.getLast().seq();
    boolean wanted = ranges.stream().anyMatch(range -> overlaps(range, log, from, to));
    if (wanted) {
      remove(log, from, to);
      if (context.ledger().log(log).isForked()) {
        queueForks(run, from, to);
      }
    }
  }

  /**
   * Queues by ID the forked entries that share sequence numbers with a sent run, since they were
   * not part of it.
   */
  private void queueForks(List<Entry> sent, long from, long to) {
    LogId log = sent.getFirst().log();
    SortedSet<EntryId> ids = new TreeSet<>();
    sent.forEach(entry -> ids.add(entry.id()));
    int limit = sent.size() + BRANCHES_MAX;
    for (StoredEntry held : context.ledger().reader().log(log, from, to, limit)) {
      if (!ids.contains(held.entry().id())) {
        add(held.entry().id(), 0);
      }
    }
  }

  /** Removes consecutive sequence numbers from the requested ranges. */
  void remove(LogId log, long from, long to) {
    List<Message.Want.LogRange> left = new ArrayList<>();
    for (Message.Want.LogRange range : ranges) {
      if (!overlaps(range, log, from, to)) {
        left.add(range);
      } else {
        if (from > range.from()) {
          left.add(new Message.Want.LogRange(log, range.from(), from - 1));
        }
        if (to < range.to()) {
          left.add(new Message.Want.LogRange(log, to + 1, range.to()));
        }
      }
    }
    ranges.clear();
    // A removal may split a range in two. Drop ranges beyond the limit; peers will request them
    // again.
    ranges.addAll(left.subList(0, Math.min(RANGES_MAX, left.size())));
  }

  private static boolean overlaps(Message.Want.LogRange range, LogId log, long from, long to) {
    return range.log().equals(log) && to >= range.from() && from <= range.to();
  }
}
