package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.ledger.Phase;
import io.echofield.swarmkit.core.ledger.RosterState;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.order.TransferKind;

/**
 * Recognises a task that was cancelled while it ran, and whose node has not reported the end. Pure.
 */
public final class Cancelling {
  /** By then every script has reached its timeout, even if its node never reports that. */
  private static final long MILLIS_MAX = 13 * 3_600_000L;

  private Cancelling() {}

  /** Whether its node owes the report. Transfers and repairs end with the cancel, without one. */
  static boolean lacksEnd(TaskView task) {
    return task.status() == TaskStatus.CANCELLED
        && task.phase() == Phase.RUNNING
        && TransferKind.of(task).isEmpty()
        && RepairNote.of(task).isEmpty();
  }

  /** Whether its action may still run on a member. */
  public static boolean is(TaskView task, RosterState roster, long nowMillis) {
    return lacksEnd(task)
        && task.holder().filter(key -> roster.revoked().containsKey(key)).isEmpty()
        && nowMillis - task.updated().wallMillis() < MILLIS_MAX;
  }

  /** Whether a task's node is known to have a release that lets a cancelled script run on. */
  public static boolean runsOn(SwarmNode node, TaskView task) {
    return task.holder()
        .filter(holder -> new PeerAbilities(node, holder).isFirstRelease())
        .isPresent();
  }
}
