package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskKey;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * A cache of all computed task states, updated incrementally. Provides the ledger hash, task counts
 * and one list row per task.
 *
 * <p>Unsettled and recent tasks are in 256 {@link TaskBucket}s in heap, the others in {@link
 * FiledTasks}. The ledger hash is SHA-256 over the hashes of the buckets. To compute all tasks, the
 * entries are read in the order of arrival, the newest first, so lists are of use long before they
 * are complete. Not thread-safe.
 */
public final class TaskIndex {
  /** Number of tasks computed per step, which takes about 10 ms. */
  static final int TASKS_PER_STEP = 128;

  /** Number of entries read per page. Most tasks have all their entries within one page. */
  private static final int PAGE_ENTRIES = 256;

  /**
   * Number of newest entries whose tasks are computed before any query is answered (about 0.5 s).
   */
  static final int RECENT_ENTRIES = 16_384;

  /** Number of bytes that take as long to hash as one task takes to read and compute. */
  private static final int HASHED_BYTES_PER_TASK = 4_096;

  /** Size of the cache of first pages, which timers request repeatedly. Any change clears it. */
  private static final int FIRST_PAGES_MAX = 4;

  private static final int FIRST_PAGE_TASKS_MAX = 100;
  private static final int HASH_BYTES = 32;

  private record FirstPage(TaskFilter filter, int max) {}

  /** The parts of the ledger from which the index computes tasks. */
  static final class Source {
    private final LedgerReader reader;
    private final BiFunction<TaskKey, List<StoredEntry>, Optional<TaskView>> views;
    private final TaskFold fold;
    private final Predicate<Author> revoked;
    private final LongSupplier arrivals;
    private final LongSupplier liveSum;

    /**
     * Creates an instance.
     *
     * @param views returns the state of a task from its live entries
     * @param arrivals returns the number of the last arrival
     * @param liveSum returns the {@link TaskRows#liveSum} that all tasks must have
     */
    Source(
        LedgerReader reader,
        BiFunction<TaskKey, List<StoredEntry>, Optional<TaskView>> views,
        TaskFold fold,
        Predicate<Author> revoked,
        LongSupplier arrivals,
        LongSupplier liveSum) {
      this.reader = reader;
      this.views = views;
      this.fold = fold;
      this.revoked = revoked;
      this.arrivals = arrivals;
      this.liveSum = liveSum;
    }
  }

  // Set at construction.
  private final Source source;
  private final List<TaskBucket> buckets = new ArrayList<>();
  private final FiledTasks filedTasks = new FiledTasks();

  /** Whether indexing has started. It starts lazily, with the first query. */
  private boolean started;

  /**
   * Tasks created up to this arrival number are not indexed yet, unless they have changed since.
   */
  private long unindexedToArrival;

  /** The value of {@link #unindexedToArrival} at which all recent tasks are indexed. */
  private long recentAfterArrival;

  // The range of arrival numbers that the restored snapshot does not include yet.
  private long missedAfterArrival;
  private long missedToArrival;

  /**
   * Whether the index was restored from a snapshot that has not yet been verified against the
   * store.
   */
  private boolean snapshotUnverified;

  /**
   * Number of tasks computed since the last attempt to move finished ones to {@link #filedTasks}.
   */
  private int computedSinceSpill;

  /** The most recently computed ledger hash. */
  private Optional<Bytes> lastHash = Optional.empty();

  private boolean hashStale = true;

  private final Map<FirstPage, List<TaskSortKey>> firstPages = new LinkedHashMap<>();
  private long firstPagesArrival;

  /** Creates an empty index. */
  TaskIndex(Source source) {
    this.source = source;
    for (int i = 0; i < TaskBucket.COUNT; i++) {
      buckets.add(new TaskBucket());
    }
  }

  FiledTasks filedTasks() {
    return filedTasks;
  }

  private TaskBucket bucket(TaskKey key) {
    return buckets.get(TaskBucket.indexOf(key));
  }

  void invalidate(TaskKey key) {
    // Skip the roster: its row would break the checksum that verifies a restored snapshot.
    if (started && !key.equals(TaskKey.ROSTER)) {
      hashStale = true;
      bucket(key).invalidate(key);
    }
  }

