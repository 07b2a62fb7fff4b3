package io.echofield.swarmkit.core.node;

import java.util.Optional;

/**
 * Remembers whether the store takes writes, as its owner reported last. One thread.
 *
 * <p>While it does not, the ledger accepts nothing, and refused entries are counted here. Peers
 * resend them, because their digests still differ from this node's.
 */
final class StoreMode {
  private Optional<ReadOnly> readOnly = Optional.empty();
  private long deferred;

  void set(Optional<ReadOnly> now) {
    readOnly = now;
  }

  boolean writable() {
    return readOnly.isEmpty();
  }

  /** Returns why the store takes no writes; empty if it does. */
  Optional<ReadOnly> readOnly() {
    return readOnly;
  }

  /** Counts an entry or head signature that was not taken. */
  void defer() {
    deferred++;
  }

  /** Returns how often {@link #defer} was called since the process started. */
  long deferred() {
    return deferred;
  }

  void resume(StoreMode earlier) {
    deferred = earlier.deferred;
  }
}
