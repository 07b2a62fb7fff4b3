package io.echofield.swarmkit.core.node.event;

/**
 * The time of an event.
 *
 * @param wallMillis milliseconds since 1970; for stamps and display only, may jump
 * @param monoMillis milliseconds since the process started; never steps back; for timers and leases
 */
public record Now(long wallMillis, long monoMillis) {}
