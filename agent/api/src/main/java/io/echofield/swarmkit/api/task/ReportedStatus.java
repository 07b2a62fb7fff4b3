package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.core.ledger.TaskStatus;
import java.util.Locale;

/**
 * The status of a task in an answer: a {@link TaskStatus} of the ledger, or one that also depends
 * on the time, on other tasks or on the roster. The names are part of the JSON API.
 */
public enum ReportedStatus {
  OPEN,
  CLAIMED,
  RUNNING,
  FAILED,
  DONE,
  CANCELLED,
  /** The task is cancelled, but may still run. Only for display: JSON has a flag instead. */
  CANCELLING,
  /** A machine in a group has not started its task yet. */
  WAITING,
  /** The task expired before it started. */
  EXPIRED,
  /** The task depends on another task that will never complete. */
  BLOCKED,
  /** The task's target machine is no longer a member. */
  REMOVED,
  /** The task was pruned from the ledger, but its output is still stored. */
  FORGOTTEN,
  /** The agent sent no status, or one that this version does not know. */
  UNKNOWN;

  public static ReportedStatus of(TaskStatus status) {
    return switch (status) {
      case OPEN -> OPEN;
      case CLAIMED -> CLAIMED;
      case RUNNING -> RUNNING;
      case FAILED -> FAILED;
      case DONE -> DONE;
      case CANCELLED -> CANCELLED;
    };
  }

  /** Returns whether the task is running or waiting to run. */
  public boolean isUnfinished() {
    return this == OPEN || this == CLAIMED || this == WAITING || this == RUNNING;
  }

  /** Returns whether a machine has reported the end of the task. */
  public boolean isDoneOrFailed() {
    return this == DONE || this == FAILED;
  }

  /** Returns whether only {@code task reopen} can change the status. */
  public boolean isDoneOrCancelled() {
    return this == DONE || this == CANCELLED;
  }

  /** Returns the word for JSON and tables. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
