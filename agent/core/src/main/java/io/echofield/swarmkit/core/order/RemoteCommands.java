package io.echofield.swarmkit.core.order;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.ledger.TaskView;
import java.util.Map;

/** The action and parameters of the tasks that {@code echofield run} creates (G-9). */
public final class RemoteCommands {
  public static final ActionName ACTION = new ActionName("run-command");

  /** The parameter with the program and its arguments, each quoted for a shell. */
  public static final String COMMAND = "command";

  /** The parameter with the command's timeout. */
  public static final String MAX_TIME = "max_time";

  /** Maximum number of concurrent commands per machine. Further ones wait. */
  public static final int RUNNING_MAX = 16;

  private RemoteCommands() {}

  /**
   * Whether a task runs a remote command. A script may have the same action name, but takes no
   * parameters.
   */
  public static boolean isRemoteCommand(TaskView task) {
    return isRemoteCommand(task.body().action(), task.spec().parameters());
  }

  /** Whether a task with this action and these parameters would run a remote command. */
  public static boolean isRemoteCommand(ActionName action, Map<String, String> parameters) {
    return action.equals(ACTION) && parameters.containsKey(COMMAND);
  }
}
