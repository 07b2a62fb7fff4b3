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
 * @param underWay the number of tasks that a node is running or will run; not sent by earlier
 *     releases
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

  private static final Set<TaskStatus> UNDER_WAY =
      EnumSet.of(TaskStatus.OPEN, TaskStatus.CLAIMED, TaskStatus.RUNNING);

  /**
   * Counts the tasks, including internal ones if {@code internal}. Must be called on the driver
   * thread.
   */
  public static TaskCounts of(SwarmNode node, boolean internal, long nowMillis) {
    Map<TaskStatus, Long> by = node.ledger().index().statuses(internal);
    List<TaskView> newest =
        node.ledger().index().page(TaskFilter.ALL, Optional.empty(), TASKS_MAX).stream()
            .filter(TaskSortKey::unsettled)
            .flatMap(place -> node.ledger().task(place.task()).stream())
            .filter(task -> UNDER_WAY.contains(task.status()))
            .filter(task -> internal || !InternalTasks.has(task))
            .toList();
    TaskOrder order = new TaskOrder(node, nowMillis);
    long expired = newest.stream().filter(order::expired).count();
    long blocked =
        newest.stream()
            .filter(task -> !order.expired(task) && order.blocker(task).isPresent())
            .count();
    return new TaskCounts(
        by.get(TaskStatus.OPEN),
        by.get(TaskStatus.CLAIMED),
        by.get(TaskStatus.RUNNING),
        by.get(TaskStatus.FAILED),
        by.get(TaskStatus.DONE),
        by.get(TaskStatus.CANCELLED),
        node.ledger().index().givenUpTasks(),
        expired,
        blocked,
        Optional.of(UNDER_WAY.stream().mapToLong(by::get).sum() - expired - blocked));
  }
}
