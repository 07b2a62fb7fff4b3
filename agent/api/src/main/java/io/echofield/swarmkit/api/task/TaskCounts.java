package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.core.ledger.InternalTasks;
import io.echofield.swarmkit.core.ledger.TaskFilter;
import io.echofield.swarmkit.core.ledger.TaskSortKey;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The number of tasks by status.
 *
 * @param givenUp the number of failed tasks that will not be retried
 * @param expired the number of open or claimed tasks that have expired; {@code blocked} is also a
 *     subset of those statuses
 * @param underWay the number of tasks that a node is running or will run
 */
public record TaskCounts(
    long open,
    long claimed,
    long running,
    long failed,
    long done,
    long cancelled,
    long givenUp,
    long expired,
    long blocked,
    Optional<Long> underWay) {
  /**
   * Maximum number of unfinished tasks, newest first, that are checked for being expired or
   * blocked. The rest count as in progress: reading one takes about 50 µs on the driver thread.
   */
  static final int TASKS_MAX = 100;

  private static final Set<TaskStatus> ACTIVE_STATUSES =
      EnumSet.of(TaskStatus.OPEN, TaskStatus.CLAIMED, TaskStatus.RUNNING);

  /**
   * Counts the tasks, including internal ones if {@code internal}. Must be called on the driver
   * thread.
   */
  public static TaskCounts of(SwarmNode node, boolean internal, long nowMillis) {
    Map<TaskStatus, Long> countByStatus = node.ledger().index().statuses(internal);
    List<TaskView> newest =
        node.ledger().index().page(TaskFilter.ALL, Optional.empty(), TASKS_MAX).stream()
            .filter(TaskSortKey::unsettled)
            .flatMap(sortKey -> node.ledger().task(sortKey.task()).stream())
            .filter(task -> ACTIVE_STATUSES.contains(task.status()))
            .filter(task -> internal || !InternalTasks.isInternal(task))
            .toList();
    TaskOrder order = new TaskOrder(node, nowMillis);
    long expired = newest.stream().filter(order::isExpired).count();
    long blocked =
        newest.stream()
            .filter(task -> !order.isExpired(task) && order.blocker(task).isPresent())
            .count();
    return new TaskCounts(
        countByStatus.get(TaskStatus.OPEN),
        countByStatus.get(TaskStatus.CLAIMED),
        countByStatus.get(TaskStatus.RUNNING),
        countByStatus.get(TaskStatus.FAILED),
        countByStatus.get(TaskStatus.DONE),
        countByStatus.get(TaskStatus.CANCELLED),
        node.ledger().index().permanentlyFailedCount(),
        expired,
        blocked,
        Optional.of(
            ACTIVE_STATUSES.stream().mapToLong(countByStatus::get).sum() - expired - blocked));
  }
}
