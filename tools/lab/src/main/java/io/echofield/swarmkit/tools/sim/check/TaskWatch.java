package io.echofield.swarmkit.tools.sim.check;

import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Outcome;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.tools.sim.Checker;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Compares each new state of a task on a node with the previous one there. */
abstract class TaskWatch extends Checker {
  private final Map<Integer, Map<TaskKey, TaskView>> lastViewsByNode = new HashMap<>();

  /** Called when a task's state changed on a node; empty: the task is gone. */
  abstract void onChange(VirtualNode node, TaskView before, Optional<TaskView> after);

  @Override
  public void onRestore(VirtualNode node, boolean shown) {
    lastViewsByNode.remove(node.number());
  }

  @Override
  public void onCommit(VirtualNode node, Event event, Outcome outcome) {
    if (node.core().roster().version() == 0) {
      return;
    }
    for (Write write : outcome.writes()) {
      if (write instanceof Write.Live live) {
        compare(node, live.task(), node.core().ledger().task(live.task()));
      }
    }
  }

  private void compare(VirtualNode node, TaskKey key, Optional<TaskView> after) {
    Map<TaskKey, TaskView> views =
        lastViewsByNode.computeIfAbsent(node.number(), number -> new HashMap<>());
    TaskView before = views.get(key);
    after.ifPresent(view -> views.put(key, view));
    if (before != null
        && after.filter(view -> !view.id().equals(before.id())).isEmpty()
        && !hasRemovedAuthor(node, key)) {
      onChange(node, before, after);
    }
  }

  /**
   * Whether a removed member wrote to the task. A removal invalidates the member's later entries,
   * even a result.
   */
  private boolean hasRemovedAuthor(VirtualNode node, TaskKey key) {
    return !simulation().removals().isEmpty()
        && node.store().reader().history(key, 0, Integer.MAX_VALUE).stream()
            .anyMatch(
                stored -> node.core().roster().revoked().containsKey(stored.entry().author()));
  }
}