  /**
   * Moves a task from its file back to the heap. Call before removing its create entry, which is
   * needed to find the file.
   */
  void moveToHeap(TaskKey key, List<StoredEntry> live) {
    if (bucket(key).rows().find(key) < 0) {
      filedTasks.moveToHeap(key, TaskRows.createArrival(live), bucket(key).rows());
    }
  }

  /** Computes all tasks again: first the unsettled ones and the records, then the newest. */
  void invalidateAll() {
    if (started) {
      restart();
    }
  }

  private void restart() {
    started = true;
    hashStale = true;
    snapshotUnverified = false;
    firstPages.clear();
    filedTasks.clear();
    buckets.forEach(TaskBucket::invalidateAll);
    unindexedToArrival = source.arrivals.getAsLong();
    recentAfterArrival = Math.max(0, unindexedToArrival - RECENT_ENTRIES);
    missedAfterArrival = missedToArrival;
  }

  /** Computes a task now if it has changed. */
  void computeNow(TaskKey key) {
    TaskBucket bucket = bucket(key);
    if (!bucket.dirtyTasks().contains(key)) {
      return;
    }
    List<StoredEntry> live = source.reader.live(key);
    moveToHeap(key, live);
    put(key, live);
    bucket.dirtyTasks().remove(key);
    restartIfDamaged();
    spillIfDue();
  }

  private void put(TaskKey key, List<StoredEntry> live) {
    firstPages.clear();
    computedSinceSpill++;
    bucket(key)
        .put(key, live, source.views.apply(key, live), source.fold, source.arrivals.getAsLong());
  }

  private void spillIfDue() {
    if (computedSinceSpill >= filedTasks.sizes().fileTasks() / 4
        && !filedTasks.spillFrom(buckets, unindexedToArrival)) {
      computedSinceSpill = 0;
    }
  }

  private boolean restartIfDamaged() {
    boolean damaged = filedTasks.isDamaged();
    if (damaged) {
      restart();
    }
    return damaged;
  }

  /**
   * Returns the number of tasks that {@link #hash} would have to compute; 0 if nothing changed.
   * Tasks that were never computed are estimated by the number of entries.
   */
  public long hashCost() {
    if (!hashStale) {
      return 0;
    }
    long known = missedToArrival - missedAfterArrival;
    for (TaskBucket bucket : buckets) {
      known +=
          bucket.hash().isPresent() ? 0 : Math.max(1, bucket.dirtyTasks().size() + cost(bucket));
    }
    long unread = unreadEntries();
    long unknown = (unread + TaskBucket.COUNT - 1) / TaskBucket.COUNT * TaskBucket.COUNT;
    return started ? Math.max(known, unknown) : unknown;
  }

  private long cost(TaskBucket bucket) {
    return (bucket.canonical().approximateBytes() + filedTasks.bucketBytes())
        / HASHED_BYTES_PER_TASK;
  }

  /** Returns the number of old entries that are not yet indexed; usually 0. */
  public long unreadEntries() {
    return started ? unindexedToArrival : source.arrivals.getAsLong();
  }

  /**
   * Like {@link #advanceAll}, but computes only recent tasks, so its cost does not depend on the
   * ledger's size. Lists and counts may still lack finished or unknown tasks of the {@link
   * #unreadEntries}.
   */
  public boolean advanceRecent() {
    return advance(false);
  }

  /**
   * Computes the next tasks, for about 10 ms. Returns whether the index is complete for {@link
   * #page}.
   */
  public boolean advanceAll() {
    if (filedTasks.isOutOfSpace()) {
      var _ = filedTasks.spillFrom(buckets, unindexedToArrival);
    }
    return filedTasks.isOutOfSpace() ? advance(false) && unindexedToArrival == 0 : advance(true);
  }

  private boolean advance(boolean all) {
    if (!started) {
      restart();
    }
    int left = TASKS_PER_STEP;
    while (true) {
      for (TaskBucket bucket : buckets) {
        for (; !bucket.dirtyTasks().isEmpty(); left--) {
          if (left <= 0) {
            return false;
          }
          computeNow(bucket.dirtyTasks().first());
        }
      }
      if (missedAfterArrival == missedToArrival
          && unindexedToArrival <= (all ? 0 : recentAfterArrival)) {
        // Recheck every bucket, because finding a damaged file invalidates tasks in all of them.
        return buckets.stream().allMatch(bucket -> bucket.dirtyTasks().isEmpty())
            && (!snapshotUnverified || unindexedToArrival > 0 || verifySnapshot());
      } else if (left <= 0) {
        return false;
      }
      left -= missedAfterArrival < missedToArrival ? readMissed() : readOlder();
    }
  }

