package io.echofield.swarmkit.link;

/**
 * Payloads for one destination that a link does not send although it is up, for example because the
 * broker denies the topic.
 *
 * @param what the topic or other destination
 * @param frames number of unsent payloads
 * @param bytes size of these payloads
 * @param reason a phrase for an operator
 * @param next what an operator can do; empty if nothing
 */
public record SetAside(String what, long frames, long bytes, String reason, String next) {}
