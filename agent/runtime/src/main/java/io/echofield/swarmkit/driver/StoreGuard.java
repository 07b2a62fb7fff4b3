package io.echofield.swarmkit.driver;

import io.echofield.swarmkit.core.ledger.LedgerReader;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.node.event.ReadOnly;
import io.echofield.swarmkit.core.node.event.ReserveShare;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.core.time.Backoff;
import io.echofield.swarmkit.store.NodeStore;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.StoreException.Reason;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a store working on a disk that is full or fails.
 *
 * <p>While the disk rejects writes, even those into the reserve, the store is read-only. After
 * running out of space, it becomes writable when there is room for the refused writes. After any
 * other failure, the store is reopened. After consecutive failures the guard backs off; meanwhile
 * the store is read-only if only writing failed, and down if reading or opening failed. The guard
 * gives up only on damaged data. Confined to the driver thread; all times are monotonic
 * milliseconds.
 */
final class StoreGuard {
  /** Initial delay between checks for free space; doubles after each check. */
  static final long SPACE_RETRY_MILLIS = 2_000;

  /** Maximum delay between checks for free space, so that writes resume within seconds. */
  static final long SPACE_RETRY_MILLIS_MAX = 10_000;

  /** Retry delay after the second consecutive store failure; doubles with each further one. */
  static final long FAILURE_RETRY_MILLIS = 1_000;

  /** Maximum retry delay after store failures. */
  static final long FAILURE_RETRY_MILLIS_MAX = 30_000;

  /**
   * How often to check whether the file system is still writable. Thus a node with nothing to write
   * reports within seconds that its SD card became read-only. The check opens a file, which neither
   * wears flash nor wakes a disk. A failure that the file system has not noticed shows at the next
   * real write, at the latest after an hour, when the continuity record is renewed.
   */
  static final long DISK_CHECK_MILLIS = 5_000;

  /** Time without a failure after which the backoff is reset. */
  static final long BACKOFF_RESET_MILLIS = 60_000;

  private static final Logger LOG = LoggerFactory.getLogger(StoreGuard.class);
  private static final long NEVER = Long.MAX_VALUE;

  // Set at construction.
  private final NodeStore store;

  // state while the store is not writable
  private Optional<ReadOnly> readOnly = Optional.empty();
  private boolean down;
  private boolean diskReadOnly;
  private List<Write> refusedWrites = List.of();
  private long retryMono = NEVER;

  // state while the store is writable
  private long nextDiskCheckMono;

  // consecutive failures, for the backoff
  private int spaceChecks;
  private long lastSpaceCheckMono = -BACKOFF_RESET_MILLIS;
  private int failures;
  private long lastFailureMono = -BACKOFF_RESET_MILLIS;

  StoreGuard(NodeStore store) {
    this.store = store;
  }

  /** Opens the store. It is closed if that fails. */
  Restored open() throws StoreException {
    return store.open();
  }

  /** See {@link NodeStore#restored}. */
  Restored restored() {
    return store.restored();
  }

  LedgerReader reader() {
    return store.reader();
  }

  void close() {
    store.close();
  }

  /** Returns why the store is read-only; empty if it is believed to be writable. */
  Optional<ReadOnly> readOnly() {
    return readOnly.or(store::reserveState);
  }

  /** Whether the store takes any writes, if only into its reserve. */
  boolean isWritable() {
    return readOnly.isEmpty();
  }

  boolean usesReserve() {
    return store.reserveState().isPresent();
  }

  void charge(ReserveShare share) {
    store.charge(share);
  }

  /** Whether the store is closed, so that a core that reads from it must not be used. */
  boolean isDown() {
    return down;
  }

  /** Returns the time at which {@link #retry} is next due. */
  long retryMono() {
    return readOnly.isEmpty() ? nextDiskCheckMono : retryMono;
  }

  /** Returns the exception with which commands and queries fail while the store is down. */
  StoreRefusedException refusal() {
    ReadOnly why = readOnly.orElseThrow();
    Reason reason = why.cause() == ReadOnly.Cause.FULL ? Reason.NO_SPACE : Reason.IO;
    return new StoreRefusedException(reason, why.reason());
  }

