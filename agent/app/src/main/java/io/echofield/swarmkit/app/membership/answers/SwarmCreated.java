package io.echofield.swarmkit.app.membership.answers;

import io.echofield.swarmkit.api.JsonRecords.Inlined;
import java.util.List;
import java.util.Optional;

/**
 * The answer of {@code swarm.create}. A dry run answers with the {@link Plan} alone.
 *
 * @param keep the number of finished tasks that the swarm keeps; empty for all
 */
public record SwarmCreated(
    Plan plan,
    MovedTasks moved,
    Optional<Long> keep,
    String swarmId,
    String nodeKey,
    Optional<Boolean> authorityKept,
    int rosterVersion,
    BrokerStart brokerStart) {
  /** The swarm that is to be created. {@code swarm} is its topic root. */
  public record Plan(
      String title,
      String swarm,
      String node,
      String keysDir,
      boolean encrypted,
      List<CutOff> cutOff)
      implements Inlined {}

  /** A node of the open swarm that is disconnected, and the command to type there. */
  public record CutOff(String node, String next) {}
}
