package io.echofield.swarmkit.feature.schedules;

/**
 * How a run of an action ended.
 *
 * @param text the result; after a failure, the first line is the reason and the rest is the output
 */
public record RunResult(boolean done, String text) {}