  /**
   * Makes the first writes of a session durable, without which the node cannot run.
   *
   * @throws StoreException if that fails
   */
  void commitFirst(List<Write> writes) throws StoreException {
    store.commit(writes);
  }

  /**
   * Makes the writes durable; does nothing for an empty list.
   *
   * @return empty if that succeeded
   * @throws StoreException if the store is damaged
   */
  Optional<CoreReset> commit(List<Write> writes, long nowMono) throws StoreException {
    if (writes.isEmpty()) {
      return Optional.empty();
    }
    boolean usedReserve = usesReserve();
    try {
      store.commit(writes);
      return Optional.empty();
    } catch (StoreException e) {
      // Do not wait for room for a batch that was too large to open the reserve with.
      List<Write> awaited = usesReserve() == usedReserve ? writes : List.of();
      return Optional.of(
          e.reason() == Reason.NO_SPACE
              ? onDiskFull(awaited, e, nowMono)
              : onWriteFailure(writes, e, nowMono));
    }
  }

  /**
   * Handles a read failure by reopening the store. A successful open does not prove that reads
   * work, so from the second consecutive failure the guard backs off first.
   *
   * @throws StoreException as {@link #commit}
   */
  CoreReset onReadFailure(UncheckedIOException cause, long nowMono) throws StoreException {
    StoreException e = readException(cause);
    countFailure(nowMono);
    store.close();
    if (failures == 1) {
      LOG.warn("store=failed action=reopen reason=\"{}\"", e.getMessage());
      return new CoreReset(e, reopen(nowMono), false);
    }
    stopWriting(e, nowMono);
    down = true;
    return new CoreReset(e, Optional.empty(), false);
  }

  static StoreException readException(UncheckedIOException cause) {
    return new StoreException(
        Reason.IO,
        "the disk failed while reading the ledger: " + cause.getCause().getMessage(),
        cause);
  }

  /**
   * Refuses an event that caused more writes than one commit may have.
   *
   * @throws StoreException as {@link #commit}
   */
  CoreReset refuseTooLarge(long bytes, long bytesMax, long nowMono) throws StoreException {
    String what =
        Texts.format("a write of %d bytes is too large for the store: at most %d", bytes, bytesMax);
    LOG.warn("event=refused reason=\"{}\"", what);
    return rollBack(new StoreException(Reason.TOO_LARGE, what), nowMono);
  }

  /**
   * Rechecks the store's health if a check is due, and recovers the store if possible.
   *
   * @return the state to rebuild the core from; empty if it need not or cannot be rebuilt
   * @throws StoreException as {@link #commit}
   */
  Optional<Restored> retry(long nowMono) throws StoreException {
    if (nowMono < retryMono()) {
      return Optional.empty();
    }
    if (readOnly.isEmpty()) {
      // The first check is part of the start, which must not wait for a new reserve.
      if (checkWritable(false, nowMono) && nextDiskCheckMono != 0) {
        store.refillReserve();
      }
      nextDiskCheckMono = nowMono + DISK_CHECK_MILLIS;
      return Optional.empty();
    }
    if (down) {
      return reopen(nowMono);
    }
    if (!diskReadOnly) {
      return retrySpace(nowMono);
    }
    if (!checkWritable(true, nowMono)) {
      return Optional.empty();
    }
    store.close();
    return reopen(nowMono);
  }

  /**
   * Returns whether the disk is writable. If not, the store stays read-only until it is reopened.
   */
  private boolean checkWritable(boolean byWriting, long nowMono) {
    try {
      store.checkDisk(byWriting);
      return true;
    } catch (StoreException e) {
      diskReadOnly = true;
      countFailure(nowMono);
      stopWriting(e, nowMono);
      return false;
    }
  }

  private Optional<Restored> retrySpace(long nowMono) throws StoreException {
    try {
      store.refillReserve();
      store.reserve(refusedWrites);
      resume();
      return Optional.empty();
    } catch (StoreException e) {
      if (e.reason() != Reason.NO_SPACE) {
        return onWriteFailure(List.of(), e, nowMono).restored();
      }
      stopWriting(e, nowMono);
      return Optional.empty();
    }
  }

