package io.echofield.swarmkit.api.call;

import java.util.Optional;

/**
 * Runs commands inside the agent for the launcher script of the same build. Requests and replies
 * are private to those two, and no part of the HTTP API. Called from several threads.
 */
public interface LauncherCommands {
  /** Returns the reply; empty if the launcher must start Java for this command. */
  Optional<String> run(String request);
}
