package io.echofield.swarmkit.core.node.context;

import io.echofield.swarmkit.core.node.event.ReadOnly;
import io.echofield.swarmkit.core.node.event.ReserveShare;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.core.text.WaitCode;
import java.util.List;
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

  /** Whether the store takes any writes, if only into its reserve. */
  public boolean writable() {
    return readOnly.isEmpty() || usesReserve();
  }

  public boolean usesReserve() {
    return readOnly.flatMap(ReadOnly::shares).isPresent();
  }

  /** Whether the store takes writes of this kind. */
  public boolean hasRoomFor(ReserveShare share) {
    return readOnly.isEmpty() || readOnly.get().shares().orElse(List.of()).contains(share);
  }

  /** Returns why the store is read-only; empty if it takes all writes. */
  public Optional<ReadOnly> readOnly() {
    return readOnly;
  }

  /** Returns why tasks wait for the store; empty if it takes all writes. */
  public Optional<Reason> waitReason() {
    return readOnly.map(why -> WaitCode.WAIT_READ_ONLY.reason().with("text", why.reason()));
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
