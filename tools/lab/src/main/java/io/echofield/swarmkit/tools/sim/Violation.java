package io.echofield.swarmkit.tools.sim;

/**
 * A violated invariant.
 *
 * @param number the invariant's number in PROTOCOL.md, section 9, or 0 if it has none
 * @param invariant its name
 * @param atMillis virtual time
 * @param node where it was seen; empty if it concerns all nodes
 */
public record Violation(int number, String invariant, long atMillis, String node, String text) {
  /** Formats the violation as one line. */
  public String line() {
    String who = node.isEmpty() ? "" : " " + node;
    return (number > 0 ? "V-" + number + " " : "")
        + invariant
        + " at "
        + Times.seconds(atMillis)
        + who
        + ": "
        + text;
  }
}
