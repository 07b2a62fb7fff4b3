package io.echofield.swarmkit.feature.schedules;

import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.node.context.ExecutionGate;
import java.util.Optional;

/** Port: runs the actions of schedules, and writes their tasks. Methods may block. */
interface ScheduleRuns {
  /** One boot of the machine, which began at {@code mono} by the monotonic clock. */
  record Boot(long number, long mono) {}

  Boot currentBoot();

  /** Returns whether a schedule may start now, by the rules for orders. */
  ExecutionGate.Verdict judge(ScheduledAction schedule);

  /** Whether a schedule restarts a service or the machine, or switches it off. */
  boolean restarts(ScheduledAction schedule);

  /** Whether the script of a schedule may run for ever. */
  boolean isEndless(ScheduledAction schedule);

  /** Starts a run, whose end goes to {@link Scheduler#ended}. False if it may no longer start. */
  boolean start(TaskId run, ScheduledAction schedule);

  /** Whether a run has not ended, though an earlier process may have started it. */
  boolean isRunning(TaskId run);

  /**
   * Gives a script that runs a task with this note; empty if it has ended, or the ledger takes
   * none.
   */
  Optional<TaskId> show(TaskId run, String note);

  boolean isCancelled(TaskId task);

  /** Adds a task that waits for approval; empty if the ledger takes none. */
  Optional<TaskId> ask(ScheduledAction schedule);

  /** Whether a task still waits or runs. */
  boolean isOpen(TaskId task);

  /** Writes a run as a finished task; empty if the ledger takes none. */
  Optional<TaskId> record(ScheduledAction schedule, RunResult result);

  /** Cancels a failed task, which ends its problem and its alert. False if the store refuses. */
  boolean cancel(TaskId task, String reason);
}
