package io.echofield.swarmkit.core.node.event;

/**
 * A part of the space that the store keeps for a full disk. What the shares leave over is for
 * starts, and for the results of actions that were already running.
 */
public enum ReserveShare {
  /**
   * The repairs of this node's rules. The largest share, because each step stores the state of all
   * rules.
   */
  REPAIRS(45),
  /** Orders to and from this node, pauses, shared settings and the roster. */
  ORDERS(25),
  /** This node's alerts and other records. */
  RECORDS(10),
  /** The records, repairs and orders of other nodes, which this one shows or passes on. */
  PEERS(10);

  private final int percent;

  ReserveShare(int percent) {
    this.percent = percent;
  }

  public long bytesOf(long reserveBytes) {
    return reserveBytes * percent / 100;
  }
}
