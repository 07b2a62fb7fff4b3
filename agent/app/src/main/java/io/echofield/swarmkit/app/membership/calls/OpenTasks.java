package io.echofield.swarmkit.app.membership.calls;

import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.driver.NodeDriver;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Finds unfinished tasks and recreates them in another swarm or for another node. */
final class OpenTasks {
  private static final int PAGE_SIZE = 512;

  private OpenTasks() {}

  /**
   * Returns the unfinished tasks that this node created, oldest first and each after its
   * prerequisite. Omits those that wait for another node's task. Call on the driver thread.
   */
  static List<TaskView> createdBy(SwarmNode node) {
    Set<TaskId> ids = new TreeSet<>();
    List<TaskView> own = find(node, task -> task.creator().equals(node.self()));
    own.removeIf(task ->
        !task.prerequisite().map(id -> ids.contains(id) || node.ledger().isDone(id)).orElse(true)
            || !ids.add(task.id()));
    return own;
  }

  /** Returns whether there is any task at all. Call on the driver thread. */
  static boolean hasAny(SwarmNode node) {
    return !node.ledger().reader().tasks(Optional.empty(), 1).isEmpty();
  }

  /**
   * Returns the unfinished tasks for a member, oldest first, including those added before it
   * joined. Omits those that a replacement machine cannot take over. Call on the driver thread.
   */
  static List<TaskView> targetedAt(SwarmNode node, Member target) {
    String label = labelOf(target.name());
    List<TaskView> found =
        find(
            node,
            task ->
                task.target().equals(Optional.of(target.author()))
                    || task.body().labels().contains(label));
    Set<TaskId> unmovable = new TreeSet<>();
    for (TaskView task : found) {
      Optional<TaskView> earlier = task.prerequisite().flatMap(id -> node.ledger().task(id.key()));
      if (isUnmovableTransfer(node, task, target)
          || earlier
              .filter(one -> unmovable.contains(one.id()) || isUnmovableTransfer(node, one, target))
              .isPresent()) {
        unmovable.add(task.id());
      }
    }
    found.removeIf(task -> unmovable.contains(task.id()));
    return found;
  }

  /**
   * Whether a task is a file transfer that a replacement machine cannot take over. The replacement
   * has different logs and files, and an upload's content is held only by its sender, and only
   * until the upload ends.
   */
  private static boolean isUnmovableTransfer(SwarmNode node, TaskView task, Member old) {
    return task.target().equals(Optional.of(old.author()))
        && TransferKind.of(task)
            .filter(kind ->
                kind != TransferKind.PUT || task.isSettled() || !task.creator().equals(node.self()))
            .isPresent();
  }

  private static String labelOf(NodeId name) {
    return Settings.NODE_LABEL + "=" + name;
  }

  /** Returns whether a task may be moved. Exclusive tasks that may have started are never moved. */
  private static boolean canMove(TaskView task) {
    boolean started = task.attempts() > 0 || task.holder().isPresent();
    return task.accepted() && !task.isSettled() && !(task.body().exclusive() && started);
  }

  static List<TaskView> find(SwarmNode node, Predicate<TaskView> filter) {
    List<TaskView> open = new ArrayList<>();
    Optional<TaskKey> after = Optional.empty();
    List<TaskKey> page;
    while (!node.ledger().index().advanceAll() && !node.ledger().index().isOutOfSpace()) {
      // Repeat until all task states are computed.
    }
    do {
      page = node.ledger().index().unsettledCandidates(after, PAGE_SIZE);
      for (TaskKey key : page) {
        after = Optional.of(key);
        node.ledger().task(key).filter(OpenTasks::canMove).filter(filter).ifPresent(open::add);
      }
    } while (page.size() == PAGE_SIZE);
    open.sort((a, b) -> a.create().hlc().compareTo(b.create().hlc()));
    return open;
  }

  /**
   * Recreates tasks in another swarm. Tasks that targeted this node's old key target its new key.
   */
  static Map<TaskId, TaskId> addAfterMove(
      NodeDriver driver, List<TaskView> tasks, Author oldKey, Author newKey) {
    return add(driver, tasks, Optional.empty(), key -> key.equals(oldKey) ? newKey : key);
  }

  /**
   * Recreates tasks under new IDs.
   *
   * @param node the tasks' new target in the same swarm; empty if they move to another swarm and
   *     keep their target
   * @return a map from old to new task IDs, up to the first task that the store refuses
   */
  static Map<TaskId, TaskId> add(NodeDriver driver, List<TaskView> tasks, Optional<NodeId> node) {
    return add(driver, tasks, node, UnaryOperator.identity());
  }

  private static Map<TaskId, TaskId> add(
      NodeDriver driver,
      List<TaskView> tasks,
      Optional<NodeId> node,
      UnaryOperator<Author> target) {
    Map<TaskId, TaskId> added = new LinkedHashMap<>();
    for (TaskView task : tasks) {
      Optional<TaskId> after =
          task.prerequisite()
              .flatMap(old ->
                  Optional.ofNullable(added.get(old))
                      .or(() -> node.isPresent() ? Optional.of(old) : Optional.empty()));
      try {
        Reply.Result result = driver.command(recreateCommand(task, after, node, target)).join();
        if (result instanceof Reply.Accepted accepted) {
          accepted.task().ifPresent(id -> added.put(task.id(), id));
        }
      } catch (CompletionException e) {
        return added; // The disk is full.
      }
    }
    return added;
  }

  private static Command.AddTask recreateCommand(
      TaskView task, Optional<TaskId> after, Optional<NodeId> node, UnaryOperator<Author> target) {
    return Command.AddTask.copyOf(
        task,
        node.isPresent() ? Optional.empty() : task.target().map(target),
        node.map(name -> List.of(labelOf(name))).orElse(task.body().labels()),
        after);
  }
}
