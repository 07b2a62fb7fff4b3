package io.echofield.swarmkit.app.membership.answers;

import java.util.List;

/**
 * The answer of {@code swarm.withdraw}.
 *
 * @param admissionEnded whether the node admitted any machine until now, after {@code swarm
 *     recover}
 */
public record InvitationsWithdrawn(List<InvitationRow> invitations, boolean admissionEnded) {}
