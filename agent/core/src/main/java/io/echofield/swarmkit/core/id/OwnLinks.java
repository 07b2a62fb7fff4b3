package io.echofield.swarmkit.core.id;

/** The links that a node has without a line in its configuration. */
public final class OwnLinks {
  /** The link to the node's own broker. */
  public static final LinkName LOCAL = new LinkName("local");

  /** The link for calls of other nodes. */
  public static final LinkName CALLERS = new LinkName("callers");

  private OwnLinks() {}

  /**
   * Returns whether it is one of these names, which tell people nothing about a machine's place.
   */
  public static boolean has(String name) {
    return name.equals(LOCAL.text()) || name.equals(CALLERS.text());
  }
}
