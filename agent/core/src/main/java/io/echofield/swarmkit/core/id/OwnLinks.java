package io.echofield.swarmkit.core.id;

/** Names of the links that a node creates automatically, without configuration. */
public final class OwnLinks {
  /** The link to the node's own broker. */
  public static final LinkName LOCAL = new LinkName("local");

  /** The link for incoming calls from other nodes. */
  public static final LinkName CALLERS = new LinkName("callers");

  private static final String SHARED_PREFIX = "shared-";

  private OwnLinks() {}

  /** Returns the link name for the n-th address shared by an operator, counting from 1. */
  public static LinkName shared(int number) {
    return new LinkName(SHARED_PREFIX + number);
  }

  /**
   * Whether a link is a fallback, which exists only while the node or a nearby peer is
   * disconnected.
   */
  public static boolean isFallback(LinkName name) {
    return isShared(name) || name.text().matches("nearby(-[0-9]+)?");
  }

  public static boolean isShared(LinkName name) {
    return name.text().matches(SHARED_PREFIX + "[0-9]+");
  }

  /**
   * Whether a name is {@link #LOCAL} or {@link #CALLERS}, which say nothing about where a machine
   * is.
   */
  public static boolean isBuiltIn(String name) {
    return name.equals(LOCAL.text()) || name.equals(CALLERS.text());
  }
}
