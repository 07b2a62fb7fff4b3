package io.echofield.swarmkit.feature.schedules;

/**
 * How a run of an action ended.
 *
 * @param text the result; after a failure the reason, and any output in further lines
 */
public record RunResult(boolean done, String text) {}