  /**
   * Reads the next page of entries that the snapshot does not cover and invalidates their tasks;
   * returns the amount of work done.
   */
  private int readMissed() {
    int entries = (int) Math.min(PAGE_ENTRIES, missedToArrival - missedAfterArrival);
    List<StoredEntry> page = source.reader.arrivals(missedAfterArrival, entries);
    missedAfterArrival += entries;
    page.forEach(stored -> stored.entry().key().ifPresent(this::invalidate));
    // An entry of a revoked author may change which others are accepted.
    if (page.stream().anyMatch(stored -> source.revoked.test(stored.entry().author()))) {
      restart();
    }
    return 1 + entries / 16;
  }

  /**
   * Indexes the tasks created in the newest page of unindexed entries; returns the amount of work
   * done.
   */
  private int readOlder() {
    long after = Math.max(0, unindexedToArrival - PAGE_ENTRIES);
    Map<Long, StoredEntry> page = new LinkedHashMap<>();
    Set<TaskKey> keys = new LinkedHashSet<>();
    for (StoredEntry stored : source.reader.arrivals(after, (int) (unindexedToArrival - after))) {
      if (stored.arrival() > unindexedToArrival) {
        break;
      }
      page.put(stored.arrival(), stored);
      stored.entry().key().filter(key -> !key.equals(TaskKey.ROSTER)).ifPresent(keys::add);
    }
    for (TaskKey key : keys) {
      if (bucket(key).rows().find(key) < 0) {
        List<StoredEntry> live = source.reader.live(key, page);
        long created = TaskRows.createArrival(live);
        if (created == 0 || (created > after && created <= unindexedToArrival)) {
          put(key, live);
        }
      }
    }
    unindexedToArrival = page.isEmpty() ? lastArrival(after) : after;
    spillIfDue();
    return Math.max(keys.size(), 1 + page.size() / 16);
  }

  /** Returns the highest unpruned arrival number up to {@code atMost}; 0 if there is none. */
  private long lastArrival(long atMost) {
    long low = 0;
    long high = atMost;
    while (low < high) {
      long middle = (low + high) >>> 1;
      List<StoredEntry> next = source.reader.arrivals(middle, 1);
      if (!next.isEmpty() && next.getFirst().arrival() <= high) {
        low = next.getFirst().arrival();
      } else {
        high = middle;
      }
    }
    return low;
  }

  /**
   * Checks the restored and computed states against the store's live entries. If they differ,
   * rebuilds the index and returns false.
   */
  private boolean verifySnapshot() {
    long sum = buckets.stream().mapToLong(bucket -> bucket.rows().liveSum()).sum();
    snapshotUnverified = false;
    if (sum + filedTasks.liveSum() != source.liveSum.getAsLong()) {
      restart();
      return false;
    }
    return true;
  }

  /**
   * Computes the next changed tasks, for about 10 ms, so that {@link #hash} does not take long.
   *
   * @return whether all tasks are computed and hashed
   */
  public boolean advanceHash() {
    return advanceAll() && hashBuckets();
  }

  private boolean hashBuckets() {
    long left = TASKS_PER_STEP;
    for (int i = 0; i < TaskBucket.COUNT; i++) {
      TaskBucket bucket = buckets.get(i);
      if (bucket.hash().isEmpty()) {
        if (left <= 0) {
          return false;
        }
        List<CanonicalTasks> parts = filedTasks.canonical(i);
        if (restartIfDamaged()) {
          return false;
        }
        parts.add(bucket.canonical());
        bucket.setHash(CanonicalTasks.hash(parts));
        left -= Math.max(1, cost(bucket));
      }
    }
    return true;
  }

