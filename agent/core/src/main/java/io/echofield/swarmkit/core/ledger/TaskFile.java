package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.TaskKey;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * One file of finished tasks, with an in-memory summary that lets counts and most lists avoid
 * reading it. Its parts are the rows of each bucket, then the canonical bytes of each bucket.
 *
 * <p>A task that changes returns to the heap, and is ignored here from then on. Not thread-safe.
 */
final class TaskFile {
  private static final int NUMBERS = 7;
  private static final int KIND_BYTES = 3 * Long.BYTES;

  /** Summary of the tasks with the same flags and action. */
  private static final class Kind {
    private long count;
    private long newest;
  }

  // Set at construction.
  private final TaskFiles files;
  private final long number;

  /** The summary for each {@link TaskRows#kind}. */
  private final SortedMap<Long, Kind> kinds = new TreeMap<>();

  // Aggregates over all tasks written to the file.
  private long oldest = Long.MAX_VALUE;
  private long firstCreateArrival = Long.MAX_VALUE;
  private long lastCreateArrival;
  private long lastChange;
  private long canonicalBytes;

  private long liveSum;

  /** Keys of the tasks that returned to the heap, sorted. */
  private long[] returned = new long[0];

  private TaskFile(TaskFiles files, long number) {
    this.files = files;
    this.number = number;
  }

  /** Returns the parts of a file with the tasks of all buckets. */
  static List<ByteBuffer> parts(List<TaskBucket> buckets) {
    List<ByteBuffer> parts = new ArrayList<>();
    for (TaskBucket bucket : buckets) {
      ByteBuffer rows = ByteBuffer.allocate(bucket.rows().savedBytes());
      bucket.rows().save(rows);
      parts.add(rows.flip());
    }
    buckets.forEach(bucket -> parts.add(ByteBuffer.wrap(bucket.canonical().all())));
    return parts;
  }

  /** Returns the summary of a file that was written with the {@link #parts} of these buckets. */
  static TaskFile of(TaskFiles files, long number, List<TaskBucket> buckets) {
    TaskFile file = new TaskFile(files, number);
    for (TaskBucket bucket : buckets) {
      file.canonicalBytes += bucket.canonical().all().length;
      for (int row = 0; row < bucket.rows().size(); row++) {
        file.add(bucket.rows(), row);
      }
    }
    return file;
  }

  private void add(TaskRows rows, int row) {
    Kind kind = kinds.computeIfAbsent(rows.kind(row), any -> new Kind());
    kind.count++;
    kind.newest = Math.max(kind.newest, rows.created(row));
    oldest = Math.min(oldest, rows.created(row));
    firstCreateArrival = Math.min(firstCreateArrival, rows.createArrival(row));
    lastCreateArrival = Math.max(lastCreateArrival, rows.createArrival(row));
    lastChange = Math.max(lastChange, rows.changed(row));
    liveSum += rows.liveSum(row);
  }

  long number() {
    return number;
  }

  long liveSum() {
    return liveSum;
  }

  long canonicalBytes() {
    return canonicalBytes;
  }

  /** Returns the latest arrival number at which one of the tasks changed. */
  long lastChange() {
    return lastChange;
  }

  /** Returns the hybrid time of the oldest task. */
  long oldest() {
    return oldest;
  }

  /** Returns the hybrid time of the newest task that may match a filter; negative if none does. */
  long newest(TaskFilter filter) {
    return kinds.entrySet().stream()
        .filter(kind -> TaskRows.kindMayFit(kind.getKey(), filter))
        .mapToLong(kind -> kind.getValue().newest)
        .max()
        .orElse(-1);
  }

  long count(Predicate<TaskRows.Flags> test) {
    return kinds.entrySet().stream()
        .filter(kind -> test.test(TaskRows.flagsOf(kind.getKey())))
        .mapToLong(kind -> kind.getValue().count)
        .sum();
  }

  /** Returns false if the task created at this arrival number is definitely not in this file. */
  boolean mayHave(long createArrival) {
    return createArrival >= firstCreateArrival && createArrival <= lastCreateArrival;
  }

  boolean hasReturned(long key) {
    return Arrays.binarySearch(returned, key) >= 0;
  }

  /** Ignores one of this file's rows from now on. */
  void giveBack(TaskRows rows, int row) {
    int at = -Arrays.binarySearch(returned, rows.key(row)) - 1;
    returned = Arrays.copyOf(returned, returned.length + 1);
    System.arraycopy(returned, at, returned, at + 1, returned.length - 1 - at);
    returned[at] = rows.key(row);
    liveSum -= rows.liveSum(row);
    kinds.computeIfPresent(rows.kind(row), (same, kind) -> --kind.count == 0 ? null : kind);
  }

  boolean isEmpty() {
    return kinds.isEmpty();
  }

  /** Reads the rows of consecutive buckets; empty if the file is damaged. */
  Optional<List<TaskRows>> rows(int firstBucket, int buckets) {
    return files
        .read(number, firstBucket, buckets)
        .map(parts -> parts.stream().map(TaskRows::load).toList());
  }

  /** Reads the canonical bytes of a bucket's tasks; empty if the file is damaged. */
  Optional<CanonicalTasks> canonical(int bucket) {
    return files
        .read(number, TaskBucket.COUNT + bucket, 1)
        .map(
            parts -> {
              byte[] all = new byte[parts.get(0).remaining()];
              parts.get(0).get(all);
              CanonicalTasks tasks = new CanonicalTasks(all);
              return returned.length == 0 ? tasks : tasks.only(key -> !hasReturned(key));
            });
  }

  /** Returns the number of bytes that {@link #save} writes. */
  int savedBytes() {
    return NUMBERS * Long.BYTES
        + 2 * Integer.BYTES
        + kinds.size() * KIND_BYTES
        + returned.length * TaskKey.BYTES;
  }

  void save(ByteBuffer to) {
    to.putLong(number).putLong(oldest).putLong(firstCreateArrival).putLong(lastCreateArrival);
    to.putLong(lastChange).putLong(canonicalBytes).putLong(liveSum).putInt(kinds.size());
    kinds.forEach((bits, kind) -> to.putLong(bits).putLong(kind.count).putLong(kind.newest));
    to.putInt(returned.length);
    Arrays.stream(returned).forEach(to::putLong);
  }

  static TaskFile load(TaskFiles files, ByteBuffer from) {
    TaskFile file = new TaskFile(files, from.getLong());
    file.oldest = from.getLong();
    file.firstCreateArrival = from.getLong();
    file.lastCreateArrival = from.getLong();
    file.lastChange = from.getLong();
    file.canonicalBytes = from.getLong();
    file.liveSum = from.getLong();
    for (int left = from.getInt(); left > 0; left--) {
      Kind kind = new Kind();
      file.kinds.put(from.getLong(), kind);
      kind.count = from.getLong();
      kind.newest = from.getLong();
    }
    file.returned = new long[from.getInt()];
    Arrays.setAll(file.returned, any -> from.getLong());
    return file;
  }
}
