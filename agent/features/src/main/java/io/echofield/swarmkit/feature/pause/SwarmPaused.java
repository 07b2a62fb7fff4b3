package io.echofield.swarmkit.feature.pause;

import java.util.Optional;

/** The answer of {@code swarm.pause} and {@code swarm.resume}. */
public record SwarmPaused(
    boolean paused, boolean changed, Optional<String> until, Optional<String> reason) {}
