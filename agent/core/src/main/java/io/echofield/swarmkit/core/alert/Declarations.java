package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Computes what a node must declare in the ledger at first start and after a configuration change:
 * whether it sends alerts, and whether it is only intermittently online.
 */
public final class Declarations {
  private final AlertIndex alertIndex = new AlertIndex();

  /**
   * Returns the declarations that are missing from the ledger; empty until the ledger has been
   * read.
   *
   * @param canSend whether this node can send alerts
   */
  public Optional<List<Command>> findMissing(
      SwarmNode node, boolean canSend, Availability availability) {
    if (!alertIndex.catchUp(node) || alertIndex.isPartial()) {
      return Optional.empty();
    }
    List<Command> missing = new ArrayList<>();
    if (canSend != alertIndex.canSend(node.self()).orElse(false)) {
      missing.add(AlertTasks.senderDeclaration(canSend));
    }
    if (!availability.equals(alertIndex.availability(node.self()))) {
      missing.add(AlertTasks.availability(node.self(), availability));
    }
    return Optional.of(missing);
  }
}
