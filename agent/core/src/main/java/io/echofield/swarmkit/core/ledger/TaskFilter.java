package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Selects the tasks of a list; an empty condition accepts all.
 *
 * @param nodes key IDs of a node that is the target or holder of the task, or the only label that
 *     the task requires
 * @param includeInternal whether {@link InternalTasks} are accepted
 */
public record TaskFilter(
    Optional<TaskStatus> status,
    Optional<ActionName> action,
    Optional<Set<String>> nodes,
    boolean includeInternal) {
  public static final TaskFilter ALL =
      new TaskFilter(Optional.empty(), Optional.empty(), Optional.empty());

  public TaskFilter {
    nodes = nodes.map(TreeSet::new);
  }

  public TaskFilter(
      Optional<TaskStatus> status, Optional<ActionName> action, Optional<Set<String>> nodes) {
    this(status, action, nodes, true);
  }

  /** Returns the filter for the tasks with an action. */
  public static TaskFilter of(ActionName action) {
    return new TaskFilter(Optional.empty(), Optional.of(action), Optional.empty());
  }

  /** Returns a copy restricted to one status. */
  public TaskFilter withStatus(TaskStatus only) {
    return new TaskFilter(Optional.of(only), action, nodes, includeInternal);
  }

  /** Returns a copy restricted to one target or holder. */
  public TaskFilter withNode(Author node) {
    return new TaskFilter(
        status, action, Optional.of(Collections.singleton(node.toString())), includeInternal);
  }

  /** Returns a copy that excludes internal tasks. */
  public TaskFilter withoutInternal() {
    return new TaskFilter(status, action, nodes, false);
  }

  public boolean matches(TaskView task) {
    return (includeInternal || !InternalTasks.isInternal(task))
        && status.filter(s -> s != task.status()).isEmpty()
        && action.filter(a -> !a.equals(task.body().action())).isEmpty()
        && nodes.filter(n -> !n.contains(placement(task)) && !n.contains(holder(task))).isEmpty();
  }

  /** Returns the target's key ID, the only label that the task requires, or an empty string. */
  static String placement(TaskView task) {
    return task.target()
        .map(Author::toString)
        .orElseGet(() -> task.body().labels().size() == 1 ? task.body().labels().getFirst() : "");
  }

  static String holder(TaskView task) {
    return task.holder().map(Author::toString).orElse("");
  }
}
