package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.core.ledger.InternalTasks;
import io.echofield.swarmkit.core.ledger.TaskFilter;
import io.echofield.swarmkit.core.ledger.TaskSortKey;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Counts the tasks of each kind. Called on the node's thread. */
public final class TaskCounts {
  /**
   * Expired and blocked tasks are searched among this many unsettled ones, the newest first.
   * Further ones count as under way: reading one takes some 50 µs of the node's thread.
   */
  static final int TASKS_MAX = 100;

  private static final Set<TaskStatus> UNDER_WAY =
      EnumSet.of(TaskStatus.OPEN, TaskStatus.CLAIMED, TaskStatus.RUNNING);

  private TaskCounts() {}

  /**
   * Returns the number of tasks by status, and of {@code given_up} ones among the failed, {@code
   * expired} and {@code blocked} ones among the open and claimed, and {@code under_way}: those that
   * a node runs or will run.
   */
  public static Map<String, Object> of(SwarmNode node, long nowMillis) {
    return of(node, true, nowMillis);
  }

  /** Like {@link #of(SwarmNode, long)}; counts internal tasks only if {@code internal}. */
  public static Map<String, Object> of(SwarmNode node, boolean internal, long nowMillis) {
    Map<String, Object> counts = new LinkedHashMap<>();
    long underWay = 0;
    for (Map.Entry<TaskStatus, Long> each : node.ledger().statuses(internal).entrySet()) {
      counts.put(each.getKey().word(), each.getValue());
      underWay += UNDER_WAY.contains(each.getKey()) ? each.getValue() : 0;
    }
    counts.put("given_up", node.ledger().givenUpTasks());
    List<TaskView> newest =
        node.ledger().page(TaskFilter.ALL, Optional.empty(), TASKS_MAX).stream()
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
    counts.put("expired", expired);
    counts.put("blocked", blocked);
    counts.put("under_way", underWay - expired - blocked);
    return counts;
  }
}
