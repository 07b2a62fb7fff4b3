package io.echofield.swarmkit.app.membership.answers;

import java.util.Optional;

/**
 * The answer of {@code swarm.leave}.
 *
 * @param moved empty in a dry run
 */
public record SwarmLeft(String node, FormerSwarm left, Optional<MovedTasks> moved) {}
