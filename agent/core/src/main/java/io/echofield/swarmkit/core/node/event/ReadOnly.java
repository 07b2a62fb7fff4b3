package io.echofield.swarmkit.core.node.event;

/**
 * Why the store is currently read-only. The node then answers queries and reports its health, but
 * accepts no entries.
 *
 * @param reason one line for an operator: what happened, where, and what to do
 */
public record ReadOnly(Cause cause, String reason) {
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
