package io.echofield.swarmkit.app.membership.answers;

import java.util.Optional;

/**
 * Whether a long roster was copied: the answer of {@code roster.take}, and a part of the answers
 * about a membership file.
 *
 * @param rosterProblem why the roster was not copied; set only by the command-line client
 */
public record RosterCopy(Optional<Boolean> rosterComplete, Optional<String> rosterProblem) {}
