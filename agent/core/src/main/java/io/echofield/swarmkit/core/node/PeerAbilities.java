package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import java.util.Optional;

/**
 * A machine's version and actions, according to its beacons. Beacons may be outdated or missing, so
 * use a {@code MemberPoll} before any step that would lock out a member. Confined to the driver
 * thread.
 */
public final class PeerAbilities {
  private final SwarmNode node;
  private final Author machine;

  public PeerAbilities(SwarmNode node, Author machine) {
    this.node = node;
    this.machine = machine;
  }

  /** Returns the machine's software version; empty if unknown. */
  public String version() {
    return machine.equals(node.self())
        ? node.version()
        : node.board().peer(machine).map(Peer::version).orElse("");
  }

  /**
   * Whether an action on the machine accepts a parameter; empty if the machine is not known to have
   * the action.
   */
  public Optional<Boolean> acceptsParameter(ActionName action, String parameter) {
    return node.profile(machine).stream()
        .flatMap(profile -> profile.actions().stream())
        .filter(one -> one.name().equals(action))
        .findFirst()
        .map(one ->
            one.parameters().stream().anyMatch(declared -> declared.name().equals(parameter)));
  }
}
