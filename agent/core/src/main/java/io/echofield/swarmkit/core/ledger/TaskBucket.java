package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskKey;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.IntPredicate;

/** The in-memory states of the tasks whose IDs share their first byte. Not thread-safe. */
final class TaskBucket {
  static final int COUNT = 256;

  /** Tasks that must be computed again. */
  private final NavigableSet<TaskKey> dirtyTasks = new TreeSet<>();

  private TaskRows rows;
  private CanonicalTasks canonical;

  /**
   * Cached hash of the bucket's tasks, including those in files. Empty after a task has changed.
   */
  private Optional<Bytes> hash = Optional.empty();

  TaskBucket() {
    this(new TaskRows(), new CanonicalTasks(new byte[0]));
  }

  private TaskBucket(TaskRows rows, CanonicalTasks canonical) {
    this.rows = rows;
    this.canonical = canonical;
  }

  /** Returns the number of a task's bucket. */
  static int indexOf(TaskKey key) {
    return key.bytes().at(0) & 0xff;
  }

  TaskRows rows() {
    return rows;
  }

  CanonicalTasks canonical() {
    return canonical;
  }

  NavigableSet<TaskKey> dirtyTasks() {
    return dirtyTasks;
  }

  Optional<Bytes> hash() {
    return hash;
  }

  void setHash(Bytes value) {
    hash = Optional.of(value);
  }

  void invalidate(TaskKey key) {
    hash = Optional.empty();
    dirtyTasks.add(key);
  }

  /** Drops all cached tasks. Tasks pinned in heap are kept and marked for recomputation instead. */
  void invalidateAll() {
    keepOnly(row -> rows.flags(row).staysInHeap());
    for (int row = 0; row < rows.size(); row++) {
      dirtyTasks.add(TaskKey.of(rows.key(row)));
    }
    hash = Optional.empty();
  }

  /** Adds or replaces a task; removes it if it has no live entry. */
  void put(
      TaskKey key, List<StoredEntry> live, Optional<TaskView> view, TaskFold fold, long arrivals) {
    hash = Optional.empty();
    int old = rows.find(key);
    if (old >= 0 && view.isEmpty() && (live.isEmpty() || rows.isCreateKnown(old))) {
      // A repaired or restored store may lack entries that an earlier process had.
      keepOnly(row -> row != old);
    }
    if (!live.isEmpty()) {
      rows.put(key, live, view, arrivals);
      view.ifPresent(task -> canonical.put(key, fold.canonical(task)));
    }
  }

  /** Returns a copy with some of the rows and their canonical bytes. */
  TaskBucket filter(IntPredicate row) {
    TaskRows some = rows.filter(row);
    return new TaskBucket(some, canonical.filter(key -> some.find(key) >= 0));
  }

  /** Drops the tasks that do not match. The hash is kept, because they may have moved to a file. */
  void keepOnly(IntPredicate row) {
    TaskBucket rest = filter(row);
    rows = rest.rows;
    canonical = rest.canonical;
  }

  /** Returns the number of bytes that {@link #save} writes. */
  int savedBytes() {
    return rows.savedBytes()
        + 3 * Integer.BYTES
        + canonical.toBytes().length
        + hash.map(Bytes::size).orElse(0)
        + dirtyTasks.size() * TaskKey.BYTES;
  }

  void save(ByteBuffer to) {
    rows.save(to);
    putBytes(to, canonical.toBytes());
    putBytes(to, hash.orElse(Bytes.EMPTY).toArray());
    to.putInt(dirtyTasks.size());
    dirtyTasks.forEach(key -> to.put(key.bytes().toArray()));
  }

  static TaskBucket load(ByteBuffer from) {
    TaskBucket bucket = new TaskBucket(TaskRows.load(from), new CanonicalTasks(getBytes(from)));
    bucket.hash = Optional.of(Bytes.copyOf(getBytes(from))).filter(value -> !value.isEmpty());
    for (int left = from.getInt(); left > 0; left--) {
      bucket.dirtyTasks.add(TaskKey.of(from.getLong()));
    }
    return bucket;
  }

  private static void putBytes(ByteBuffer to, byte[] bytes) {
    to.putInt(bytes.length).put(bytes);
  }

  private static byte[] getBytes(ByteBuffer from) {
    byte[] bytes = new byte[from.getInt()];
    from.get(bytes);
    return bytes;
  }
}
