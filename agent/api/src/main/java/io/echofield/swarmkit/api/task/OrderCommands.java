package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.remedy.Action;
import java.util.Optional;

/** Knows the orders that people give with a command other than {@code task add}. */
public interface OrderCommands {
  /** Returns an example of that command, without {@code --on}; empty for any other action. */
  Optional<String> example(Action action);
}
