package io.echofield.swarmkit.app.membership.calls;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.membership.keys.ClosedSwarm;
import io.echofield.swarmkit.app.node.AgentNode;
import io.echofield.swarmkit.core.id.NodeId;
import java.util.Locale;

/** Checks that several membership commands share. Their errors suggest a next step. */
final class Preconditions {
  private Preconditions() {}

  static ClosedSwarm requireClosedSwarm(AgentNode node) throws AgentException {
    return node.closedSwarm()
        .orElseThrow(() ->
            new AgentException(
                Exit.FAILED,
                "the swarm of %s is open: it has no members".formatted(node.settings().nodeId()),
                "close it: echofield swarm create NAME, or join another: echofield join CODE"));
  }

  /** Names a swarm other than {@code own} in a message. Titles are not unique. */
  static String otherSwarm(String title, ClosedSwarm own) {
    return title.equals(own.title()) ? "another swarm of the same name" : "\"" + title + "\"";
  }

  static NodeId parseNodeName(String text) {
    try {
      return new NodeId(text.toLowerCase(Locale.ROOT));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "a node name must be 1 to 32 letters a-z, digits and hyphens, not \"%s\"; for example %s"
              .formatted(text, NodeId.nearest(text)),
          e);
    }
  }
}
