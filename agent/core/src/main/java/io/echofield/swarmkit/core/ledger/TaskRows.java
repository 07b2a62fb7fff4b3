package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.tree.IdSum;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * A table with one 64-byte summary row per task, sorted by key, so that lists and counts need not
 * recompute task states.
 *
 * <p>Strings are stored as hashes, so filters may give false positives. A task has a row even if
 * its create entry is unknown. Not thread-safe.
 */
final class TaskRows {
  /**
   * Number of longs per row: key; creation time and flags; last change and action; nodes; sum of
   * live entry IDs; arrival of the create entry; search signature.
   */
  private static final int WORDS_PER_ROW = 6 + SearchTerms.SIGNATURE_WORDS;

  private static final int TIME_SHIFT = 16;
  private static final int STATUS_MASK = 7;
  private static final int UNSETTLED = 8;
  private static final int KNOWN = 16;
  private static final int OPEN = 32;
  private static final int DOUBLE_RUN = 64;
  private static final int INTERNAL = 128;
  private static final int RECORD = 256;
  private static final int FLAGS_MASK = (1 << TIME_SHIFT) - 1;

  /** All statuses, indexed by their encoding in a row. */
  private static final List<TaskStatus> STATUSES = List.of(TaskStatus.values());

  /**
   * The status and flag bits by which rows are counted. They are 0 until the task's create entry is
   * known.
   */
  record Flags(int bits) {
    TaskStatus status() {
      return STATUSES.get(bits & STATUS_MASK);
    }

    /** Whether the task is accepted and not settled. */
    boolean isOpen() {
      return (bits & OPEN) != 0;
    }

    boolean doubleRun() {
      return (bits & DOUBLE_RUN) != 0;
    }

    boolean isInternal() {
      return (bits & INTERNAL) != 0;
    }

    /** Whether the task is one of the {@code TaskIndex.records}. */
    boolean isRecord() {
      return (bits & RECORD) != 0;
    }

    /** Whether the task is needed too often to be moved to a file, or has no create entry yet. */
    boolean staysInHeap() {
      return (bits & (UNSETTLED | RECORD)) != 0 || (bits & KNOWN) == 0;
    }

    /** Whether the task failed and has no attempt left. */
    boolean isPermanentlyFailed() {
      return status() == TaskStatus.FAILED && (bits & UNSETTLED) == 0;
    }
  }

  private long[] words = new long[0];
  private int size;

  /** Pairs of (flags, row count), so that counting need not scan all rows. */
  private int[] counts = new int[0];

  int size() {
    return size;
  }

  /** Returns the first 8 bytes of the key. */
  long key(int row) {
    return words[row * WORDS_PER_ROW];
  }

  Flags flags(int row) {
    return new Flags((int) words[row * WORDS_PER_ROW + 1] & FLAGS_MASK);
  }

  /** Returns the flags and the action of a row as one number. */
  long kind(int row) {
    return pair(
        (int) words[row * WORDS_PER_ROW + 1] & FLAGS_MASK, (int) words[row * WORDS_PER_ROW + 2]);
  }

  static Flags flagsOf(long kind) {
    return new Flags((int) (kind >>> Integer.SIZE));
  }

  long createArrival(int row) {
    return words[row * WORDS_PER_ROW + 5];
  }

  /**
   * Returns the arrival number of a task's first create entry, which stays live; 0 if there is
   * none.
   */
  static long createArrival(List<StoredEntry> live) {
    long first = 0;
    for (StoredEntry stored : live) {
      if (stored.entry().body() instanceof Body.Create
          && (first == 0 || stored.arrival() < first)) {
        first = stored.arrival();
      }
    }
    return first;
  }

  /** Returns the task's creation time, as hybrid time bits. */
  long createdTime(int row) {
    return words[row * WORDS_PER_ROW + 1] >>> TIME_SHIFT;
  }

  boolean isUnsettled(int row) {
    return hasFlag(row, UNSETTLED);
  }

  /** Returns whether the task's create entry is known. */
  boolean isCreateKnown(int row) {
    return hasFlag(row, KNOWN);
  }

