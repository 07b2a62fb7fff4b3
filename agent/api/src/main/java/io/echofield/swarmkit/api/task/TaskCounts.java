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
 * @param givenUp among the failed ones
 * @param expired among the open and claimed ones, as is {@code blocked}
 * @param underWay those that a node runs or will run; agents of earlier versions do not say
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
   * Expired and blocked tasks are searched among this many unsettled ones, the newest first.
   * Further ones count as under way: reading one takes some 50 µs of the node's thread.
   */
  static final int TASKS_MAX = 100;

  private static final Set<TaskStatus> UNDER_WAY =
      EnumSet.of(TaskStatus.OPEN, TaskStatus.CLAIMED, TaskStatus.RUNNING);

  /** Counts them, internal tasks only if {@code internal}. On the node's thread. */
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
