package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.remedy.Action;
import java.util.Optional;

/** Provides examples for orders that have a dedicated command instead of {@code task add}. */
public interface OrderCommands {
  /**
   * Returns an example of the action's dedicated command, without {@code --on}; empty if the action
   * has none.
   */
  Optional<String> example(Action action);
}
