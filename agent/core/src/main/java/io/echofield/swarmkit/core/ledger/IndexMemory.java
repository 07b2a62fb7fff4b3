package io.echofield.swarmkit.core.ledger;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * Saves snapshots of a ledger's computed task states, and restores them in a later ledger on the
 * same store. Not thread-safe.
 */
public final class IndexMemory {
  /**
   * Maximum number of entries added since a snapshot for it to be restored. With more, recomputing
   * the newest tasks gives the first answer sooner.
   */
  private static final int RECALL_ENTRIES_MAX = 100_000;

  /**
   * Version of the snapshot format. Increment it whenever rows or task states change their meaning.
   */
  private static final int MEMORY_FORMAT = 8;

  private static final int MEMORY_HEAD_BYTES = Integer.BYTES + 3 * Long.BYTES;

  private final Ledger ledger;

  IndexMemory(Ledger ledger) {
    this.ledger = ledger;
  }

  /**
   * Keeps finished tasks in files from now on, and restores the task states that were saved there.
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

  /**
   * Adopts the task files of a ledger whose uncommitted changes were discarded, unless this ledger
   * already has task files.
   */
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
   * Restores the task states that an earlier process computed, if the snapshot belongs to this
   * store and is recent enough.
   *
   * <p>The snapshot's live entries are checked against the store before use, so a wrong snapshot
   * only costs time.
   *
   * @param memory a snapshot from {@link #remember}
   * @return the last arrival number in the snapshot; 0 if the snapshot is rejected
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
