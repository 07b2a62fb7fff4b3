package io.echofield.swarmkit.core.order;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.ledger.TaskView;
import java.util.Map;

/** What all nodes know about the order behind {@code echofield run} (G-9). Pure. */
public final class RemoteCommands {
  public static final ActionName ACTION = new ActionName("run-command");

  /** The parameter with the program and its arguments, each quoted for a shell. */
  public static final String COMMAND = "command";

  /** The parameter with the time after which the command is ended. */
  public static final String MAX_TIME = "max_time";

  /** Commands that run on one machine at the same time; further ones wait. */
  public static final int RUNNING_MAX = 16;

  private RemoteCommands() {}

  /** Whether a task runs a command. Scripts take no parameters, so one may have the same name. */
  public static boolean is(TaskView task) {
    return is(task.body().action(), task.spec().parameters());
  }

  /** The same for a task that is not written yet. */
  public static boolean is(ActionName action, Map<String, String> parameters) {
    return action.equals(ACTION) && parameters.containsKey(COMMAND);
  }
}
