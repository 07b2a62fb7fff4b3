package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.TaskKey;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * The finished tasks that were moved from the heap to {@link TaskFile}s. A task is either in heap
 * or in one file.
 *
 * <p>The newest tasks of each status stay in heap, so first pages of lists read no file. After a
 * failed read all results are incomplete, and {@link #isDamaged} says so. Not thread-safe.
 */
final class FiledTasks {
  /**
   * Number of damaged files after which the disk is considered unreliable and no more files are
   * written.
   */
  private static final int DAMAGED_FILES_MAX = 3;

  /**
   * Size limits, in tasks. A task takes about 140 bytes, in the heap or in a file.
   *
   * @param fileTasks number of movable tasks at which a file is written
   * @param newestTasks number of newest tasks that stay in the heap for each combination of flags
   * @param waitingTasksMax number of tasks waiting for disk space at which indexing of older tasks
   *     pauses
   */
  record Sizes(int fileTasks, int newestTasks, int waitingTasksMax) {
    static final Sizes DEFAULT = new Sizes(16_384, 1_024, 131_072);
  }

  private Optional<TaskFiles> storage = Optional.empty();
  private Sizes sizes = Sizes.DEFAULT;
  private final List<TaskFile> files = new ArrayList<>();
  private long canonicalBytes;
  private boolean damaged;
  private int damageCount;
  private boolean outOfSpace;

  /** Sets the storage for task files. Without it, all tasks stay in the heap. */
  void setStorage(TaskFiles newStorage, Sizes newSizes) {
    storage = Optional.of(newStorage);
    sizes = newSizes;
  }

  Optional<TaskFiles> storage() {
    return storage;
  }

  Sizes sizes() {
    return sizes;
  }

  List<Long> fileNumbers() {
    return files.stream().map(TaskFile::number).toList();
  }

  boolean isDamaged() {
    return damaged;
  }

  /** Whether the last {@link #spillFrom} had to leave too many tasks in heap. */
  boolean isOutOfSpace() {
    return outOfSpace;
  }

  void clear() {
    damageCount += damaged ? 1 : 0;
    damaged = false;
    outOfSpace = false;
    files.clear();
    canonicalBytes = 0;
  }

  /**
   * Moves one file's worth of the oldest finished tasks out of the heap, if there are enough.
   *
   * @param unreadTo tasks created up to this arrival number stay in the heap
   * @return whether a file was written
   */
  boolean spillFrom(List<TaskBucket> buckets, long unreadTo) {
    outOfSpace = false;
    long finished =
        buckets.stream().mapToLong(b -> b.rows().count(flags -> !flags.staysInHeap())).sum();
    if (storage.isEmpty() || finished < sizes.fileTasks()) {
      return false;
    }
    SpillSelection choice = new SpillSelection(buckets, unreadTo);
    if (choice.movableCount < sizes.fileTasks()) {
      return false;
    }
    List<TaskBucket> moved = new ArrayList<>();
    OptionalLong number =
        damageCount >= DAMAGED_FILES_MAX
            ? OptionalLong.empty()
            : storage
                .get()
                .add(() -> {
                  buckets.forEach(each -> moved.add(each.filter(choice.selectedRows(each.rows()))));
                  return TaskFile.parts(moved);
                });
    if (number.isEmpty()) {
      outOfSpace = choice.movableCount >= sizes.waitingTasksMax();
      return false;
    }
    add(TaskFile.of(storage.get(), number.getAsLong(), moved));
    buckets.forEach(each -> each.keepOnly(choice.selectedRows(each.rows()).negate()));
    return true;
  }

  private void add(TaskFile file) {
    files.add(file);
    canonicalBytes += file.canonicalBytes();
  }

  /** Selects the tasks for the next file. */
  private final class SpillSelection {
    private final long unreadTo;

    /**
     * For each combination of flags, the hybrid time of the newest task that may leave the heap.
     */
    private final SortedMap<Integer, Long> newestMovableByFlags = new TreeMap<>();

    private final int movableCount;

    /** The hybrid time of the newest task selected for the file. */
    private final long cutoffTime;

    SpillSelection(List<TaskBucket> buckets, long unreadTo) {
      this.unreadTo = unreadTo;
      SortedMap<Integer, LongStream.Builder> times = new TreeMap<>();
      for (TaskBucket bucket : buckets) {
        TaskRows rows = bucket.rows();
        for (int row = 0; row < rows.size(); row++) {
          if (isMovable(rows, row)) {
            times
                .computeIfAbsent(rows.flags(row).bits(), any -> LongStream.builder())
                .add(rows.createdTime(row));
          }
        }
      }
      LongStream.Builder older = LongStream.builder();
      times.forEach((flags, ofFlags) -> {
        long[] sorted = ofFlags.build().sorted().toArray();
        for (int i = 0; i < sorted.length - sizes.newestTasks(); i++) {
          older.add(sorted[i]);
          newestMovableByFlags.put(flags, sorted[i]);
        }
      });
      long[] all = older.build().sorted().toArray();
      movableCount = all.length;
      cutoffTime = movableCount < sizes.fileTasks() ? -1 : all[sizes.fileTasks() - 1];
    }

    private boolean isMovable(TaskRows rows, int row) {
      return !rows.flags(row).staysInHeap() && rows.createArrival(row) > unreadTo;
    }

    IntPredicate selectedRows(TaskRows rows) {
      return row ->
          isMovable(rows, row)
              && rows.createdTime(row) <= cutoffTime
              && rows.createdTime(row)
                  <= newestMovableByFlags.getOrDefault(rows.flags(row).bits(), -1L);
    }
  }

  /** Moves the row of a task back to the heap, if it is in a file. */
  void moveToHeap(TaskKey key, long createArrival, TaskRows heap) {
    find(key, file -> file.mayContain(createArrival))
        .ifPresent(found -> {
          heap.copy(found.rows(), found.row());
          found.file().markMovedToHeap(found.rows(), found.row());
          if (found.file().isEmpty()) {
            files.remove(found.file());
            canonicalBytes -= found.file().canonicalBytes();
          }
        });
  }

  private record RowLocation(TaskFile file, TaskRows rows, int row) {}

  private Optional<RowLocation> find(TaskKey key, Predicate<TaskFile> mayHave) {
    for (TaskFile file : files) {
      if (mayHave.test(file) && !file.isMovedToHeap(key.bytes().longAt(0))) {
        for (TaskRows rows :
            markDamagedIfEmpty(file.rows(TaskBucket.indexOf(key), 1)).orElse(List.of())) {
          if (rows.find(key) >= 0) {
            return Optional.of(new RowLocation(file, rows, rows.find(key)));
          }
        }
      }
    }
    return Optional.empty();
  }

  /** Fills a page from the files that may contain matching tasks. */
  void fill(TaskPage page) {
    record Candidate(TaskFile file, long newest) {}
    List<Candidate> newestFirst =
        files.stream()
            .map(file -> new Candidate(file, file.newestTime(page.filter())))
            .filter(each -> each.newest() >= 0)
            .sorted(Comparator.comparingLong(Candidate::newest).reversed())
            .toList();
    for (Candidate each : newestFirst) {
      if (page.mayIncludeSettled(each.file().oldestTime(), each.newest())) {
        LongPredicate returned = each.file()::isMovedToHeap;
        for (TaskRows rows :
            markDamagedIfEmpty(each.file().rows(0, TaskBucket.COUNT)).orElse(List.of())) {
          page.offer(rows, row -> !returned.test(rows.key(row)));
        }
      }
    }
  }

  /** Reads a bucket's canonical bytes from all files. */
  List<CanonicalTasks> canonical(int bucket) {
    List<CanonicalTasks> all = new ArrayList<>();
    files.forEach(file -> markDamagedIfEmpty(file.canonical(bucket)).ifPresent(all::add));
    return all;
  }

  private <T> Optional<T> markDamagedIfEmpty(Optional<T> read) {
    damaged |= read.isEmpty();
    return read;
  }

  /** Returns the average number of canonical bytes per bucket, over all files. */
  long bucketBytes() {
    return canonicalBytes / TaskBucket.COUNT;
  }

  long count(Predicate<TaskRows.Flags> test) {
    return files.stream().mapToLong(file -> file.count(test)).sum();
  }

  long liveSum() {
    return files.stream().mapToLong(TaskFile::liveSum).sum();
  }

  /** Returns the latest arrival number at which a task in a file changed; 0 without files. */
  long lastChange() {
    return files.stream().mapToLong(TaskFile::lastChange).max().orElse(0);
  }

  /** Returns the number of bytes that {@link #save} writes. */
  int savedBytes() {
    return Integer.BYTES + files.stream().mapToInt(TaskFile::savedBytes).sum();
  }

  void save(ByteBuffer to) {
    to.putInt(files.size());
    files.forEach(file -> file.save(to));
  }

  /** Replaces the file summaries with saved ones. Returns false if a file is missing. */
  boolean load(ByteBuffer from) {
    clear();
    int saved = from.getInt();
    for (int i = 0; i < saved && storage.isPresent(); i++) {
      add(TaskFile.load(storage.get(), from));
    }
    return files.size() == saved
        && files.stream().allMatch(file -> storage.get().has(file.number()));
  }
}
