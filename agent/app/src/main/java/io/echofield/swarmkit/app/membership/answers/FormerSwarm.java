package io.echofield.swarmkit.app.membership.answers;

import java.util.Optional;

/**
 * A closed swarm that a node leaves.
 *
 * @param at the names of the members that can remove the node
 * @param command the command that removes the node, to be run on one of those members
 * @param dissolved whether the node was its last member
 * @param abandoned the names of the members that are left without the authority key
 */
public record FormerSwarm(
    String title,
    Optional<String> at,
    Optional<String> command,
    boolean dissolved,
    Optional<String> abandoned) {}
