package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskKey;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/**
 * The computed states of all tasks, kept so that later reads cost only what changed: the ledger
 * hash, a few counts, and for each task a row for lists.
 *
 * <p>Tasks fall into 256 buckets by the first byte of their ID. A bucket's hash is SHA-256 over its
 * {@link CanonicalTasks} (32 zero bytes if it has no task); the ledger hash is SHA-256 over the 256
 * bucket hashes. One thread.
 */
final class FoldedTasks {
  static final int BUCKETS = 256;

  /** Tasks computed in one step; a bucket that is new to this process is one step. */
  static final int STEP_TASKS = 256;

  /**
   * Canonical bytes kept of a bucket, 16 MiB in total. In a larger bucket one changed task means
   * that all are computed again for its hash.
   */
  private static final int CANONICAL_BYTES_MAX = 65_536;

  private static final int PAGE_TASKS = 256;
  private static final int NOT_SAVED = -1;
  private static final Bytes EMPTY_BUCKET = Bytes.copyOf(new byte[32]);

  // fixed
  private final BiFunction<TaskKey, List<StoredEntry>, Optional<TaskView>> views;
  private final LedgerReader reader;
  private final TaskFold fold;
  private final LongSupplier arrivals;
  private final LongSupplier liveSum;
  // folded
  private final Bucket[] buckets = new Bucket[BUCKETS];

  /** The hash of all buckets; empty after a task changed. */
  private Optional<Bytes> value = Optional.empty();

  /** Whether states of an earlier process are in use and not yet compared with the store. */
  private boolean recalled;

  /** The tasks whose ids begin with one byte. */
  private static final class Bucket {
    /** Whether the bucket was computed, so that only changed tasks must be computed again. */
    private boolean folded;

    private final SortedSet<TaskKey> changed = new TreeSet<>();
    private TaskRows rows = new TaskRows();

    /** Empty if they exceed the limit. */
    private Optional<byte[]> canonical = Optional.empty();

    /** Empty after a task changed. */
    private Optional<Bytes> hash = Optional.empty();

    void forget() {
      folded = false;
      changed.clear();
      hash = Optional.empty();
    }

    /**
     * Returns whether the bucket is up to date, and a new entry means one task's computation, also
     * for the hash.
     */
    boolean whole() {
      return folded && changed.isEmpty() && canonical.isPresent();
    }

    int savedBytes() {
      int rowBytes = rows.size() * TaskRows.WORDS * Long.BYTES;
      return Integer.BYTES + rowBytes + Integer.BYTES + canonical.map(all -> all.length).orElse(0);
    }
  }

  /**
   * Creates the collection without any computed task.
   *
   * @param views returns the state of a task from its live entries
   * @param arrivals returns the number of the last arrival
   * @param liveSum returns the {@link TaskRows#liveSum} that all tasks must have
   */
  FoldedTasks(
      BiFunction<TaskKey, List<StoredEntry>, Optional<TaskView>> views,
      LedgerReader reader,
      TaskFold fold,
      LongSupplier arrivals,
      LongSupplier liveSum) {
    this.views = views;
    this.reader = reader;
    this.fold = fold;
    this.arrivals = arrivals;
    this.liveSum = liveSum;
    Arrays.setAll(buckets, i -> new Bucket());
  }

  void forget(TaskKey key) {
    Bucket bucket = buckets[key.bytes().at(0) & 0xff];
    value = Optional.empty();
    bucket.hash = Optional.empty();
    if (bucket.folded) {
      bucket.changed.add(key);
      if (bucket.changed.size() > STEP_TASKS + bucket.rows.size()) {
        bucket.forget();
      }
    }
  }

  void forgetAll() {
    value = Optional.empty();
    Arrays.stream(buckets).forEach(Bucket::forget);
  }

  /**
   * Returns about how many tasks {@link #value} would compute now; 0 if none changed.
   *
   * @param unknown estimate for a bucket that was not computed yet
   */
  long cost(long unknown) {
    if (value.isPresent()) {
      return 0;
    }
    long cost = 0;
    for (Bucket bucket : buckets) {
      if (!bucket.folded) {
        cost += unknown;
      } else if (bucket.hash.isEmpty()) {
        boolean all = bucket.canonical.isEmpty();
        cost += Math.max(1, all ? bucket.rows.size() : bucket.changed.size());
      }
    }
    return cost;
  }

