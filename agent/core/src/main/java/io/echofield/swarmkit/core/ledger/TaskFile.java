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
  private static final int HEADER_LONGS = 7;
  private static final int KIND_BYTES = 3 * Long.BYTES;

  /** Summary of the tasks with the same flags and action. */
  private static final class KindSummary {
    private long count;
    private long newestTime;
  }

  // Set at construction.
  private final TaskFiles files;
  private final long number;

  /** The summary for each {@link TaskRows#kind}. */
  private final SortedMap<Long, KindSummary> summaryByKind = new TreeMap<>();

  // Aggregates over all tasks written to the file.
  private long oldestTime = Long.MAX_VALUE;
  private long firstCreateArrival = Long.MAX_VALUE;
  private long lastCreateArrival;
  private long lastChange;
  private long canonicalBytes;

  private long liveSum;

  /** Keys of the tasks that returned to the heap, sorted. */
  private long[] movedKeys = new long[0];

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
    buckets.forEach(bucket -> parts.add(ByteBuffer.wrap(bucket.canonical().toBytes())));
    return parts;
  }

  /** Returns the summary of a file that was written with the {@link #parts} of these buckets. */
  static TaskFile of(TaskFiles files, long number, List<TaskBucket> buckets) {
    TaskFile file = new TaskFile(files, number);
    for (TaskBucket bucket : buckets) {
      file.canonicalBytes += bucket.canonical().toBytes().length;
      for (int row = 0; row < bucket.rows().size(); row++) {
        file.add(bucket.rows(), row);
      }
    }
    return file;
  }

  private void add(TaskRows rows, int row) {
    KindSummary kind = summaryByKind.computeIfAbsent(rows.kind(row), any -> new KindSummary());
    kind.count++;
    kind.newestTime = Math.max(kind.newestTime, rows.createdTime(row));
    oldestTime = Math.min(oldestTime, rows.createdTime(row));
    firstCreateArrival = Math.min(firstCreateArrival, rows.createArrival(row));
    lastCreateArrival = Math.max(lastCreateArrival, rows.createArrival(row));
    lastChange = Math.max(lastChange, rows.changedArrival(row));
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
  long oldestTime() {
    return oldestTime;
  }

  /** Returns the hybrid time of the newest task that may match a filter; negative if none does. */
  long newestTime(TaskFilter filter) {
    return summaryByKind.entrySet().stream()
        .filter(kind -> TaskRows.kindMayMatch(kind.getKey(), filter))
        .mapToLong(kind -> kind.getValue().newestTime)
        .max()
        .orElse(-1);
  }

  long count(Predicate<TaskRows.Flags> test) {
    return summaryByKind.entrySet().stream()
        .filter(kind -> test.test(TaskRows.flagsOf(kind.getKey())))
        .mapToLong(kind -> kind.getValue().count)
        .sum();
  }

  /** Returns false if the task created at this arrival number is definitely not in this file. */
  boolean mayContain(long createArrival) {
    return createArrival >= firstCreateArrival && createArrival <= lastCreateArrival;
  }

  boolean isMovedToHeap(long key) {
    return Arrays.binarySearch(movedKeys, key) >= 0;
  }

  /** Marks a row as moved to the heap, so that its copy in this file is ignored. */
  void markMovedToHeap(TaskRows rows, int row) {
    int at = -Arrays.binarySearch(movedKeys, rows.key(row)) - 1;
    movedKeys = Arrays.copyOf(movedKeys, movedKeys.length + 1);
    System.arraycopy(movedKeys, at, movedKeys, at + 1, movedKeys.length - 1 - at);
    movedKeys[at] = rows.key(row);
    liveSum -= rows.liveSum(row);
    summaryByKind.computeIfPresent(rows.kind(row), (same, kind) -> --kind.count == 0 ? null : kind);
  }

  boolean isEmpty() {
    return summaryByKind.isEmpty();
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
        .map(parts -> {
          byte[] all = new byte[parts.getFirst().remaining()];
          parts.getFirst().get(all);
          CanonicalTasks tasks = new CanonicalTasks(all);
          return movedKeys.length == 0 ? tasks : tasks.filter(key -> !isMovedToHeap(key));
        });
  }

  /** Returns the number of bytes that {@link #save} writes. */
  int savedBytes() {
    return HEADER_LONGS * Long.BYTES
        + 2 * Integer.BYTES
        + summaryByKind.size() * KIND_BYTES
        + movedKeys.length * TaskKey.BYTES;
  }

  void save(ByteBuffer to) {
    to.putLong(number).putLong(oldestTime).putLong(firstCreateArrival).putLong(lastCreateArrival);
    to.putLong(lastChange).putLong(canonicalBytes).putLong(liveSum).putInt(summaryByKind.size());
    summaryByKind.forEach(
        (bits, kind) -> to.putLong(bits).putLong(kind.count).putLong(kind.newestTime));
    to.putInt(movedKeys.length);
    Arrays.stream(movedKeys).forEach(to::putLong);
  }

  static TaskFile load(TaskFiles files, ByteBuffer from) {
    TaskFile file = new TaskFile(files, from.getLong());
    file.oldestTime = from.getLong();
    file.firstCreateArrival = from.getLong();
    file.lastCreateArrival = from.getLong();
    file.lastChange = from.getLong();
    file.canonicalBytes = from.getLong();
    file.liveSum = from.getLong();
    for (int left = from.getInt(); left > 0; left--) {
      KindSummary kind = new KindSummary();
      file.summaryByKind.put(from.getLong(), kind);
      kind.count = from.getLong();
      kind.newestTime = from.getLong();
    }
    file.movedKeys = new long[from.getInt()];
    Arrays.setAll(file.movedKeys, any -> from.getLong());
    return file;
  }
}
