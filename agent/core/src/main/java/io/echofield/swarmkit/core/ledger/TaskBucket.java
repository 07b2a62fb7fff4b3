package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskKey;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;

/**
 * The computed states of the tasks whose IDs begin with one byte. Its hash is SHA-256 over its
 * {@link CanonicalTasks}, or 32 zero bytes if it has no task. One thread.
 */
final class TaskBucket {

  /** Hashing so many bytes takes as long as reading and computing one task. */
  private static final int HASHED_BYTES_A_TASK = 4_096;

  /** Beyond so many changed tasks more than it has rows, the bucket is computed anew. */
  private static final int CHANGED_MAX = 256;

  private static final int NOT_SAVED = -1;
  private static final Bytes EMPTY_HASH = Bytes.copyOf(new byte[32]);

  /**
   * Where tasks come from.
   *
   * @param views returns the state of a task from its live entries
   * @param arrivals returns the number of the last arrival
   */
  record Source(
      LedgerReader reader,
      BiFunction<TaskKey, List<StoredEntry>, Optional<TaskView>> views,
      TaskFold fold,
      LongSupplier arrivals) {}

  /** A computation of all tasks of the bucket, in the order of keys and in several steps. */
  private static final class Pass {
    private final TaskRows rows = new TaskRows();
    private final MessageDigest digest = SwarmHash.sha256();
    private final ByteArrayOutputStream canonical = new ByteArrayOutputStream();
    private boolean kept = true;
    private Optional<TaskKey> after;

    Pass(Optional<TaskKey> after) {
      this.after = after;
    }
  }

  // fixed
  private final int first;
  private final int canonicalBytesMax;
  private final Source source;

  /** Whether the bucket was computed, so that only changed tasks must be computed again. */
  private boolean folded;

  private final NavigableSet<TaskKey> changed = new TreeSet<>();
  private Optional<Pass> pass = Optional.empty();
  private TaskRows rows = new TaskRows();

  /** Empty if they exceed the limit. */
  private Optional<CanonicalTasks> canonical = Optional.empty();

  /** Empty after a task changed. */
  private Optional<Bytes> hash = Optional.empty();

  /**
   * If the bucket has more canonical bytes than it may keep, each hash computes all tasks again.
   */
  TaskBucket(int first, int canonicalBytesMax, Source source) {
    this.first = first;
    this.canonicalBytesMax = canonicalBytesMax;
    this.source = source;
  }

  TaskRows rows() {
    return rows;
  }

  /** Whether the rows are up to date. */
  boolean isListed() {
    return folded && changed.isEmpty() && pass.isEmpty();
  }

  /** Returns the hash; empty if {@link #hashNext} has more to do. */
  Optional<Bytes> hash() {
    return hash;
  }

  void forget(TaskKey key) {
    hash = Optional.empty();
    if (folded || pass.flatMap(p -> p.after).filter(last -> key.compareTo(last) <= 0).isPresent()) {
      changed.add(key);
    }
    if (pass.isEmpty() && changed.size() > CHANGED_MAX + rows.size()) {
      forgetAll();
    }
  }

  void forgetAll() {
    folded = false;
    changed.clear();
    pass = Optional.empty();
    hash = Optional.empty();
  }

  /**
   * Returns what the hash costs now, in computed tasks.
   *
   * @param unknown estimate for a bucket that was not computed yet
   */
  long cost(long unknown) {
    if (!folded) {
      return unknown;
    }
    long tasks = canonical.map(all -> changed.size() + cost(all)).orElse(rows.size());
    return hash.isPresent() ? 0 : Math.max(1, tasks);
  }

  private static int cost(CanonicalTasks all) {
    return all.roughBytes() / HASHED_BYTES_A_TASK;
  }

  /** Computes up to {@code max} tasks for the rows; returns the cost, at least 1. */
  int listNext(int max) {
    if (!folded || pass.isPresent()) {
      return passNext(max);
    }
    int tasks = Math.min(max, changed.size());
    for (int i = 0; i < tasks; i++) {
      foldNow(changed.first());
    }
    return Math.max(1, tasks);
  }