  private boolean hasFlag(int row, int flag) {
    return (words[row * WORDS_PER_ROW + 1] & flag) != 0;
  }

  /** Returns the arrival number at which the row last changed. */
  long changedArrival(int row) {
    return words[row * WORDS_PER_ROW + 2] >>> Integer.SIZE;
  }

  long count(Predicate<Flags> test) {
    long count = 0;
    for (int at = 0; at < counts.length; at += 2) {
      count += (counts[at] & KNOWN) != 0 && test.test(new Flags(counts[at])) ? counts[at + 1] : 0;
    }
    return count;
  }

  private void adjustCount(int row, int delta) {
    int flags = (int) words[row * WORDS_PER_ROW + 1] & FLAGS_MASK;
    int at = 0;
    while (at < counts.length && counts[at] != flags) {
      at += 2;
    }
    if (at == counts.length) {
      counts = Arrays.copyOf(counts, at + 2);
      counts[at] = flags;
    }
    counts[at + 1] += delta;
  }

  /** Returns the low 64 bits of the sum of all live entry IDs. */
  long liveSum() {
    long sum = 0;
    for (int row = 0; row < size; row++) {
      sum += liveSum(row);
    }
    return sum;
  }

  long liveSum(int row) {
    return words[row * WORDS_PER_ROW + 4];
  }

  static long liveSum(List<StoredEntry> live) {
    return live.stream().mapToLong(stored -> IdSum.of(stored.entry().id().bytes()).w3()).sum();
  }

  /** Returns the row of a task, negative if there is none. */
  int find(TaskKey key) {
    return find(key.bytes().longAt(0));
  }

  /** Returns whether a task may match the filter; false if it certainly does not. */
  boolean mayMatch(int row, TaskFilter filter) {
    return isCreateKnown(row)
        && kindMayMatch(kind(row), filter)
        && (filter.nodes().isEmpty() || mayMatchNodes(row, filter.nodes().get()));
  }

  /** Returns whether tasks of a {@link #kind} may match the filter. */
  static boolean kindMayMatch(long kind, TaskFilter filter) {
    int flags = (int) (kind >>> Integer.SIZE);
    return (filter.includeInternal() || (flags & INTERNAL) == 0)
        && (filter.status().isEmpty() || filter.status().get() == STATUSES.get(flags & STATUS_MASK))
        && (filter.action().isEmpty() || filter.action().get().text().hashCode() == (int) kind);
  }

  /** Returns whether a task may match all search words; false if it certainly does not. */
  boolean mayMatchSearch(int row, SearchTerms wanted) {
    return wanted.mayMatch(key(row), words, row * WORDS_PER_ROW + 6);
  }

  private boolean mayMatchNodes(int row, Set<String> nodes) {
    int placement = (int) (words[row * WORDS_PER_ROW + 3] >>> Integer.SIZE);
    int holder = (int) words[row * WORDS_PER_ROW + 3];
    for (String node : nodes) {
      if (node.hashCode() == placement || node.hashCode() == holder) {
        return true;
      }
    }
    return false;
  }

  /**
   * Adds or replaces the row of a task.
   *
   * @param arrivals the number of the last arrival
   */
  void put(TaskKey key, List<StoredEntry> live, Optional<TaskView> view, long arrivals) {
    long[] row = new long[WORDS_PER_ROW];
    row[0] = key.bytes().longAt(0);
    row[4] = liveSum(live);
    row[5] = createArrival(live);
    int action = 0;
    if (view.isPresent()) {
      TaskView task = view.get();
      row[1] = task.create().hlc().bits() << TIME_SHIFT | flagBits(task);
      row[3] = pair(TaskFilter.placement(task).hashCode(), TaskFilter.holder(task).hashCode());
      action = task.body().action().text().hashCode();
      System.arraycopy(SearchTerms.signature(task), 0, row, 6, SearchTerms.SIGNATURE_WORDS);
    }
    int old = find(row[0]);
    boolean same =
        old >= 0
            && (words[old * WORDS_PER_ROW + 1] | RECORD) == (row[1] | RECORD)
            && words[old * WORDS_PER_ROW + 3] == row[3];
    row[2] = pair((int) (same ? changedArrival(old) : arrivals), action);
    put(row, 0);
  }

