package io.echofield.swarmkit.app.membership.answers;

/**
 * The answer of {@code swarm.operator}.
 *
 * @param scriptsHere whether this machine accepts scripts from operators
 */
public record OperatorAppointed(
    String node, String key, boolean operatorAlready, boolean scriptsHere) {}
