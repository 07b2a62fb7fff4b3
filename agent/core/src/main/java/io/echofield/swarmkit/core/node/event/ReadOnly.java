package io.echofield.swarmkit.core.node.event;

import java.util.List;
import java.util.Optional;

/**
 * Why the store is currently read-only. The node then answers queries and reports its health, but
 * accepts no entries, except for those that its reserve is for.
 *
 * @param reason one line for an operator: what happened, where, and what to do
 * @param shares the shares that have room left; absent if the store cannot write to a reserve
 */
public record ReadOnly(Cause cause, String reason, Optional<List<ReserveShare>> shares) {
  /** Creates the state of a store that takes no writes at all. */
  public ReadOnly(Cause cause, String reason) {
    this(cause, reason, Optional.empty());
  }

  /** What is wrong with the store. */
  public enum Cause {
    /** No space is left; writes resume when there is some. */
    FULL("store_full"),
    /** The disk failed; the node tries it again from time to time. */
    FAILED("store_failed");

    private final String reading;

    Cause(String reading) {
      this.reading = reading;
    }

    /** The name of the critical reading in this node's health. */
    public String reading() {
      return reading;
    }
  }
}
