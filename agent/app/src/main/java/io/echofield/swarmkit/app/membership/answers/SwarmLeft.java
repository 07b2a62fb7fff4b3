package io.echofield.swarmkit.app.membership.answers;

import java.util.Optional;

/**
 * The answer of {@code swarm.leave}.
 *
 * @param moved the result of moving the node's tasks; empty in a dry run
 */
public record SwarmLeft(String node, FormerSwarm left, Optional<MovedTasks> moved) {}
