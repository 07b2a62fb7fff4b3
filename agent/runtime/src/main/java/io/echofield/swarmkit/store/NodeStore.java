package io.echofield.swarmkit.store;

import io.echofield.swarmkit.core.ledger.LedgerReader;
import io.echofield.swarmkit.core.node.event.ReadOnly;
import io.echofield.swarmkit.core.node.event.ReserveShare;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.node.event.Write;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Port: stores all durable state of one node. Not thread-safe, except for {@link #close}. */
public interface NodeStore extends AutoCloseable {
  /** The batch size that every store must accept, in encoded bytes. */
  int BATCH_BYTES_MAX = 8 << 20;

  /**
   * Locks the folder, recovers from a crash or damage, and returns the state that the core keeps in
   * heap. Called first, and again after {@link #close}.
   */
  Restored open() throws StoreException;

  /** Returns the currently committed state, as {@link #open} would. */
  Restored restored();

  /**
   * Returns a reader of all committed writes, valid until {@link #close}. Its methods throw
   * UncheckedIOException if the disk fails; the store must then be closed.
   */
  LedgerReader reader();

  /**
   * Makes the writes durable with one fsync, in this order, all or none; {@link #reader} sees them
   * on return. An empty list does nothing.
   *
   * @throws StoreException if they are not durable. After NO_SPACE the caller may retry; after any
   *     other reason the store is read-only until it is closed and opened again
   */
  void commit(List<Write> writes) throws StoreException;

  /**
   * Returns notices for operators about data that was truncated, repaired, rebuilt or lost. Oldest
   * first, bounded. Thread-safe.
   */
  default List<String> notices() {
    return List.of();
  }

  /**
   * Compacts the stored data to the space it needs, without losing history. This may take long;
   * commits continue meanwhile. Thread-safe.
   *
   * @throws StoreException if there is no space for it; nothing has changed then
   */
  default CompactionResult compact() throws StoreException {
    return new CompactionResult(sizeBytes(), sizeBytes());
  }

  /** The store's size on disk before and after a compaction. */
  record CompactionResult(long bytesBefore, long bytesAfter) {}

  /**
   * Ensures that there is space for a commit of these writes, and changes nothing else.
   *
   * @throws StoreException as {@link #commit}
   */
  void reserve(List<Write> writes) throws StoreException;

  /**
   * Returns which shares have room left, while the disk is full and commits go into the store's
   * reserve.
   */
  default Optional<ReadOnly> reserveState() {
    return Optional.empty();
  }

  /** Counts the last commit towards a share, if it went into the reserve. */
  default void charge(ReserveShare share) {}

  /** Creates or refills the reserve if the disk has room for it. Cheap if it is complete. */
  default void refillReserve() {}

  /**
   * Checks whether the disk accepts writes now; changes no stored data.
   *
   * @param testWrite whether to make a few bytes durable; otherwise only the file system is asked,
   *     which does not wake a sleeping disk
   * @throws StoreException if the disk refuses writes; stored data can still be read
   */
  default void checkDisk(boolean testWrite) throws StoreException {}

  /**
   * Returns the store files that are in use but have disappeared from the folder. Thread-safe;
   * takes no lock.
   */
  default List<Path> lostFiles() {
    return List.of();
  }

  /**
   * Returns the file that records a repair of damage, until an operator deletes it. Thread-safe;
   * takes no lock.
   */
  default Optional<Path> damageMarker() {
    return Optional.empty();
  }

  /**
   * Returns the approximate heap size of the write buffers, which later writes free. Thread-safe.
   */
  default long bufferBytes() {
    return 0;
  }

  /** Returns the store's size on disk, for display. */
  long sizeBytes();

  /** Releases the lock on the folder. Idempotent and thread-safe. */
  @Override
  void close();
}