  /** Returns the ledger hash: equal on all nodes with equal tasks. 32 bytes. */
  public Bytes hash() {
    if (hashStale) {
      while (!advance(true) || !hashBuckets()) {
        // continue until all tasks are computed
      }
      MessageDigest all = SwarmHash.sha256();
      buckets.forEach(bucket -> bucket.hash().orElseThrow().into(all));
      lastHash = Optional.of(Bytes.copyOf(all.digest()));
      hashStale = false;
    }
    return lastHash.orElseThrow();
  }

  /** Returns the number of indexed tasks whose flags match the predicate. */
  long count(Predicate<TaskRows.Flags> test) {
    while (!advanceRecent()) {
      // continue until the recent tasks are computed
    }
    return buckets.stream().mapToLong(bucket -> bucket.rows().count(test)).sum()
        + filedTasks.count(test);
  }

  /**
   * Returns the arrival number at which the status, holder or target of a task last changed. For a
   * task stored in a file, the result is an upper bound.
   */
  public long changedAt(TaskKey key) {
    TaskRows rows = bucket(key).rows();
    int row = rows.find(key);
    return row < 0 ? filedTasks.lastChange() : rows.changedArrival(row);
  }

  /**
   * Returns the next tasks of a list in its order, at most {@code max}. Does not recompute tasks,
   * so some may be gone or no longer match the filter. If it finds a task file damaged, the page is
   * incomplete and there are {@link #unreadEntries} afterwards.
   */
  public List<TaskSortKey> page(TaskFilter filter, Optional<TaskSortKey> after, int max) {
    if (after.isPresent() || max > FIRST_PAGE_TASKS_MAX) {
      return search(filter, SearchTerms.NONE, after, max);
    }
    if (firstPages.size() > FIRST_PAGES_MAX || firstPagesArrival != source.arrivals.getAsLong()) {
      firstPages.clear();
      firstPagesArrival = source.arrivals.getAsLong();
    }
    FirstPage cacheKey = new FirstPage(filter, max);
    List<TaskSortKey> page = firstPages.get(cacheKey);
    if (page == null) {
      page = search(filter, SearchTerms.NONE, after, max);
      firstPages.put(cacheKey, page);
    }
    return page;
  }

  /**
   * Like {@link #page}, but also filters by search words. The result may contain false positives.
   */
  public List<TaskSortKey> search(
      TaskFilter filter, SearchTerms words, Optional<TaskSortKey> after, int max) {
    TaskPage page = new TaskPage(filter, words, after.orElseGet(this::start), max);
    buckets.forEach(bucket -> page.offer(bucket.rows(), row -> true));
    filedTasks.fill(page);
    restartIfDamaged();
    return page.sortKeys();
  }

  /**
   * As {@link #page}, for the {@link InternalTasks} that record a state and are not outdated. Reads
   * no file.
   */
  public List<TaskSortKey> records(TaskFilter filter, Optional<TaskSortKey> after, int max) {
    TaskPage page = new TaskPage(filter, SearchTerms.NONE, after.orElseGet(this::start), max);
    buckets.forEach(
        bucket -> page.offer(bucket.rows(), row -> bucket.rows().flags(row).isRecord()));
    return page.sortKeys();
  }

  private TaskSortKey start() {
    return TaskSortKey.start(source.arrivals.getAsLong());
  }

  /** Marks a record as outdated, which excludes it from {@link #records} until it is recomputed. */
  public void markOutdated(TaskKey key) {
    computedSinceSpill += bucket(key).rows().markOutdated(key) ? 1 : 0;
    spillIfDue();
  }

  /** Returns the next keys of unsettled tasks, in ascending order. */
  List<TaskKey> unsettledKeys(Optional<TaskKey> after, int max) {
    List<TaskKey> keys = new ArrayList<>();
    for (int i = after.map(TaskBucket::indexOf).orElse(0); i < TaskBucket.COUNT; i++) {
      TaskRows rows = buckets.get(i).rows();
      for (int row = 0; row < rows.size() && keys.size() < max; row++) {
        if (rows.isUnsettled(row)) {
          TaskKey key = TaskKey.of(rows.key(row));
          if (after.isEmpty() || key.compareTo(after.get()) > 0) {
            keys.add(key);
          }
        }
      }
    }
    return keys;
  }

  /** Returns the number of bytes that {@link #save} writes. */
  int savedBytes() {
    return 3 * Long.BYTES
        + 1
        + HASH_BYTES
        + buckets.stream().mapToInt(TaskBucket::savedBytes).sum()
        + filedTasks.savedBytes();
  }