  /** Copies a row from another table, replacing any row with the same key. */
  void copy(TaskRows from, int row) {
    put(from.words, row * WORDS_PER_ROW);
  }

  private void put(long[] row, int offset) {
    int at = find(row[offset]);
    if (at < 0) {
      at = -at - 1;
      insert(at);
    } else {
      adjustCount(at, -1);
    }
    System.arraycopy(row, offset, words, at * WORDS_PER_ROW, WORDS_PER_ROW);
    adjustCount(at, 1);
  }

  /** Returns a copy with the rows that match a predicate. */
  TaskRows filter(IntPredicate test) {
    TaskRows some = new TaskRows();
    some.words = new long[size * WORDS_PER_ROW];
    for (int row = 0; row < size; row++) {
      if (test.test(row)) {
        System.arraycopy(
            words, row * WORDS_PER_ROW, some.words, some.size * WORDS_PER_ROW, WORDS_PER_ROW);
        some.adjustCount(some.size++, 1);
      }
    }
    some.words = Arrays.copyOf(some.words, some.size * WORDS_PER_ROW);
    return some;
  }

  /**
   * Clears a task's record flag until its row is next updated; returns whether the flag was set.
   */
  boolean markOutdated(TaskKey key) {
    int row = find(key);
    if (row < 0 || !hasFlag(row, RECORD)) {
      return false;
    }
    adjustCount(row, -1);
    words[row * WORDS_PER_ROW + 1] &= ~(long) RECORD;
    adjustCount(row, 1);
    return true;
  }

  private static int flagBits(TaskView task) {
    return STATUSES.indexOf(task.status())
        | KNOWN
        | (task.isSettled() ? 0 : UNSETTLED)
        | (task.isSettled() || !task.accepted() ? 0 : OPEN)
        | (task.doubleRun() ? DOUBLE_RUN : 0)
        | (InternalTasks.isInternal(task) ? INTERNAL : 0)
        | (InternalTasks.isRecord(task.body().action()) ? RECORD : 0);
  }

  private static long pair(int high, int low) {
    return (long) high << Integer.SIZE | Integer.toUnsignedLong(low);
  }

  /**
   * Returns the row of a key, or its insertion point as in {@link Arrays#binarySearch(long[],
   * long)}.
   */
  int find(long key) {
    int low = 0;
    int high = size - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      int order = Long.compareUnsigned(key(middle), key);
      if (order == 0) {
        return middle;
      }
      low = order < 0 ? middle + 1 : low;
      high = order < 0 ? high : middle - 1;
    }
    return -low - 1;
  }

  private void insert(int row) {
    if (words.length < (size + 1) * WORDS_PER_ROW) {
      words = Arrays.copyOf(words, (size + 4 + size / 4) * WORDS_PER_ROW);
    }
    System.arraycopy(
        words, row * WORDS_PER_ROW, words, (row + 1) * WORDS_PER_ROW, (size - row) * WORDS_PER_ROW);
    size++;
  }

  /** Returns the number of bytes that {@link #save} writes. */
  int savedBytes() {
    return Integer.BYTES + size * WORDS_PER_ROW * Long.BYTES;
  }

  void save(ByteBuffer to) {
    to.putInt(size);
    for (int i = 0; i < size * WORDS_PER_ROW; i++) {
      to.putLong(words[i]);
    }
  }

  static TaskRows load(ByteBuffer from) {
    int size = from.getInt();
    TaskRows rows = new TaskRows();
    rows.words = new long[size * WORDS_PER_ROW];
    rows.size = size;
    for (int i = 0; i < rows.words.length; i++) {
      rows.words[i] = from.getLong();
    }
    for (int row = 0; row < size; row++) {
      rows.adjustCount(row, 1);
    }
    return rows;
  }
}
