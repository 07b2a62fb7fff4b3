package io.echofield.swarmkit.remedy;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.SwarmNode;

/**
 * The actions of this node that are known at the moment.
 *
 * @param complete false if the node may have more actions, for example because its plugins are not
 *     loaded
 */
public record KnownActions(
    ActionCatalog catalog, boolean complete, IncomingActions incomingActions) {
  /** Tests which actions a node is about to receive. */
  public interface IncomingActions {
    /** Whether the target is about to receive the action. Called on the driver thread. */
    boolean contains(SwarmNode node, Author target, ActionName action);
  }

  /** Creates an instance for which no node is about to receive an action. */
  public KnownActions(ActionCatalog catalog, boolean complete) {
    this(catalog, complete, (node, target, action) -> false);
  }
}