  /** Writes a snapshot of the index, for {@link #restore} in a later process. */
  void save(ByteBuffer to) {
    to.putLong(
        missedAfterArrival < missedToArrival ? missedAfterArrival : source.arrivals.getAsLong());
    to.putLong(unreadEntries())
        .putLong(started ? recentAfterArrival : Math.max(0, unreadEntries() - RECENT_ENTRIES));
    to.put((byte) (lastHash.isPresent() ? 1 : 0));
    to.put(lastHash.map(Bytes::toArray).orElse(new byte[HASH_BYTES]));
    buckets.forEach(bucket -> bucket.save(to));
    filedTasks.save(to);
  }

  /**
   * Replaces the index with a snapshot that an earlier process saved.
   *
   * @param valid whether the snapshot matches this store, roster and keys; if not, it only shows
   *     which tasks to compute first
   * @param missedMax maximum number of entries added since the snapshot
   * @return the last arrival number in the snapshot; 0 if it is rejected
   */
  long restore(ByteBuffer from, boolean valid, long missedMax) {
    long included = from.getLong();
    unindexedToArrival = from.getLong();
    recentAfterArrival = from.getLong();
    boolean hashed = from.get() == 1;
    byte[] hash = new byte[HASH_BYTES];
    from.get(hash);
    buckets.replaceAll(any -> TaskBucket.load(from));
    missedToArrival = source.arrivals.getAsLong();
    if (!filedTasks.load(from) || !valid || missedToArrival - included > missedMax) {
      restart();
      return 0;
    }
    missedAfterArrival = included;
    started = true;
    hashStale = true;
    snapshotUnverified = true;
    firstPages.clear();
    lastHash = hashed ? Optional.of(Bytes.copyOf(hash)) : Optional.empty();
    return included;
  }

  /** Returns whether {@link #hash} is cheap enough to compute within one event. */
  public boolean isHashCheap() {
    return isSmall() || hashCost() <= TASKS_PER_STEP;
  }

  /**
   * Returns the current hash if it is cheap to compute, otherwise the last computed one; empty if
   * there is none.
   */
  public Optional<Bytes> recentHash() {
    return isHashCheap() ? Optional.of(hash()) : lastHash;
  }

  /** Whether {@link #advanceAll} is blocked because no more task files can be written. */
  public boolean isOutOfSpace() {
    return filedTasks.isOutOfSpace() && unreadEntries() > 0;
  }

  /** Returns how many tasks failed and have no attempt left. Computes the recent tasks first. */
  public long permanentlyFailedCount() {
    return count(TaskRows.Flags::isPermanentlyFailed);
  }

  /** Returns the number of unfinished tasks. Computes the recent tasks first. */
  public long openTasks() {
    return count(TaskRows.Flags::isOpen);
  }

  /** Returns the number of tasks whose create entry is known. Computes the recent tasks first. */
  public long taskCount() {
    return count(any -> true);
  }

  /** Returns the number of tasks with each status. Computes the recent tasks first. */
  public SortedMap<TaskStatus, Long> statuses() {
    return statuses(true);
  }

  /** Like {@link #statuses()}; counts {@link InternalTasks} only if {@code internal}. */
  public SortedMap<TaskStatus, Long> statuses(boolean internal) {
    SortedMap<TaskStatus, Long> statuses = new TreeMap<>();
    for (TaskStatus status : TaskStatus.values()) {
      statuses.put(
          status, count(flags -> flags.status() == status && (internal || !flags.isInternal())));
    }
    return statuses;
  }

  /**
   * Returns how many tasks have a double run in their current generation. Computes the recent tasks
   * first.
   */
  public long doubleRuns() {
    return count(TaskRows.Flags::doubleRun);
  }

  /**
   * Returns the next task keys in ascending order. In a large ledger whose lists are up to date,
   * only those of unsettled tasks.
   */
  public List<TaskKey> unsettledCandidates(Optional<TaskKey> after, int max) {
    return !isSmall() && advanceAll() ? unsettledKeys(after, max) : source.reader.tasks(after, max);
  }

  private boolean isSmall() {
    return source.arrivals.getAsLong() <= Ledger.SMALL_ENTRIES_MAX;
  }
}
