package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskKey;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.ToIntBiFunction;

/**
 * The computed states of all tasks, kept so that later reads cost only what changed: the ledger
 * hash, a few counts, and for each task a row for lists.
 *
 * <p>Tasks fall into 256 {@link TaskBucket}s. The ledger hash is SHA-256 over their hashes. One
 * thread.
 */
final class FoldedTasks {
  static final int BUCKETS = 256;

  /** Tasks computed in one step: some 10 ms. */
  static final int STEP_TASKS = 128;

  /** Canonical bytes kept of a bucket, 16 MiB in total: some 250,000 tasks. */
  private static final int CANONICAL_BYTES_MAX = 65_536;

  /** First pages that are kept while nothing changes: timers ask for the same few. */
  private static final int FIRST_PAGES_MAX = 4;

  private static final int FIRST_PAGE_TASKS_MAX = 100;

  private record FirstPage(TaskFilter filter, int max) {}

  // fixed
  private final LongSupplier arrivals;
  private final LongSupplier liveSum;
  private final TaskBucket[] buckets = new TaskBucket[BUCKETS];

  /** The hash when it was last computed. */
  private Optional<Bytes> value = Optional.empty();

  private boolean stale = true;

  /** Whether states of an earlier process are in use and not yet compared with the store. */
  private boolean recalled;

  private final Map<FirstPage, List<TaskSortKey>> firstPages = new LinkedHashMap<>();
  private long firstPagesArrival;

  /**
   * Creates the collection without any computed task.
   *
   * @param liveSum returns the {@link TaskRows#liveSum} that all tasks must have
   */
  FoldedTasks(TaskBucket.Source source, LongSupplier liveSum) {
    this.arrivals = source.arrivals();
    this.liveSum = liveSum;
    Arrays.setAll(buckets, i -> new TaskBucket(i, CANONICAL_BYTES_MAX, source));
  }

  private TaskBucket bucket(TaskKey key) {
    return buckets[key.bytes().at(0) & 0xff];
  }

  void forget(TaskKey key) {
    stale = true;
    bucket(key).forget(key);
  }

  void forgetAll() {
    stale = true;
    Arrays.stream(buckets).forEach(TaskBucket::forgetAll);
  }

  /** Computes a task that has changed, if that is all it takes. */
  void foldNow(TaskKey key) {
    firstPages.clear();
    bucket(key).foldNow(key);
  }

  /**
   * Returns what {@link #value} costs now, in computed tasks; 0 if none changed.
   *
   * @param unknown estimate for a bucket that was not computed yet
   */
  long cost(long unknown) {
    return stale ? Arrays.stream(buckets).mapToLong(bucket -> bucket.cost(unknown)).sum() : 0;
  }

  /**
   * Computes some of the changed tasks.
   *
   * @return whether all rows are up to date, which is all that lists need
   */
  boolean listNext() {
    return next(TaskBucket::isListed, TaskBucket::listNext) && (!recalled || holds());
  }

  /** Like {@link #listNext}, for the hash. */
  boolean hashNext() {
    return listNext() && next(bucket -> bucket.hash().isPresent(), TaskBucket::hashNext);
  }

  private boolean next(Predicate<TaskBucket> done, ToIntBiFunction<TaskBucket, Integer> step) {
    int left = STEP_TASKS;
    for (TaskBucket bucket : buckets) {
      while (!done.test(bucket)) {
        if (left <= 0) {
          return false;
        }
        firstPages.clear();
        left -= step.applyAsInt(bucket, left);
      }
    }
    return true;
  }

  /**
   * Compares the live entries behind the recalled and computed states with those of the store. If
   * they differ, all states are dropped.
   */
  private boolean holds() {
    long sum = Arrays.stream(buckets).mapToLong(bucket -> bucket.rows().liveSum()).sum();
    recalled = false;
    if (sum != liveSum.getAsLong()) {
      forgetAll();
      return false;
    }
    return true;
  }

  Bytes value() {
    if (stale) {
      while (!hashNext()) {
        // continue until all tasks are computed
      }
      MessageDigest all = SwarmHash.sha256();
      Arrays.stream(buckets).forEach(bucket -> bucket.hash().orElseThrow().into(all));
      value = Optional.of(Bytes.copyOf(all.digest()));
      stale = false;
    }
    return value.orElseThrow();
  }

  /** Returns the hash when it was last computed; empty if it never was. */
  Optional<Bytes> lastValue() {
    return value;
  }

  /** Returns the number of tasks whose flags pass a test. */
  long count(Predicate<TaskRows.Flags> test) {
    while (!listNext()) {
      // continue until all tasks are computed
    }
    return Arrays.stream(buckets).mapToLong(bucket -> bucket.rows().count(test)).sum();
  }

  /** Returns the place of a task in lists; empty if it has no row. */
  Optional<TaskSortKey> place(TaskKey key) {
    TaskRows rows = bucket(key).rows();
    int row = rows.find(key);
    return row < 0
        ? Optional.empty()
        : Optional.of(TaskSortKey.of(rows, row, arrivals.getAsLong()));
  }

  /** {@link Ledger#changedAt}. */
  long changedAt(TaskKey key) {
    TaskRows rows = bucket(key).rows();
    int row = rows.find(key);
    return row < 0 ? 0 : rows.changed(row);
  }

  /** {@link Ledger#page}. */
  List<TaskSortKey> page(TaskFilter filter, Optional<TaskSortKey> after, int max) {
    if (after.isPresent() || max > FIRST_PAGE_TASKS_MAX) {
      return page(filter, SearchTerms.NONE, after, max);
    }
    if (firstPages.size() > FIRST_PAGES_MAX || firstPagesArrival != arrivals.getAsLong()) {
      firstPages.clear();
      firstPagesArrival = arrivals.getAsLong();
    }
    return firstPages.computeIfAbsent(
        new FirstPage(filter, max), any -> page(filter, SearchTerms.NONE, after, max));
  }

  /** {@link Ledger#search}. */
  List<TaskSortKey> page(
      TaskFilter filter, SearchTerms words, Optional<TaskSortKey> after, int max) {
    PriorityQueue<TaskSortKey> first = new PriorityQueue<>(Collections.reverseOrder());
    TaskSortKey start = after.orElseGet(() -> TaskSortKey.start(arrivals.getAsLong()));
    for (TaskBucket bucket : buckets) {
      TaskRows rows = bucket.rows();
      for (int row = 0; row < rows.size(); row++) {
        boolean late = first.size() == max && first.element().isBefore(rows, row);
        if (!late && rows.mayFit(row, filter) && rows.mayHave(row, words)) {
          start.next(rows, row).ifPresent(first::add);
          if (first.size() > max) {
            first.remove();
          }
        }
      }
    }
    return first.stream().sorted().toList();
  }

  /** Returns the number of bytes that {@link #save} writes. */
  int savedBytes() {
    return Arrays.stream(buckets).mapToInt(TaskBucket::savedBytes).sum();
  }

  /** Writes the up-to-date buckets, for {@link #recall} in a later process. */
  void save(ByteBuffer to) {
    Arrays.stream(buckets).forEach(bucket -> bucket.save(to));
  }

  /**
   * Takes the buckets that an earlier process saved, except those computed since. The caller then
   * calls {@link #forget} for tasks that changed after they were saved.
   */
  void recall(ByteBuffer from) {
    firstPages.clear();
    for (TaskBucket bucket : buckets) {
      recalled |= bucket.recall(from);
    }
  }
}
