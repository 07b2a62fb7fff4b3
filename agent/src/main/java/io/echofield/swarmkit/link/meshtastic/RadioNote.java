package io.echofield.swarmkit.link.meshtastic;

/** Something that an operator should know about a link that is up, and what to do. */
record RadioNote(String reason, String next) {}
