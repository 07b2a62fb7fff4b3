package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.TaskView;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Tracks the unsettled file transfers, and commands with input data, that this node created or may
 * run. Not thread-safe.
 */
final class OpenTransfers {
  private final SortedMap<TaskKey, TaskView> tasks = new TreeMap<>();

  /** Cached copy of the tasks; null after a change. */
  private List<TaskView> cachedList = List.of();

  void put(TaskView task) {
    if (!task.equals(tasks.put(task.id().key(), task))) {
      cachedList = null;
    }
  }

  void remove(TaskKey key) {
    if (tasks.remove(key) != null) {
      cachedList = null;
    }
  }

  /** Returns the open transfers. The same list instance is returned until a transfer changes. */
  List<TaskView> list() {
    if (cachedList == null) {
      cachedList = List.copyOf(tasks.values());
    }
    return cachedList;
  }
}
