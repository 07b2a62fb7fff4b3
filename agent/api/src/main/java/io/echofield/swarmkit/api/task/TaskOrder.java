package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import java.util.Optional;

/**
 * Resolves dependencies between tasks, and finds tasks that will never start. Called on the driver
 * thread.
 */
final class TaskOrder {
  /** Maximum length of a dependency chain that is searched for a blocking task. */
  private static final int CHAIN_LENGTH_MAX = 64;

  private final SwarmNode node;
  private final long nowMillis;

  TaskOrder(SwarmNode node, long nowMillis) {
    this.node = node;
    this.nowMillis = nowMillis;
  }

  /** Returns whether the task expired before it was done. No node starts an expired task. */
  boolean isExpired(TaskView task) {
    return node.isExpired(task, nowMillis)
        && !task.isSettled()
        && task.status() != TaskStatus.RUNNING;
  }

  /**
   * Returns the prerequisite that blocks a task until a person intervenes, because it was
   * cancelled, failed permanently or expired.
   */
  Optional<TaskView> blocker(TaskView task) {
    Optional<TaskView> earlier = awaitsStart(task) ? predecessor(task) : Optional.empty();
    for (int i = 0; i < CHAIN_LENGTH_MAX && earlier.isPresent(); i++) {
      TaskView found = earlier.get();
      if (found.status() == TaskStatus.DONE) {
        return Optional.empty();
      } else if (found.isSettled() || isExpired(found)) {
        return earlier;
      }
      earlier = predecessor(found);
    }
    return Optional.empty();
  }

  /** Returns whether a node still has to start the task, or to try it again. */
  static boolean awaitsStart(TaskView task) {
    return !task.isSettled() && !task.isTaken();
  }

  /** Returns the task that must be done first; empty if there is none, or if it is unknown here. */
  Optional<TaskView> predecessor(TaskView task) {
    return task.prerequisite()
        .flatMap(id -> node.ledger().task(id.key()).filter(found -> found.id().equals(id)));
  }
}
