package io.echofield.swarmkit.app.membership.answers;

import java.util.Optional;

/**
 * The answer of {@code swarm.backup}.
 *
 * @param text the content of the recovery file; empty if the call only confirms that it was written
 */
public record SwarmBackup(String title, Optional<String> text) {}