  /**
   * Computes some of the changed tasks.
   *
   * @return whether all rows are up to date, which is all that lists need
   */
  boolean listNext() {
    int folded = 0;
    for (int i = 0; i < BUCKETS; i++) {
      if (folded >= STEP_TASKS) {
        return false;
      } else if (!buckets[i].folded) {
        foldAll(i);
        folded = STEP_TASKS;
      } else {
        folded += foldChanged(buckets[i]);
      }
    }
    return !recalled || holds();
  }

  /**
   * Compares the live entries behind the recalled and computed states with those of the store. If
   * they differ, all states are dropped.
   */
  private boolean holds() {
    long sum = Arrays.stream(buckets).mapToLong(bucket -> bucket.rows.liveSum()).sum();
    recalled = false;
    if (sum != liveSum.getAsLong()) {
      forgetAll();
      return false;
    }
    return true;
  }

  /** Like {@link #listNext}, for the hash and the counts. */
  boolean hashNext() {
    if (!listNext()) {
      return false;
    }
    for (int i = 0; i < BUCKETS; i++) {
      if (buckets[i].hash.isEmpty() && buckets[i].canonical.isEmpty()) {
        foldAll(i);
        return false;
      }
    }
    return true;
  }

  Bytes value() {
    if (value.isPresent()) {
      return value.get();
    }
    while (!hashNext()) {
      // continue until all tasks are computed
    }
    MessageDigest all = SwarmHash.sha256();
    for (Bucket bucket : buckets) {
      if (bucket.hash.isEmpty()) {
        bucket.hash = bucket.canonical.map(FoldedTasks::hash);
      }
      all.update(bucket.hash.orElseThrow().toArray());
    }
    value = Optional.of(Bytes.copyOf(all.digest()));
    return value.get();
  }

  private static Bytes hash(byte[] canonical) {
    return canonical.length == 0
        ? EMPTY_BUCKET
        : Bytes.copyOf(SwarmHash.sha256().digest(canonical));
  }

  long openTasks() {
    return sum(TaskRows::open);
  }

  long taskCount() {
    return sum(TaskRows::tasks);
  }

  long doubleRuns() {
    return sum(TaskRows::doubleRuns);
  }

  SortedMap<TaskStatus, Long> statuses() {
    foldRows();
    long[] counts = new long[TaskRows.STATUSES.size()];
    Arrays.stream(buckets).forEach(bucket -> bucket.rows.addStatuses(counts));
    SortedMap<TaskStatus, Long> statuses = new TreeMap<>();
    for (int i = 0; i < counts.length; i++) {
      statuses.put(TaskRows.STATUSES.get(i), counts[i]);
    }
    return statuses;
  }

  long givenUp() {
    return sum(TaskRows::givenUp);
  }

  private void foldRows() {
    while (!listNext()) {
      // continue until all tasks are computed
    }
  }

  private long sum(ToLongFunction<TaskRows> number) {
    foldRows();
    return Arrays.stream(buckets).map(bucket -> bucket.rows).mapToLong(number).sum();
  }

  /** Returns the place of a task in lists; empty if it has no row. */
  Optional<TaskPlace> place(TaskKey key) {
    TaskRows rows = buckets[key.bytes().at(0) & 0xff].rows;
    int row = rows.find(key);
    return row < 0 ? Optional.empty() : Optional.of(TaskPlace.of(rows, row, arrivals.getAsLong()));
  }

  /** {@link Ledger#changedAt}. */
  long changedAt(TaskKey key) {
    TaskRows rows = buckets[key.bytes().at(0) & 0xff].rows;
    int row = rows.find(key);
    return row < 0 ? 0 : rows.changed(row);
  }

  /** {@link Ledger#page}. */
  List<TaskPlace> page(TaskFilter filter, Optional<TaskPlace> after, int max) {
    PriorityQueue<TaskPlace> first = new PriorityQueue<>(Collections.reverseOrder());
    TaskPlace start = after.orElseGet(() -> TaskPlace.start(arrivals.getAsLong()));
    for (Bucket bucket : buckets) {
      for (int row = 0; row < bucket.rows.size(); row++) {
        boolean late = first.size() == max && first.element().isBefore(bucket.rows, row);
        if (!late && bucket.rows.mayFit(row, filter)) {
          start.next(bucket.rows, row).ifPresent(first::add);
          if (first.size() > max) {
            first.remove();
          }
        }
      }
    }
    List<TaskPlace> page = new ArrayList<>(first);
    Collections.sort(page);
    return page;
  }