  /** As {@link #listNext}, for the hash. */
  int hashNext(int max) {
    if (!isListed()) {
      return listNext(max);
    } else if (canonical.isEmpty()) {
      return passNext(max);
    }
    byte[] all = canonical.get().all();
    hash = Optional.of(all.length == 0 ? EMPTY_HASH : Bytes.copyOf(SwarmHash.sha256().digest(all)));
    return Math.max(1, cost(canonical.get()));
  }

  /** Computes one task if it has changed, and the others are known. */
  void foldNow(TaskKey key) {
    // A row for the roster would spoil the sum by which a later process checks the rows.
    if (!folded || pass.isPresent() || !changed.remove(key) || key.equals(TaskKey.ROSTER)) {
      return;
    }
    fold(key, rows).ifPresent(task -> canonical.ifPresent(all -> all.put(key, task)));
    canonical = canonical.filter(all -> all.roughBytes() <= canonicalBytesMax);
  }

  /** Puts the row of a task; returns its canonical bytes, empty if its create is unknown. */
  private Optional<Bytes> fold(TaskKey key, TaskRows into) {
    List<StoredEntry> live = source.reader().live(key);
    Optional<TaskView> view = source.views().apply(key, live);
    into.put(key, live, view, rows, source.arrivals().getAsLong());
    return view.map(source.fold()::canonical);
  }

  private int passNext(int max) {
    Pass now = pass.orElseGet(() -> new Pass(before()));
    pass = Optional.of(now);
    List<TaskKey> keys =
        source.reader().tasks(now.after, max).stream()
            .takeWhile(key -> (key.bytes().at(0) & 0xff) == first)
            .toList();
    for (TaskKey key : keys) {
      changed.remove(key);
      fold(key, now.rows).ifPresent(task -> CanonicalTasks.append(now.canonical, task));
      now.after = Optional.of(key);
      if (now.canonical.size() > canonicalBytesMax) {
        now.digest.update(now.canonical.toByteArray());
        now.canonical.reset();
        now.kept = false;
      }
    }
    if (keys.size() < max) {
      end(now);
    }
    return Math.max(1, keys.size());
  }

  private void end(Pass whole) {
    pass = Optional.empty();
    folded = true;
    rows = whole.rows;
    byte[] rest = whole.canonical.toByteArray();
    canonical = whole.kept ? Optional.of(new CanonicalTasks(rest)) : Optional.empty();
    if (!whole.kept && changed.isEmpty()) {
      hash = Optional.of(Bytes.copyOf(whole.digest.digest(rest)));
    }
  }

  /**
   * Returns the greatest possible key below the bucket. The roster's all-zero key is no task, so
   * bucket 0 begins at the very start.
   */
  private Optional<TaskKey> before() {
    if (first == 0) {
      return Optional.empty();
    }
    byte[] key = new byte[TaskKey.BYTES];
    Arrays.fill(key, (byte) 0xff);
    key[0] = (byte) (first - 1);
    return Optional.of(new TaskKey(Bytes.copyOf(key)));
  }

  /** Whether a later process can go on from here with one computation for each changed task. */
  private boolean isWhole() {
    return isListed() && canonical.isPresent();
  }

  /** Returns the number of bytes that {@link #save} writes. */
  int savedBytes() {
    int rowBytes = rows.size() * TaskRows.WORDS * Long.BYTES;
    return Integer.BYTES
        + (isWhole() ? rowBytes + Integer.BYTES + canonical.orElseThrow().all().length : 0);
  }

  void save(ByteBuffer to) {
    to.putInt(isWhole() ? rows.size() : NOT_SAVED);
    if (isWhole()) {
      rows.save(to);
      byte[] all = canonical.orElseThrow().all();
      to.putInt(all.length).put(all);
    }
  }

  /** Takes what an earlier process saved, unless it was computed since; returns whether it did. */
  boolean recall(ByteBuffer from) {
    int size = from.getInt();
    if (size == NOT_SAVED) {
      return false;
    }
    TaskRows saved = TaskRows.load(from, size);
    byte[] all = new byte[from.getInt()];
    from.get(all);
    if (folded) {
      return false;
    }
    forgetAll();
    folded = true;
    rows = saved;
    canonical = Optional.of(new CanonicalTasks(all));
    return true;
  }
}
