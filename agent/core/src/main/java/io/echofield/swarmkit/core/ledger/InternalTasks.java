package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.ActionName;
import java.util.List;
import java.util.Map;

/**
 * The actions that the protocol reserves for records: finished tasks in which nodes store values
 * for each other. User-facing lists hide them. Features declare what they mean, in a {@code
 * RecordType}.
 *
 * <p>These lists are closed: stored {@link TaskRows} depend on them, and a script may have any
 * other name, such as {@code swarm-update}. New types share the action {@link #RECORD}.
 */
public final class InternalTasks {
  /** Action of the record that lists the tasks of a command for several machines. */
  public static final ActionName GROUP = new ActionName("swarm-group");

  /** Action of the continuation records of a group that does not fit into one entry. */
  public static final ActionName GROUP_PART = new ActionName("swarm-group-part");

  /** The action of typed records (Z-1). They share it with the parts of shared settings. */
  public static final ActionName RECORD = SettingsTasks.PART;

  /** Name of the parameter that holds a record's type. Only the record's first task has it. */
  public static final String RECORD_TYPE = "type";

  /** Name of the parameter that holds a typed record's value. Every task of the record has it. */
  public static final String RECORD_VALUE = "value";

  /** Actions of the records that represent a user's request. */
  private static final List<String> ORDER_ACTIONS =
      List.of("swarm-pause", "swarm-keep", "swarm-links", SettingsTasks.HEAD.text());

  private static final List<String> STATE_ACTIONS =
      List.of(
          "swarm-alarm",
          "swarm-notices",
          "swarm-presence",
          "swarm-encrypt",
          GROUP.text(),
          RECORD.text());

  /** Internal actions that {@code TaskIndex.records} never lists. */
  private static final List<String> UNLISTED_ACTIONS = List.of("swarm-notify", GROUP_PART.text());

  private InternalTasks() {}

  /**
   * Returns the reserved action with this name; throws {@link IllegalArgumentException} for any
   * other name.
   */
  public static ActionName reserved(String name) {
    ActionName action = new ActionName(name);
    if (!isInternal(action, TaskStatus.DONE)) {
      throw new IllegalArgumentException("not a reserved action name: " + name);
    }
    return action;
  }

  /**
   * Returns whether a task is internal. Failed tasks are never internal, because they need
   * attention.
   */
  public static boolean isInternal(ActionName action, TaskStatus status) {
    return status != TaskStatus.FAILED
        && (isRecord(action) || UNLISTED_ACTIONS.contains(action.text()));
  }

  public static boolean isInternal(TaskView task) {
    return isInternal(task.body().action(), task.status());
  }

  /** Returns whether tasks with this action store state that stays valid regardless of its age. */
  public static boolean isRecord(ActionName action) {
    return ORDER_ACTIONS.contains(action.text()) || STATE_ACTIONS.contains(action.text());
  }

  /**
   * Whether a record is a user's request, so that users must be warned if peers may never have seen
   * it (O-7).
   */
  public static boolean isOrder(TaskView task) {
    return ORDER_ACTIONS.contains(task.body().action().text())
        || (isTyped(task.body()) && !isPart(task));
  }

  /** Whether a record holds shared settings or another untyped request of a user. */
  public static boolean isRequest(ActionName action, Map<String, String> parameters) {
    return ORDER_ACTIONS.contains(action.text())
        || (action.equals(RECORD) && !parameters.containsKey(RECORD_VALUE));
  }

  /** Whether a task is a typed record, or a part of one. */
  public static boolean isTyped(Body.Create create) {
    return create.action().equals(RECORD) && create.spec().parameters().containsKey(RECORD_VALUE);
  }

  /** Whether a task holds only a fragment of shared settings or of a typed record. */
  public static boolean isPart(TaskView task) {
    return task.body().action().equals(RECORD)
        && !task.body().spec().parameters().containsKey(RECORD_TYPE);
  }
}
