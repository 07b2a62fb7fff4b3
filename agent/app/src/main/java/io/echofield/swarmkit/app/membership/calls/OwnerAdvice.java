package io.echofield.swarmkit.app.membership.calls;

import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.membership.RecoveryMarker;
import io.echofield.swarmkit.app.node.AgentNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Suggests what the owner of a member should do some time, although nothing is wrong. */
public final class OwnerAdvice {
  private OwnerAdvice() {}

  /** Returns suggestions, each with {@code what} and the command to {@code type}. */
  public static List<Object> of(AgentNode node) {
    List<Object> steps = new ArrayList<>();
    if (node.closed().isPresent() && node.authority().hasLeft()) {
      steps.add(
          step(
              "this node was removed from the swarm; it can join again with a new invitation",
              "echofield join CODE"));
    } else if (RecoveryMarker.isMissing(new NodeFolders(node.settings().dataDir()).keys())) {
      steps.add(
          step(
              "only this node can add and remove machines; keep a recovery file on another one",
              "echofield swarm backup FILE"));
    }
    return steps;
  }

  private static Map<String, Object> step(String what, String type) {
    return new Row().with("what", what).with("type", type);
  }
}
