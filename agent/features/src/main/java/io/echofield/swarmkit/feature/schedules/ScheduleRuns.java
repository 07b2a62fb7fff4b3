package io.echofield.swarmkit.feature.schedules;

import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.node.context.ExecutionGate;
import java.util.Optional;

/** Runs the actions of schedules, and writes their tasks. Methods may block. */
interface ScheduleRuns {
  /** One boot of the machine, which began at {@code mono} by the monotonic clock. */
  record Boot(long number, long mono) {}

  Boot currentBoot();

  /** Returns whether a schedule may start now, under the same rules as a task. */
  ExecutionGate.Verdict checkStart(ScheduledAction schedule);

  /** Whether a schedule restarts a service or the machine, or switches it off. */
  boolean isRestart(ScheduledAction schedule);

  /** Whether the script of a schedule may run for ever. */
  boolean hasNoTimeout(ScheduledAction schedule);

  /**
   * Starts a run, whose result is passed to {@link Scheduler#onActionEnded}. Returns false if it
   * may no longer start.
   */
  boolean start(TaskId run, ScheduledAction schedule);

  /** Whether a run is still in progress, including runs started by an earlier process. */
  boolean isRunning(TaskId run);

  /**
   * Adds a task with the given note for a running script. Empty if the script has ended or the
   * ledger refuses the task.
   */
  Optional<TaskId> addTaskForRun(TaskId run, String note);

  boolean isCancelled(TaskId task);

  /** Adds a task that waits for approval; empty if the ledger refuses it. */
  Optional<TaskId> requestApproval(ScheduledAction schedule);

  /** Whether a task still waits or runs. */
  boolean isOpen(TaskId task);

  /** Writes a run as a finished task; empty if the ledger refuses it. */
  Optional<TaskId> record(ScheduledAction schedule, RunResult result);

  /** Cancels a failed task, which ends its problem and its alert. False if the store refuses. */
  boolean cancel(TaskId task, String reason);
}
