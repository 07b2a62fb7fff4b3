package io.echofield.swarmkit.core.node.context;

import io.echofield.swarmkit.core.node.event.ReadOnly;
import java.util.Optional;

/**
 * Tracks whether the store is writable. Not thread-safe.
 *
 * <p>While the store is read-only, the ledger accepts nothing, and refused entries are counted
 * here. Peers resend them, because their digests still differ from this node's.
 */
public final class StoreMode {
  private Optional<ReadOnly> readOnly = Optional.empty();
  private long deferredCount;

  public void set(Optional<ReadOnly> reason) {
    readOnly = reason;
  }

  public boolean writable() {
    return readOnly.isEmpty();
  }

  /** Returns why the store is read-only; empty if it is writable. */
  public Optional<ReadOnly> readOnly() {
    return readOnly;
  }

  /** Counts an entry or head signature that could not be stored now. */
  public void defer() {
    deferredCount++;
  }

  /** Returns how often {@link #defer} was called since the process started. */
  public long deferredCount() {
    return deferredCount;
  }

  public void resume(StoreMode earlier) {
    deferredCount = earlier.deferredCount;
  }
}
