package io.echofield.swarmkit.remedy;

import java.util.Optional;
import java.util.SortedMap;

/** Decides which rules and actions are dry runs. Any thread. */
public interface DryRuns {
  /** Returns the mode of one rule; empty if it has that of its node. */
  Optional<RemedyMode> mode(String rule);

  /**
   * Returns why an action changes nothing before its owner confirms it, and how; empty if it needs
   * no confirmation.
   */
  Optional<String> unconfirmed(Action action, SortedMap<String, String> parameters);
}
