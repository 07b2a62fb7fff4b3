package io.echofield.swarmkit.core.sync;

/** The logical channel of a frame. Each link maps it to a topic, a file name or a path. */
public enum Channel {
  /** A node's latest beacon. Retained, single writer. */
  BEACON(true),
  /** A node's log heads and head signatures. Retained, single writer. */
  HEAD(true),
  /** A node's recent entries, in a retained ring of slots with a single writer. */
  TAIL(true),
  /** New and requested entries. */
  DELTA(false),
  /** Beacons that need not be retained. They are routed like new entries. */
  PULSE(false),
  /** Reconciliation messages: RANGES and WANT. */
  SYNC(false),
  /**
   * A single stream that one node sends for metered members, replacing the messages of all other
   * nodes.
   */
  FEED(false),
  /** The health document in human-readable JSON; retained, single writer; informational only. */
  HEALTH(true);

  private static final int TAIL_SLOTS = 16;

  private final boolean retained;

  Channel(boolean retained) {
    this.retained = retained;
  }

  /** Returns whether nodes send beacons here. */
  public boolean ofBeacons() {
    return this == BEACON || this == PULSE;
  }

  /**
   * Returns how many payloads of one writer may be retained side by side, each in its own slot: 16
   * for the tail ring, otherwise 1.
   */
  public int slots() {
    return this == TAIL ? TAIL_SLOTS : 1;
  }

  /**
   * Returns whether the transport keeps the newest payload of each writer and slot for later
   * readers.
   */
  public boolean retained() {
    return retained;
  }
}
