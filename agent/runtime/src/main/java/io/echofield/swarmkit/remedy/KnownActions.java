package io.echofield.swarmkit.remedy;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.SwarmNode;

/**
 * The actions of this node that are known at the moment.
 *
 * @param complete false if the node may have others, for example because its plugins are not loaded
 */
public record KnownActions(ActionCatalog catalog, boolean complete, Arriving arriving) {
  /** Knows which actions a node is about to get. */
  public interface Arriving {
    /** On the node's thread. */
    boolean include(SwarmNode node, Author target, ActionName action);
  }

  /** No action is arriving anywhere. */
  public KnownActions(ActionCatalog catalog, boolean complete) {
    this(catalog, complete, (node, target, action) -> false);
  }
}
