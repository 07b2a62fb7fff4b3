package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.tree.IdSum;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * One row for each task, so that lists and counts need not compute it: 56 bytes, in the order of
 * keys.
 *
 * <p>Texts are stored as hashes: a row that seems to fit a filter may not fit. A key also has a row
 * if the create of its task is unknown. One thread.
 */
final class TaskRows {
  /**
   * Key; time of creation and flags; change and action; nodes; sum of live entries; mark of words.
   */
  static final int WORDS = 5 + SearchTerms.MARK_WORDS;

  private static final int TIME_SHIFT = 16;
  private static final int STATUS_MASK = 7;
  private static final int UNSETTLED = 8;
  private static final int KNOWN = 16;
  private static final int OPEN = 32;
  private static final int DOUBLE_RUN = 64;
  private static final int INTERNAL = 128;

  /** Statuses by their numbers in rows. */
  private static final List<TaskStatus> STATUSES = List.of(TaskStatus.values());

  /** What rows are counted by. Only tasks whose create is known have flags. */
  record Flags(int bits) {
    TaskStatus status() {
      return STATUSES.get(bits & STATUS_MASK);
    }

    /** Whether the task is accepted and not settled. */
    boolean open() {
      return (bits & OPEN) != 0;
    }

    boolean doubleRun() {
      return (bits & DOUBLE_RUN) != 0;
    }

    boolean internal() {
      return (bits & INTERNAL) != 0;
    }

    /** Whether the task failed and has no attempt left. */
    boolean givenUp() {
      return status() == TaskStatus.FAILED && (bits & UNSETTLED) == 0;
    }
  }

  private long[] words = new long[0];
  private int size;

  /** Pairs of flags and the number of rows with them, so that counts need not read all rows. */
  private int[] counts = new int[0];

  int size() {
    return size;
  }

  /** Returns the first 8 bytes of the key. */
  long key(int row) {
    return words[row * WORDS];
  }

  /** Returns the hybrid time of the create. */
  long created(int row) {
    return words[row * WORDS + 1] >>> TIME_SHIFT;
  }

  boolean unsettled(int row) {
    return has(row, UNSETTLED);
  }

  /** Returns whether the create is known. */
  boolean known(int row) {
    return has(row, KNOWN);
  }

  private boolean has(int row, int flag) {
    return (words[row * WORDS + 1] & flag) != 0;
  }

  /** Returns the arrival number at which the row last changed. */
  long changed(int row) {
    return words[row * WORDS + 2] >>> Integer.SIZE;
  }

  private TaskStatus status(int row) {
    return STATUSES.get((int) words[row * WORDS + 1] & STATUS_MASK);
  }

  long count(Predicate<Flags> test) {
    long count = 0;
    for (int at = 0; at < counts.length; at += 2) {
      count += (counts[at] & KNOWN) != 0 && test.test(new Flags(counts[at])) ? counts[at + 1] : 0;
    }
    return count;
  }

  private void tally(int row, int more) {
    int flags = (int) words[row * WORDS + 1] & ((1 << TIME_SHIFT) - 1);
    int at = 0;
    while (at < counts.length && counts[at] != flags) {
      at += 2;
    }
    if (at == counts.length) {
      counts = Arrays.copyOf(counts, at + 2);
      counts[at] = flags;
    }
    counts[at + 1] += more;
  }

  /** The lowest word of the sum of all live entries. */
  long liveSum() {
    long sum = 0;
    for (int row = 0; row < size; row++) {
      sum += words[row * WORDS + 4];
    }
    return sum;
  }

  static long liveSum(List<StoredEntry> live) {
    return live.stream().mapToLong(stored -> IdSum.of(stored.entry().id().bytes()).w3()).sum();
  }

  /** Returns the row of a task, negative if there is none. */
  int find(TaskKey key) {
    return find(key.bytes().longAt(0));
  }

