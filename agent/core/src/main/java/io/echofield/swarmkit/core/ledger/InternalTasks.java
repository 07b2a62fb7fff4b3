package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.ActionName;
import java.util.List;

/**
 * The finished tasks in which nodes store alerts, absences, pauses, groups of tasks and shared
 * settings. Lists for people hide them.
 */
public final class InternalTasks {
  /** Names the tasks of one command for several machines. */
  public static final ActionName GROUP = new ActionName("swarm-group");

  /** Continues a group that does not fit into one entry. */
  public static final ActionName GROUP_PART = new ActionName("swarm-group-part");

  /** An operator's request to pause or resume machines. */
  public static final ActionName PAUSE = new ActionName("swarm-pause");

  /** An operator's question whether members can read encrypted messages. */
  public static final ActionName ENCRYPT = new ActionName("swarm-encrypt");

  /** How many finished tasks the swarm keeps; members answer that they know floors. */
  public static final ActionName KEEP = new ActionName("swarm-keep");

  /** The addresses that members dial while they are cut off. */
  public static final ActionName LINKS = new ActionName("swarm-links");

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
          GROUP.text(),
          GROUP_PART.text(),
          PAUSE.text(),
          ENCRYPT.text(),
          KEEP.text(),
          LINKS.text(),
          SettingsTasks.HEAD.text(),
          SettingsTasks.PART.text());

  private InternalTasks() {}

  /** Returns whether a task is internal. A failed one never is, because it needs a person. */
  public static boolean has(ActionName action, TaskStatus status) {
    return status != TaskStatus.FAILED && ACTIONS.contains(action.text());
  }

  /** Returns whether tasks with this action record a state, which applies however old they are. */
  public static boolean isRecord(ActionName action) {
    return ACTIONS.contains(action.text())
        && !action.text().equals(NOTIFY)
        && !action.equals(GROUP_PART);
  }

  public static boolean has(TaskView task) {
    return has(task.body().action(), task.status());
  }
}
