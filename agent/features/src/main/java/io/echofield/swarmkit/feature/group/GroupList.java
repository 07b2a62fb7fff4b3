package io.echofield.swarmkit.feature.group;

import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.JsonRecords;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.api.task.TaskCalls;
import io.echofield.swarmkit.api.task.TaskCounts;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.GroupTasks;
import io.echofield.swarmkit.core.ledger.TaskFilter;
import io.echofield.swarmkit.core.ledger.TaskSortKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Answers {@code task.list} for people: without internal tasks, and with one row for each group in
 * the place of its first task. For one answer, on any thread but the node's own.
 */
final class GroupList {
  private static final int ROWS_MAX = 1_000;
  private static final int PAGE_TASKS = 500;

  /** A page ends early once its groups have so many machines for each row that was asked for. */
  private static final int MACHINES_A_ROW = 20;

  private static final TaskFilter FILTER = TaskFilter.ALL.withoutInternal();

  private final NodeClient client;
  private final TaskCalls tasks;
  private final List<Object> rows = new ArrayList<>();
  private final Set<TaskKey> heads = new TreeSet<>();

  /** The tasks of the groups that have a row. */
  private final Set<TaskKey> folded = new TreeSet<>();

  GroupList(NodeClient client, TaskCalls tasks) {
    this.client = client;
    this.tasks = tasks;
  }

  /** Whether the arguments ask for this list. A filter shows the single tasks that fit it. */
  static boolean isWanted(Arguments arguments) {
    return arguments.flag("hide_internal")
        && Stream.of("status", "node", "action", "search")
            .flatMap(name -> arguments.optionalText(name).stream())
            .allMatch(String::isBlank)
        && arguments
            .optionalText("after")
            .filter(text -> TaskSortKey.parse(text).isEmpty())
            .isEmpty();
  }

  /**
   * {@code unfinished}: this node's groups, which come first because they may have no open task.
   */
  Row answer(Arguments arguments, List<TaskKey> unfinished) {
    int limit = (int) arguments.number("limit", ROWS_MAX, 1, ROWS_MAX);
    Optional<TaskSortKey> last = arguments.optionalText("after").flatMap(TaskSortKey::parse);
    if (last.isEmpty()) {
      unfinished.stream().limit(limit - 1L).forEach(this::addGroup);
    }
    int before = folded.size();
    while (true) {
      Optional<TaskSortKey> after = last;
      List<TaskSortKey> page =
          client.askList(node -> node.ledger().page(FILTER, after, PAGE_TASKS));
      for (int at = 0; at < page.size(); ) {
        boolean isFull = rows.size() >= limit || folded.size() - before >= limit * MACHINES_A_ROW;
        if (isFull && !folded.contains(page.get(at).task())) {
          return document(last);
        }
        int room = Math.max(1, Math.min(limit - rows.size(), NodeClient.SLICE_TASKS));
        at +=
            folded.contains(page.get(at).task())
                ? 1
                : add(page.subList(at, Math.min(page.size(), at + room)));
        last = Optional.of(page.get(at - 1));
      }
      if (page.size() < PAGE_TASKS) {
        return document(Optional.empty());
      }
    }
  }

  /**
   * Adds the rows of the first places, up to the first one of a group; returns how many places that
   * were.
   */
  private int add(List<TaskSortKey> places) {
    List<TaskKey> head = new ArrayList<>();
    List<TaskSortKey> single = new ArrayList<>();
    client.run(
        node -> {
          for (int i = 0; i < places.size() && head.isEmpty(); i++) {
            TaskKey key = places.get(i).task();
            if (folded.contains(key)) {
              break;
            }
            node.ledger()
                .task(key)
                .flatMap(GroupTasks::headOf)
                .filter(found -> !heads.contains(found))
                .ifPresentOrElse(head::add, () -> single.add(places.get(single.size())));
          }
          rows.addAll(tasks.documentsOf(node).rows(single, FILTER));
        });
    if (single.isEmpty()) {
      // If the group does not list the task, the next call gives it a row of its own.
      head.forEach(this::addGroup);
      return folded.contains(places.get(0).task()) ? 1 : add(places.subList(0, 1));
    }
    return single.size();
  }

  private void addGroup(TaskKey head) {
    heads.add(head);
    GroupReader.of(client, head)
        .ifPresent(
            group -> {
              rows.add(new GroupDocuments(client, tasks, group).row());
              client.inSlices(
                  IntStream.range(0, group.plan().machines().size()).boxed().toList(),
                  (node, slice) ->
                      slice.forEach(
                          index ->
                              group
                                  .task(node, index)
                                  .ifPresent(task -> folded.add(task.id().key()))));
            });
  }

  private Row document(Optional<TaskSortKey> next) {
    return Documents.of("task.list")
        .with(
            "counts",
            client.ask(
                node -> JsonRecords.write(TaskCounts.of(node, false, System.currentTimeMillis()))))
        .with("tasks", rows)
        .with("next", next.map(TaskSortKey::toString));
  }
}