  /** Returns whether a task may fit the filter; false if it certainly does not. */
  boolean mayFit(int row, TaskFilter filter) {
    int action = (int) words[row * WORDS + 2];
    return known(row)
        && (filter.internal() || !has(row, INTERNAL))
        && (filter.status().isEmpty() || filter.status().get() == status(row))
        && (filter.action().isEmpty() || filter.action().get().text().hashCode() == action)
        && (filter.nodes().isEmpty() || mayBeAt(row, filter.nodes().get()));
  }

  /** Returns whether a task may have all words; false if it certainly does not. */
  boolean mayHave(int row, SearchTerms wanted) {
    return wanted.mayBeIn(key(row), words, row * WORDS + 5);
  }

  private boolean mayBeAt(int row, Set<String> nodes) {
    int place = (int) (words[row * WORDS + 3] >>> Integer.SIZE);
    int holder = (int) words[row * WORDS + 3];
    for (String node : nodes) {
      if (node.hashCode() == place || node.hashCode() == holder) {
        return true;
      }
    }
    return false;
  }

  /**
   * Adds or replaces the row of a task.
   *
   * @param before rows that may have its earlier row; perhaps these
   * @param arrivals the number of the last arrival
   */
  void put(
      TaskKey key,
      List<StoredEntry> live,
      Optional<TaskView> view,
      TaskRows before,
      long arrivals) {
    long[] row = new long[WORDS];
    row[0] = key.bytes().longAt(0);
    row[4] = liveSum(live);
    int action = 0;
    if (view.isPresent()) {
      TaskView task = view.get();
      row[1] = task.create().hlc().bits() << TIME_SHIFT | flags(task);
      row[3] = pair(TaskFilter.place(task).hashCode(), TaskFilter.holder(task).hashCode());
      action = task.body().action().text().hashCode();
      System.arraycopy(SearchTerms.mark(task), 0, row, 5, SearchTerms.MARK_WORDS);
    }
    int old = before.find(row[0]);
    boolean same =
        old >= 0
            && before.words[old * WORDS + 1] == row[1]
            && before.words[old * WORDS + 3] == row[3];
    row[2] = pair((int) (same ? before.changed(old) : arrivals), action);
    int at = find(row[0]);
    if (at < 0) {
      at = -at - 1;
      insert(at);
    } else {
      tally(at, -1);
    }
    System.arraycopy(row, 0, words, at * WORDS, WORDS);
    tally(at, 1);
  }

  private static int flags(TaskView task) {
    return STATUSES.indexOf(task.status())
        | KNOWN
        | (task.settled() ? 0 : UNSETTLED)
        | (task.settled() || !task.counts() ? 0 : OPEN)
        | (task.doubleRun() ? DOUBLE_RUN : 0)
        | (InternalTasks.has(task) ? INTERNAL : 0);
  }

  private static long pair(int high, int low) {
    return (long) high << Integer.SIZE | Integer.toUnsignedLong(low);
  }

  /**
   * Returns the row of a key, or its insertion point as in {@link Arrays#binarySearch(long[],
   * long)}.
   */
  private int find(long key) {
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
    if (words.length < (size + 1) * WORDS) {
      words = Arrays.copyOf(words, (size + 4 + size / 4) * WORDS);
    }
    System.arraycopy(words, row * WORDS, words, (row + 1) * WORDS, (size - row) * WORDS);
    size++;
  }

  /** Writes {@link #size} times {@value #WORDS} words. */
  void save(ByteBuffer to) {
    for (int i = 0; i < size * WORDS; i++) {
      to.putLong(words[i]);
    }
  }

  static TaskRows load(ByteBuffer from, int size) {
    TaskRows rows = new TaskRows();
    rows.words = new long[size * WORDS];
    rows.size = size;
    for (int i = 0; i < rows.words.length; i++) {
      rows.words[i] = from.getLong();
    }
    for (int row = 0; row < size; row++) {
      rows.tally(row, 1);
    }
    return rows;
  }
}
