package io.echofield.swarmkit.app.membership.answers;

import io.echofield.swarmkit.api.JsonRecords.Inlined;
import java.util.List;
import java.util.Optional;

/**
 * The answer of {@code swarm.invite} and {@code swarm.replace}.
 *
 * @param reach the addresses contained in the invitation code
 * @param broker whether this node has a broker for other machines
 */
public record Invited(
    String code,
    String command,
    Optional<String> node,
    boolean memberAlready,
    int uses,
    String expires,
    List<String> reach,
    boolean broker,
    Optional<String> brokerProblem,
    Optional<Replacement> replacement) {
  /** The member that {@code swarm.replace} removed, and the effects of that. */
  public record Replacement(String removed, int tasksMoved, List<InvitationRow> withdrawn)
      implements Inlined {}

  /** The answer for an offline invitation. {@code membership} is the secret text of its file. */
  public record Offline(
      String node, String title, boolean rosterComplete, boolean encrypted, String membership) {}
}
