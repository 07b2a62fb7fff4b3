package io.echofield.swarmkit.driver;

/** The node was stopped before it answered. */
public final class NodeStoppedException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  NodeStoppedException() {
    super("the node has stopped");
  }
}
