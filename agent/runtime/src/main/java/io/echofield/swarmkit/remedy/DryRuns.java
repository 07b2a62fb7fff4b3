package io.echofield.swarmkit.remedy;

import java.util.Optional;
import java.util.SortedMap;

/** Decides which rules and actions are dry runs. Thread-safe. */
public interface DryRuns {
  /** Returns the mode of one rule; empty if it uses the node's mode. */
  Optional<RemedyMode> mode(String rule);

  /**
   * Returns why an action stays a dry run until its owner confirms it, and how to confirm; empty if
   * it needs no confirmation.
   */
  Optional<String> pendingConfirmation(Action action, SortedMap<String, String> parameters);
}
