package io.echofield.swarmkit.core.node.context;

import io.echofield.swarmkit.core.node.event.ReadOnly;
import java.util.Optional;

/**
 * Remembers whether the store takes writes, as its owner reported last. One thread.
 *
 * <p>While it does not, the ledger accepts nothing, and refused entries are counted here. Peers
 * resend them, because their digests still differ from this node's.
 */
public final class StoreMode {
  private Optional<ReadOnly> readOnly = Optional.empty();
  private long deferred;

  public void set(Optional<ReadOnly> now) {
    readOnly = now;
  }

  public boolean writable() {
    return readOnly.isEmpty();
  }

  /** Returns why the store takes no writes; empty if it does. */
  public Optional<ReadOnly> readOnly() {
    return readOnly;
  }

  /** Counts an entry or head signature that was not taken. */
  public void defer() {
    deferred++;
  }

  /** Returns how often {@link #defer} was called since the process started. */
  public long deferred() {
    return deferred;
  }

  public void resume(StoreMode earlier) {
    deferred = earlier.deferred;
  }
}
