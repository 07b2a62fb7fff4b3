package io.echofield.swarmkit.app.membership.answers;

import java.util.List;
import java.util.Optional;

/**
 * The answer of {@code join} with a code.
 *
 * @param swarm the topic root
 * @param wasCopy whether the machine was a copy of a member, and now has its own key
 * @param sameSwarm whether the machine was asked to leave its swarm, but joined the same one
 * @param moved the result of moving the node's tasks; empty if the node was already a member
 * @param accepts what the machine accepts from operators
 */
public record SwarmJoined(
    String title,
    String swarm,
    String node,
    String invitedBy,
    String nodeBefore,
    List<String> links,
    List<TriedLink> linkStates,
    boolean memberAlready,
    boolean wasCopy,
    boolean sameSwarm,
    Optional<FormerSwarm> left,
    Optional<MovedTasks> moved,
    List<String> accepts) {
  /** A link that the node keeps, with the reason if it was not reached. */
  public record TriedLink(String link, boolean reached, Optional<String> reason) {}

  /**
   * The answer of {@code join} with a membership file. The field order differs from the enclosing
   * record's, for compatibility.
   */
  public record ByFile(
      String title,
      String swarm,
      String node,
      String nodeBefore,
      List<String> links,
      boolean memberAlready,
      boolean byFile,
      boolean rosterComplete,
      boolean sameSwarm,
      Optional<FormerSwarm> left,
      MovedTasks moved,
      Optional<List<TriedLink>> linkStates,
      List<String> accepts) {}
}
