package io.echofield.swarmkit.api.problem;

import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.AttemptTimes;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.peer.PeerClocks;
import java.util.Optional;

/** Decides whether the times of a task give a true age. Used on the driver thread. */
public final class TaskDates {
  private static final long THRESHOLD_MILLIS = PeerClocks.OFFSET_THRESHOLD_MILLIS;

  private TaskDates() {}

  /**
   * Whether a task is dated in the future or before its creator joined, or the creator's clock
   * seems wrong now.
   */
  public static boolean isAgeUnknown(SwarmNode node, TaskView task, long nowMillis) {
    long created = task.create().hlc().wallMillis();
    return created - nowMillis >= THRESHOLD_MILLIS
        || node.roster().memberSinceMillis(task.creator()) - created >= THRESHOLD_MILLIS
        || node.board().peer(task.creator()).filter(TaskDates::hasWrongClock).isPresent();
  }

  /** Returns since when a task has had its status; empty if a wrong clock hides that. */
  public static Optional<Long> statusSinceMillis(SwarmNode node, TaskView task, long nowMillis) {
    if (isAgeUnknown(node, task, nowMillis)) {
      return Optional.empty();
    }
    return task.status() == TaskStatus.DONE || task.status() == TaskStatus.FAILED
        ? AttemptTimes.endMillis(node, task)
        : Optional.of(task.updated().wallMillis());
  }

  private static boolean hasWrongClock(Peer peer) {
    return peer.report().flatMap(report -> report.reading(PeerClocks.READING)).isPresent()
        || (peer.hasCarriedReport() && peer.reportLagMillis() >= THRESHOLD_MILLIS);
  }
}
