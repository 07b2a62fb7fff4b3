package io.echofield.swarmkit.core.sync;

/** The place of a frame on a link, which maps it to a topic, a file name or a path. */
public enum Channel {
  /** Retained, single writer. */
  BEACON(true),
  /** Retained, single writer. */
  HEAD(true),
  /** Retained ring of slots, single writer. */
  TAIL(true),
  /** New and requested entries. */
  DELTA(false),
  /** Beacons that need not be retained; they take the way of new entries. */
  PULSE(false),
  /** RANGES and WANT. */
  SYNC(false),
  /** All that one node sends for members whose links are metered, instead of what others send. */
  FEED(false),
  /** JSON for people; retained, single writer; no node decides anything by it. */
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
