package io.echofield.swarmkit.core.ledger;

/**
 * The floor in force at a node.
 *
 * @param arrivals the last arrival when it came into force; that entry may be removed, and its
 *     number is never used again
 * @param doubtedAfter no other node may have received the own entries that arrived after this
 *     number, up to {@code arrivals} (O-7)
 */
public record StoredFloor(Floor floor, long arrivals, long doubtedAfter) {
  public static final StoredFloor NONE = new StoredFloor(Floor.NONE, 0, 0);
}
