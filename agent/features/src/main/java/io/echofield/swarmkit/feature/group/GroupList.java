package io.echofield.swarmkit.feature.group;

import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.api.task.ListPage;
import io.echofield.swarmkit.api.task.TaskCalls;
import io.echofield.swarmkit.api.task.TaskRow;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.TaskFilter;
import io.echofield.swarmkit.core.ledger.TaskSortKey;
import io.echofield.swarmkit.core.order.GroupTasks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Lists tasks for users: omits internal tasks, and shows one row per group at the position of its
 * first task. Use one instance per response, and not on the driver thread.
 */
final class GroupList {
  private static final int PAGE_TASKS = 500;

  /**
   * Maximum number of group machines per requested row. A page ends early when it reaches this
   * limit.
   */
  private static final int MACHINES_PER_ROW = 20;

  private static final TaskFilter FILTER = TaskFilter.ALL.withoutInternal();

  private final NodeClient client;
  private final GroupHooks hooks;
  private final TaskCalls tasks;
  private final List<TaskRow> rows = new ArrayList<>();
  private final Set<TaskKey> heads = new TreeSet<>();

  /** The tasks that are represented by their group's row. */
  private final Set<TaskKey> groupedTasks = new TreeSet<>();

  GroupList(NodeClient client, GroupHooks hooks, TaskCalls tasks) {
    this.client = client;
    this.hooks = hooks;
    this.tasks = tasks;
  }

  /**
   * Returns one page. This node's {@code unfinished} groups come first, because they may have no
   * open task.
   */
  ListPage<TaskRow> page(Optional<TaskSortKey> start, int limit, List<TaskKey> unfinished) {
    Optional<TaskSortKey> last = start;
    if (last.isEmpty()) {
      unfinished.stream().limit(limit - 1L).forEach(this::addGroup);
    }
    int before = groupedTasks.size();
    while (true) {
      Optional<TaskSortKey> after = last;
      List<TaskSortKey> page =
          client.queryTaskList(node -> node.ledger().index().page(FILTER, after, PAGE_TASKS));
      for (int at = 0; at < page.size(); ) {
        boolean isFull =
            rows.size() >= limit || groupedTasks.size() - before >= limit * MACHINES_PER_ROW;
        if (isFull && !groupedTasks.contains(page.get(at).task())) {
          return new ListPage<>(rows, last.map(TaskSortKey::toString));
        }
        int room = Math.clamp(limit - rows.size(), 1, NodeClient.SLICE_TASKS);
        at +=
            groupedTasks.contains(page.get(at).task())
                ? 1
                : add(page.subList(at, Math.min(page.size(), at + room)));
        last = Optional.of(page.get(at - 1));
      }
      if (page.size() < PAGE_TASKS) {
        return new ListPage<>(rows, Optional.empty());
      }
    }
  }

  /**
   * Adds rows for the leading keys, up to the first that belongs to a group. Returns the number of
   * keys consumed.
   */
  private int add(List<TaskSortKey> sortKeys) {
    List<TaskKey> head = new ArrayList<>();
    List<TaskSortKey> single = new ArrayList<>();
    client.run(node -> {
      for (int i = 0; i < sortKeys.size() && head.isEmpty(); i++) {
        TaskKey key = sortKeys.get(i).task();
        if (groupedTasks.contains(key)) {
          break;
        }
        node.ledger()
            .task(key)
            .flatMap(GroupTasks::headOf)
            .filter(found -> !heads.contains(found))
            .ifPresentOrElse(head::add, () -> single.add(sortKeys.get(single.size())));
      }
      rows.addAll(tasks.documentsOf(node).rows(single, FILTER));
    });
    if (single.isEmpty()) {
      // If the group does not list the task, the next call gives it a row of its own.
      head.forEach(this::addGroup);
      return groupedTasks.contains(sortKeys.getFirst().task()) ? 1 : add(sortKeys.subList(0, 1));
    }
    return single.size();
  }

  private void addGroup(TaskKey head) {
    heads.add(head);
    GroupReader.of(client, hooks, head)
        .ifPresent(group -> {
          rows.add(new GroupDocuments(client, tasks, group).row());
          client.forEachSlice(
              IntStream.range(0, group.plan().machines().size()).boxed().toList(),
              (node, slice) ->
                  slice.forEach(index ->
                      group
                          .task(node, index)
                          .ifPresent(task -> groupedTasks.add(task.id().key()))));
        });
  }
}