  /** Returns the number of bytes that {@link #save} writes. */
  int savedBytes() {
    return Arrays.stream(buckets)
        .mapToInt(bucket -> bucket.whole() ? bucket.savedBytes() : Integer.BYTES)
        .sum();
  }

  /** Writes the up-to-date buckets, for {@link #recall} in a later process. */
  void save(ByteBuffer to) {
    for (Bucket bucket : buckets) {
      to.putInt(bucket.whole() ? bucket.rows.size() : NOT_SAVED);
      if (bucket.whole()) {
        bucket.rows.save(to);
        to.putInt(bucket.canonical.get().length).put(bucket.canonical.get());
      }
    }
  }

  /**
   * Takes the buckets that an earlier process saved, except those computed since. The caller then
   * calls {@link #forget} for tasks that changed after they were saved.
   */
  void recall(ByteBuffer from) {
    for (Bucket bucket : buckets) {
      int size = from.getInt();
      if (size != NOT_SAVED) {
        TaskRows rows = TaskRows.load(from, size);
        byte[] canonical = new byte[from.getInt()];
        from.get(canonical);
        if (!bucket.folded) {
          bucket.rows = rows;
          bucket.canonical = Optional.of(canonical);
          bucket.hash = Optional.of(hash(canonical));
          bucket.folded = true;
          recalled = true;
        }
      }
    }
  }

  private int foldChanged(Bucket bucket) {
    int folded = bucket.changed.size();
    // A row for the roster would spoil the sum by which a later process checks the rows.
    bucket.changed.remove(TaskKey.ROSTER);
    for (TaskKey key : bucket.changed) {
      List<StoredEntry> live = reader.live(key);
      Optional<TaskView> view = views.apply(key, live);
      bucket.rows.put(key, live, view, bucket.rows, arrivals.getAsLong());
      if (view.isPresent()) {
        bucket.canonical =
            bucket
                .canonical
                .map(all -> CanonicalTasks.with(all, key, fold.canonical(view.get())))
                .filter(all -> all.length <= CANONICAL_BYTES_MAX);
      }
    }
    bucket.changed.clear();
    return folded;
  }

  private void foldAll(int first) {
    Bucket bucket = buckets[first];
    TaskRows rows = new TaskRows();
    MessageDigest digest = SwarmHash.sha256();
    ByteArrayOutputStream canonical = new ByteArrayOutputStream();
    boolean kept = true;
    for (TaskKey key : keys(first)) {
      List<StoredEntry> live = reader.live(key);
      Optional<TaskView> view = views.apply(key, live);
      rows.put(key, live, view, bucket.rows, arrivals.getAsLong());
      view.ifPresent(task -> CanonicalTasks.append(canonical, fold.canonical(task)));
      if (canonical.size() > CANONICAL_BYTES_MAX) {
        digest.update(canonical.toByteArray());
        canonical.reset();
        kept = false;
      }
    }
    bucket.rows = rows;
    bucket.changed.clear();
    bucket.folded = true;
    bucket.canonical = kept ? Optional.of(canonical.toByteArray()) : Optional.empty();
    bucket.hash =
        Optional.of(
            kept
                ? hash(canonical.toByteArray())
                : Bytes.copyOf(digest.digest(canonical.toByteArray())));
  }

  private List<TaskKey> keys(int first) {
    List<TaskKey> keys = new ArrayList<>();
    Optional<TaskKey> after = before(first);
    while (true) {
      List<TaskKey> page = reader.tasks(after, PAGE_TASKS);
      for (TaskKey key : page) {
        if ((key.bytes().at(0) & 0xff) != first) {
          return keys;
        }
        keys.add(key);
      }
      if (page.size() < PAGE_TASKS) {
        return keys;
      }
      after = Optional.of(page.get(page.size() - 1));
    }
  }

  /**
   * Returns the greatest possible key below a bucket. The roster's all-zero key is no task, so
   * bucket 0 begins at the very start.
   */
  private static Optional<TaskKey> before(int first) {
    if (first == 0) {
      return Optional.empty();
    }
    byte[] key = new byte[TaskKey.BYTES];
    Arrays.fill(key, (byte) 0xff);
    key[0] = (byte) (first - 1);
    return Optional.of(new TaskKey(Bytes.copyOf(key)));
  }
}
