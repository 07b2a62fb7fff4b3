package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.ActionName;
import java.util.List;

/**
 * The finished tasks in which nodes store alerts, absences and shared settings. Lists for people
 * hide them.
 */
public final class InternalTasks {
  private static final String NOTIFY = "swarm-notify";

  /**
   * No prefix decides, because a script may be called {@code swarm-update}. Stored {@link TaskRows}
   * depend on this list: a change needs a new {@code Ledger.MEMORY_FORMAT}.
   */
  private static final List<String> ACTIONS =
      List.of(
          "swarm-alarm",
          "swarm-notices",
          NOTIFY,
          "swarm-presence",
          SettingsTasks.HEAD.text(),
          SettingsTasks.PART.text());

  private InternalTasks() {}

  /** Returns whether a task is internal. A failed one never is, because it needs a person. */
  public static boolean has(ActionName action, TaskStatus status) {
    return status != TaskStatus.FAILED && ACTIONS.contains(action.text());
  }

  /** Returns whether tasks with this action record a state, which applies however old they are. */
  static boolean isRecord(ActionName action) {
    return ACTIONS.contains(action.text()) && !action.text().equals(NOTIFY);
  }

  public static boolean has(TaskView task) {
    return has(task.body().action(), task.status());
  }
}
