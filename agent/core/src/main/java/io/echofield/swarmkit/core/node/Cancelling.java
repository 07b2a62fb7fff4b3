package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.ledger.Phase;
import io.echofield.swarmkit.core.ledger.RosterState;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.order.TransferKind;

/**
 * Recognises a task that was cancelled while it ran, and whose node has not reported the end. Has
 * no side effects.
 */
public final class Cancelling {
  /**
   * Maximum time that a cancellation stays in progress. Every script has timed out by then, even if
   * its node never reports it.
   */
  private static final long DURATION_MILLIS_MAX = 13 * 3_600_000L;

  private Cancelling() {}

  /**
   * Whether a task was cancelled while running and its node has yet to report the end. Transfers
   * and repairs need no such report.
   */
  static boolean awaitsEndReport(TaskView task) {
    return task.status() == TaskStatus.CANCELLED
        && task.phase() == Phase.RUNNING
        && TransferKind.of(task).isEmpty()
        && RepairNote.of(task).isEmpty();
  }

  /** Whether a cancelled task's action may still be running on a member. */
  public static boolean isInProgress(TaskView task, RosterState roster, long nowMillis) {
    return awaitsEndReport(task)
        && task.holder().filter(key -> roster.revoked().containsKey(key)).isEmpty()
        && nowMillis - task.updated().wallMillis() < DURATION_MILLIS_MAX;
  }
}
