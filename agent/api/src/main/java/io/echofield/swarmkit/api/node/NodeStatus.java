package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.api.problem.ProblemRow;
import java.util.List;
import java.util.Optional;

/**
 * The answer of {@code status}.
 *
 * @param broker the address and state of the embedded broker
 * @param ledger the beginning of the ledger hash
 * @param outbox the largest number of pending entries on any link with peers
 * @param deferred entries that were not stored immediately
 */
public record NodeStatus(
    String node,
    String key,
    boolean running,
    String state,
    Optional<Integer> score,
    Swarm swarm,
    long session,
    Continuity continuity,
    String dataDir,
    Optional<String> broker,
    Optional<Long> uptimeS,
    String ledger,
    long tasksOpen,
    long doubleRuns,
    List<Fork> forks,
    long outbox,
    List<NodeRow> peers,
    List<LinkRow> links,
    long deferred,
    Senders senders,
    List<ProblemRow.WithCommand> problems) {

  /** The node's swarm. The notice and next step are only set for an open swarm. */
  public record Swarm(
      String name,
      boolean open,
      long rosterVersion,
      Optional<String> notice,
      Optional<String> next) {}

  /** Whether the data folder was restored or copied; {@code whole} if not. */
  public record Continuity(
      String state, Optional<String> since, String epoch, Optional<String> detail) {}

  /** A forked log, with the number of entries that share a sequence number with others. */
  public record Fork(String node, String log, long entries) {}

  /**
   * Fields that the agent adds to the status about the node's role in the swarm.
   *
   * @param onlyHere what only this machine holds, and the swarm would lose with it
   */
  public record Standing(
      boolean closed,
      Optional<String> title,
      List<Suggestion> nextSteps,
      Optional<List<String>> onlyHere) {}

  /** A non-urgent recommendation for the owner, and the command to run. */
  public record Suggestion(String what, String type) {}
}
