package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import java.util.Optional;

/**
 * What the version of a machine can do, as far as its beacons have told this node. They may be old
 * or missing: before a step that would shut an earlier version out, ask with a {@code MemberPoll}.
 * On the node's thread.
 */
public record PeerAbilities(SwarmNode node, Author machine) {
  /** Returns the version of its program; empty while that is unknown. */
  public String version() {
    return machine.equals(node.self())
        ? node.version()
        : node.board().peer(machine).map(Peer::version).orElse("");
  }

  /**
   * Whether it is known to have release 3775dedd or an earlier one. Those let a cancelled script
   * run on, ignore {@code parallel}, may store two puts to a path in any order, and refuse the
   * orders of a lost operator.
   */
  public boolean isFirstRelease() {
    return node.board().peer(machine).filter(Peer::hasFirstVersion).isPresent();
  }

  /** Whether its action has a parameter; empty if it is not known to have the action. */
  public Optional<Boolean> takes(ActionName action, String parameter) {
    return node.profile(machine).stream()
        .flatMap(profile -> profile.actions().stream())
        .filter(one -> one.name().equals(action))
        .findFirst()
        .map(one -> one.parameters().stream().anyMatch(its -> its.name().equals(parameter)));
  }
}