  private CoreReset onDiskFull(List<Write> writes, StoreException e, long nowMono)
      throws StoreException {
    refusedWrites = List.copyOf(writes);
    stopWriting(e, nowMono);
    return rollBack(e, nowMono);
  }

  private CoreReset rollBack(StoreException e, long nowMono) throws StoreException {
    try {
      return new CoreReset(e, Optional.of(store.restored()), false);
    } catch (UncheckedIOException failure) {
      return onReadFailure(failure, nowMono);
    }
  }

  private CoreReset onWriteFailure(List<Write> writes, StoreException e, long nowMono)
      throws StoreException {
    countFailure(nowMono);
    if (!checkWritable(true, nowMono)) {
      return rollBack(e, nowMono);
    }
    LOG.warn("store=failed action=reopen reason=\"{}\"", e.getMessage());
    store.close();
    Optional<Restored> restored = reopen(nowMono);
    if (restored.isPresent() && failures > 1) {
      stopWriting(e, nowMono);
    }
    return new CoreReset(e, restored, restored.filter(r -> isDurable(r, writes)).isPresent());
  }

  /**
   * Whether a batch is durable although its commit failed. Batches are atomic, so checking the last
   * entry is enough. The arrival number alone proves nothing, because salvaged entries are numbered
   * too.
   */
  private boolean isDurable(Restored restored, List<Write> writes) {
    Optional<StoredEntry> last = Optional.empty();
    for (Write write : writes) {
      if (write instanceof Write.Append append) {
        last = Optional.of(append.stored());
      }
    }
    if (last.isEmpty() || restored.arrivals() < last.get().arrival()) {
      return false;
    }
    try {
      return store.reader().arrivals(last.get().arrival() - 1, 1).stream()
          .anyMatch(last.get()::equals);
    } catch (UncheckedIOException e) {
      return false; // Report the batch as refused, although it may be durable.
    }
  }

  /** Reopens the store. If that fails, returns empty and schedules a retry. */
  private Optional<Restored> reopen(long nowMono) throws StoreException {
    try {
      // If the disk was unplugged, opening would create a new ledger below its mount point.
      store.checkDisk(false);
      Restored restored = store.open();
      down = false;
      resume();
      return Optional.of(restored);
    } catch (StoreException e) {
      if (e.reason() == Reason.DAMAGED || e.reason() == Reason.TOO_NEW) {
        throw e;
      }
      if (down && e.reason() != Reason.NO_SPACE) {
        countFailure(nowMono);
      }
      stopWriting(e, nowMono);
      down = true;
      return Optional.empty();
    }
  }

  private void resume() {
    readOnly = Optional.empty();
    diskReadOnly = false;
    refusedWrites = List.of();
    retryMono = NEVER;
    LOG.info("store=writable failures={}", failures);
  }

  private void stopWriting(StoreException e, long nowMono) {
    ReadOnly.Cause cause =
        e.reason() == Reason.NO_SPACE ? ReadOnly.Cause.FULL : ReadOnly.Cause.FAILED;
    if (readOnly.filter(why -> why.cause() == cause).isEmpty()) {
      LOG.warn("store={} action=read-only reason=\"{}\"", cause.reading(), e.getMessage());
    }
    readOnly = Optional.of(new ReadOnly(cause, e.getMessage()));
    retryMono =
        nowMono
            + (cause == ReadOnly.Cause.FULL ? nextSpaceRetryMillis(nowMono) : failureRetryMillis());
  }

  private long nextSpaceRetryMillis(long nowMono) {
    spaceChecks = nowMono - lastSpaceCheckMono < BACKOFF_RESET_MILLIS ? spaceChecks + 1 : 1;
    lastSpaceCheckMono = nowMono;
    return Backoff.delayMillis(spaceChecks, SPACE_RETRY_MILLIS, SPACE_RETRY_MILLIS_MAX);
  }

  private long failureRetryMillis() {
    return Backoff.delayMillis(failures - 1, FAILURE_RETRY_MILLIS, FAILURE_RETRY_MILLIS_MAX);
  }

  private void countFailure(long nowMono) {
    failures = nowMono - lastFailureMono < BACKOFF_RESET_MILLIS ? failures + 1 : 1;
    lastFailureMono = nowMono;
  }
}
