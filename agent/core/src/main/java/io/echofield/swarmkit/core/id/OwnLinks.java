package io.echofield.swarmkit.core.id;

/** The links that a node has without a line in its configuration. */
public final class OwnLinks {
  /** The link to the node's own broker. */
  public static final LinkName LOCAL = new LinkName("local");

  /** The link for calls of other nodes. */
  public static final LinkName CALLERS = new LinkName("callers");

  private static final String SHARED = "shared-";

  private OwnLinks() {}

  /** Returns the name of the link to an address that an operator shared, from number 1. */
  public static LinkName shared(int number) {
    return new LinkName(SHARED + number);
  }

  /** Whether a node has a link of this name only while it or a neighbour is cut off. */
  public static boolean isFallback(LinkName name) {
    return isShared(name) || name.text().matches("nearby(-[0-9]+)?");
  }

  public static boolean isShared(LinkName name) {
    return name.text().matches(SHARED + "[0-9]+");
  }

  /**
   * Returns whether it is one of these names, which tell people nothing about a machine's place.
   */
  public static boolean has(String name) {
    return name.equals(LOCAL.text()) || name.equals(CALLERS.text());
  }
}
