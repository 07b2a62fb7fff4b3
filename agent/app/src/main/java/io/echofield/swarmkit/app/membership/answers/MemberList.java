package io.echofield.swarmkit.app.membership.answers;

import java.util.List;
import java.util.Optional;

/** The answer of {@code swarm.members}. */
public record MemberList(
    String title,
    List<MemberRow> members,
    List<InvitationRow> invitations,
    List<RemovedKey> removed,
    UnknownMachines unknown,
    boolean admitsUnknown) {
  /**
   * One member.
   *
   * @param formerName the name of an earlier member with the same key
   * @param heardMs milliseconds since the member's last message
   */
  public record MemberRow(
      String node,
      String key,
      String role,
      boolean authority,
      Optional<String> formerName,
      String state,
      Optional<Long> heardMs,
      Optional<String> version,
      boolean self) {}

  /** The key of a removed member. */
  public record RemovedKey(String key) {}
}
