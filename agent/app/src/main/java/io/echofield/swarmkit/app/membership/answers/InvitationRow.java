package io.echofield.swarmkit.app.membership.answers;

import java.util.Optional;

/**
 * An open invitation.
 *
 * @param node the invited machine; empty if any machine may use the invitation
 */
public record InvitationRow(String id, Optional<String> node, int usesLeft, String expires) {}
