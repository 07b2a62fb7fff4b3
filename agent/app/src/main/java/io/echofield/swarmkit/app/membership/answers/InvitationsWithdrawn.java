package io.echofield.swarmkit.app.membership.answers;

import java.util.List;

/** The answer of {@code swarm.withdraw}. */
public record InvitationsWithdrawn(List<InvitationRow> invitations) {}
