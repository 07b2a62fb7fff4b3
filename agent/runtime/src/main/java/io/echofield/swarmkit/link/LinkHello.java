package io.echofield.swarmkit.link;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import java.util.function.Supplier;

/**
 * Identifies this node to the other side of a link.
 *
 * @param session number of this run of the node's process
 * @param wills creates {@link #will}; called from any thread
 */
public record LinkHello(NodeId node, long session, Supplier<Bytes> wills) {
  /** Uses the same will for every connection. */
  public LinkHello(NodeId node, long session, Bytes will) {
    this(node, session, () -> will);
  }

  /**
   * Returns the JSON, as UTF-8, that the transport publishes on {@link
   * io.echofield.swarmkit.core.sync.Channel#HEALTH} if this node vanishes. It contains the current
   * time, so request it again for each connection.
   */
  public Bytes will() {
    return wills.get();
  }
}
