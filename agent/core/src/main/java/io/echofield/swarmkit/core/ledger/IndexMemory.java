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
  private static final int SNAPSHOT_LAG_ENTRIES_MAX = 100_000;

  /**
   * Version of the snapshot format. Increment it whenever rows or task states change their meaning.
   */
  private static final int SNAPSHOT_FORMAT = 8;

  private static final int SNAPSHOT_HEADER_BYTES = Integer.BYTES + 3 * Long.BYTES;

  private final Ledger ledger;

  IndexMemory(Ledger ledger) {
    this.ledger = ledger;
  }

  /**
   * Keeps finished tasks in files from now on, and restores the task states that were saved there.
   *
   * @return as {@link #restore}
   */
  public long attachFiles(TaskFiles files) {
    return attachFiles(files, FiledTasks.Sizes.DEFAULT);
  }

  long attachFiles(TaskFiles files, FiledTasks.Sizes sizes) {
    ledger.index().filedTasks().setStorage(files, sizes);
    return files.loadSnapshot().map(this::restore).orElse(0L);
  }

  /** Returns the numbers of the files that {@link #snapshot} refers to. */
  public List<Long> taskFiles() {
    return ledger.index().filedTasks().fileNumbers();
  }

  /**
   * Adopts the task states of an earlier ledger instance. Both must use the same, fully committed
   * store.
   */
  public void takeOver(Ledger earlier) {
    FiledTasks filed = earlier.index().filedTasks();
    filed
        .storage()
        .ifPresent(files -> ledger.index().filedTasks().setStorage(files, filed.sizes()));
    var _ = restore(earlier.indexSnapshots().snapshot());
  }

  /**
   * Adopts the task files of a ledger whose uncommitted changes were discarded, unless this ledger
   * already has task files.
   */
  public void resume(Ledger earlier) {
    FiledTasks filed = earlier.index().filedTasks();
    if (ledger.index().filedTasks().storage().isEmpty() && filed.storage().isPresent()) {
      var _ = attachFiles(filed.storage().get(), filed.sizes());
    }
  }

  /**
   * Returns the task states computed so far, for {@link #restore} in a later process. Without them
   * that process computes every task before it can return the ledger hash or list old tasks.
   */
  public ByteBuffer snapshot() {
    ByteBuffer snapshot =
        ByteBuffer.allocate(SNAPSHOT_HEADER_BYTES + ledger.index().savedBytes())
            .putInt(SNAPSHOT_FORMAT)
            .putLong(ledger.trustFingerprint())
            .putLong(ledger.arrivals())
            .putLong(idAt(ledger.arrivals()));
    ledger.index().save(snapshot);
    return snapshot.flip();
  }

  /**
   * Restores the task states that an earlier process computed, if the snapshot belongs to this
   * store and is recent enough.
   *
   * <p>The snapshot's live entries are checked against the store before use, so a wrong snapshot
   * only costs time.
   *
   * @param snapshot a snapshot from {@link #snapshot}
   * @return the last arrival number in the snapshot; 0 if the snapshot is rejected
   */
  public long restore(ByteBuffer snapshot) {
    if (snapshot.getInt() != SNAPSHOT_FORMAT) {
      return 0;
    }
    long trustFingerprint = snapshot.getLong();
    long last = snapshot.getLong();
    long lastId = snapshot.getLong();
    boolean valid =
        trustFingerprint == ledger.trustFingerprint()
            && last <= ledger.arrivals()
            && lastId == idAt(last);
    return ledger.index().restore(snapshot, valid, SNAPSHOT_LAG_ENTRIES_MAX);
  }

  /** Returns the ID prefix of the entry with this arrival number; 0 if there is no such entry. */
  private long idAt(long arrival) {
    return ledger.reader().arrivals(arrival - 1, 1).stream()
        .filter(stored -> stored.arrival() == arrival)
        .mapToLong(stored -> stored.entry().id().bytes().longAt(0))
        .findFirst()
        .orElse(0);
  }
}
