package io.echofield.swarmkit.core.ledger;

/**
 * The {@link Floor} that a node currently applies, as stored on disk.
 *
 * @param arrivals the last arrival number when the floor was applied; it is never reused, even if
 *     that entry is removed
 * @param unconfirmedAfter this node's own entries after this arrival number, up to {@code
 *     arrivals}, may never have reached a peer (O-7)
 */
public record StoredFloor(Floor floor, long arrivals, long unconfirmedAfter) {
  public static final StoredFloor NONE = new StoredFloor(Floor.NONE, 0, 0);
}
