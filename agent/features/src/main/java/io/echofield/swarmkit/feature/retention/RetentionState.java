package io.echofield.swarmkit.feature.retention;

import io.echofield.swarmkit.api.node.PolledMember;
import java.util.List;
import java.util.Optional;

/**
 * The answer of {@code swarm.keep}.
 *
 * @param keep the number of finished tasks that the swarm keeps; empty for all
 * @param waitingFor the members that have not answered
 * @param tasks the number of tasks on this node
 * @param archiveMissing the numbers of missing archive files, such as {@code 10 to 21}
 */
public record RetentionState(
    Optional<Long> keep,
    long floor,
    List<PolledMember> waitingFor,
    long tasks,
    Optional<String> archive,
    long archiveBytes,
    List<String> archiveMissing,
    List<ProblemText> problems) {
  /** A problem of the archive, and the next step. */
  public record ProblemText(String what, String next) {}
}
