package io.echofield.swarmkit.app.membership.answers;

import java.util.List;

/**
 * The answer of {@code swarm.remove}.
 *
 * @param authority whether the member has the authority key
 */
public record MemberRemoved(
    String node,
    String key,
    long rosterVersion,
    List<InvitationRow> withdrawn,
    boolean authority,
    boolean stolen,
    List<PendingOrder> orders) {
  /**
   * A pending task that the removed member added for another node, and whether it will still run.
   */
  public record PendingOrder(String id, String action, String node, boolean runs) {}
}
