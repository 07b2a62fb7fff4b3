package io.echofield.swarmkit.core.ledger;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * Passes a ledger's computed task states to files, and to a later ledger on the same store. One
 * thread.
 */
public final class IndexMemory {
  /**
   * Most entries that may have arrived after an earlier process saved its task states. With more,
   * computing the newest tasks again gives the first answer sooner.
   */
  private static final int RECALL_ENTRIES_MAX = 100_000;

  /**
   * Format of {@link #remember}: a new number whenever rows or task states change their meaning.
   */
  private static final int MEMORY_FORMAT = 8;

  private static final int MEMORY_HEAD_BYTES = Integer.BYTES + 3 * Long.BYTES;

  private final Ledger ledger;

  IndexMemory(Ledger ledger) {
    this.ledger = ledger;
  }

  /**
   * Keeps finished tasks in files from now on, and recalls the task states that were saved there.
   *
   * @return as {@link #recall}
   */
  public long use(TaskFiles files) {
    return use(files, FiledTasks.Sizes.USUAL);
  }

  long use(TaskFiles files, FiledTasks.Sizes sizes) {
    ledger.index().filed().use(files, sizes);
    return files.memory().map(this::recall).orElse(0L);
  }

  /** Returns the numbers of the files that {@link #remember} refers to. */
  public List<Long> taskFiles() {
    return ledger.index().filed().numbers();
  }

  /** Continues with the task states of another ledger on the same, fully committed store. */
  public void takeOver(Ledger earlier) {
    FiledTasks filed = earlier.index().filed();
    filed.port().ifPresent(files -> ledger.index().filed().use(files, filed.sizes()));
    long unused = recall(earlier.memory().remember());
  }

  /** Uses the task files of a ledger whose uncommitted changes are void, unless it has them. */
  public void resume(Ledger earlier) {
    FiledTasks filed = earlier.index().filed();
    if (ledger.index().filed().port().isEmpty() && filed.port().isPresent()) {
      long unused = use(filed.port().get(), filed.sizes());
    }
  }

  /**
   * Returns the task states computed so far, for {@link #recall} in a later process. Without them
   * that process computes every task before it can return the ledger hash or list old tasks.
   */
  public ByteBuffer remember() {
    ByteBuffer memory =
        ByteBuffer.allocate(MEMORY_HEAD_BYTES + ledger.index().savedBytes())
            .putInt(MEMORY_FORMAT)
            .putLong(ledger.standing())
            .putLong(ledger.arrivals())
            .putLong(idAt(ledger.arrivals()));
    ledger.index().save(memory);
    return memory.flip();
  }

  /**
   * Takes the task states that an earlier process computed, if they are of this store and not too
   * many entries came since.
   *
   * <p>Before they are used, their live entries are compared with those of the store: a wrong
   * memory costs time and nothing else.
   *
   * @param memory from {@link #remember}
   * @return the last arrival that it includes, 0 if it is refused
   */
  public long recall(ByteBuffer memory) {
    if (memory.getInt() != MEMORY_FORMAT) {
      return 0;
    }
    long standing = memory.getLong();
    long last = memory.getLong();
    long lastId = memory.getLong();
    boolean valid =
        standing == ledger.standing() && last <= ledger.arrivals() && lastId == idAt(last);
    return ledger.index().recall(memory, valid, RECALL_ENTRIES_MAX);
  }

  /** Returns the beginning of an entry's ID, 0 if there is none at this arrival. */
  private long idAt(long arrival) {
    return ledger.reader().arrivals(arrival - 1, 1).stream()
        .filter(stored -> stored.arrival() == arrival)
        .mapToLong(stored -> stored.entry().id().bytes().longAt(0))
        .findFirst()
        .orElse(0);
  }
}
