package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.api.problem.ProblemRow;
import java.util.List;
import java.util.Optional;

/**
 * The answer of {@code status}.
 *
 * @param broker the address and state of the embedded broker
 * @param ledger the beginning of the ledger hash
 * @param outbox the most entries that are pending on a link with peers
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

  /** The node's swarm. Only an open one has a notice and a next step. */
  public record Swarm(
      String name,
      boolean open,
      long rosterVersion,
      Optional<String> notice,
      Optional<String> next) {}

  /** Whether the data folder was restored or copied; {@code whole} if not. */
  public record Continuity(
      String state, Optional<String> since, String epoch, Optional<String> detail) {}

  /** A log in which so many entries share a sequence number with others. */
  public record Fork(String node, String log, long entries) {}

  /**
   * What an agent adds about its place in the swarm.
   *
   * @param onlyHere what the swarm would lose with this machine
   */
  public record Standing(
      boolean closed,
      Optional<String> title,
      List<Suggestion> nextSteps,
      Optional<List<String>> onlyHere) {}

  /** What the owner should do some time, although nothing is wrong, and the command to type. */
  public record Suggestion(String what, String type) {}
}
