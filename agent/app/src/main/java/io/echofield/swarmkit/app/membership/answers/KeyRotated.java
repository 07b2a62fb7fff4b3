package io.echofield.swarmkit.app.membership.answers;

/** The answer of {@code swarm.rotate}. */
public record KeyRotated(long rosterVersion) {}
