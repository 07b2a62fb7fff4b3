package io.echofield.swarmkit.core.health;

/**
 * A member of the swarm as the roster describes it.
 *
 * @param sinceWallMillis when it became a member, by the clock of the node that decided it
 */
public record EnrolledMember(String name, long sinceWallMillis) {}
