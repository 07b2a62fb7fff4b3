package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.core.ledger.TaskStatus;
import java.util.Locale;

/**
 * The status of a task in an answer: a {@link TaskStatus} of the ledger, or one that also depends
 * on the time, on other tasks or on the roster. The names are released JSON.
 */
public enum ReportedStatus {
  OPEN,
  CLAIMED,
  RUNNING,
  FAILED,
  DONE,
  CANCELLED,
  /** It is cancelled, but may still run. Only for display: JSON has a flag instead. */
  CANCELLING,
  /** A machine of a group has not started it yet. */
  WAITING,
  /** It did not start in time. */
  EXPIRED,
  /** The task that must be done first never will be. */
  BLOCKED,
  /** Its machine is no longer a member. */
  REMOVED,
  /** The ledger no longer has it, but its output is still stored. */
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

  /** Returns whether the task runs, or is still to run. */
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
