package io.echofield.swarmkit.feature.transfer.answers;

/** The answer of {@code file.forget}, which has no fields of its own. */
public record FileForget() {}
