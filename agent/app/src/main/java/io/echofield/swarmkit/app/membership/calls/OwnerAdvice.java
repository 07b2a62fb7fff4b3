package io.echofield.swarmkit.app.membership.calls;

import io.echofield.swarmkit.api.node.NodeStatus.Suggestion;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.membership.RecoveryMarker;
import io.echofield.swarmkit.app.node.AgentNode;
import java.util.ArrayList;
import java.util.List;

/** Suggests non-urgent next steps to the owner of a node. */
public final class OwnerAdvice {
  private OwnerAdvice() {}

  /** Returns the suggestions about a node's membership. */
  public static List<Suggestion> of(AgentNode node) {
    if (node.closedSwarm().isPresent() && node.authority().wasRemoved()) {
      return List.of(
          new Suggestion(
              "this node was removed from the swarm; it can join again with a new invitation",
              "echofield join CODE"));
    }
    List<Suggestion> suggestions = new ArrayList<>();
    if (RecoveryMarker.isMissing(new NodeFolders(node.settings().dataDir()).keys())) {
      suggestions.add(
          new Suggestion(
              "only this node can add and remove machines; keep a recovery file on another one",
              "echofield swarm backup FILE"));
    }
    List<String> rejected = BrokerTakeover.unknownMachines(node).rejected();
    if (BrokerTakeover.admitsUnknown(node)) {
      long millis = BrokerTakeover.window(node).remainingMillis(System.currentTimeMillis());
      suggestions.add(
          new Suggestion(
              "after swarm recover, this node admits any machine for up to "
                  + (millis + 59_999) / 60_000
                  + " min more; end that when your machines are back",
              "echofield swarm withdraw --all"));
    } else if (!rejected.isEmpty() && node.driver().query(BrokerTakeover::mayLackMembers).join()) {
      String more = rejected.size() == 1 ? "" : " and " + (rejected.size() - 1) + " more";
      suggestions.add(
          new Suggestion(
              "this node rejects "
                  + rejected.getFirst()
                  + more
                  + "; only if you invited that machine after the backup, admit all machines for an hour, in which a stranger could read health",
              "echofield swarm recover FILE"));
    }
    return List.copyOf(suggestions);
  }
}
