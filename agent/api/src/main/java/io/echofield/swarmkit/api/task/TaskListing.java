package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.Lookup;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.ledger.SearchTerms;
import io.echofield.swarmkit.core.ledger.TaskFilter;
import io.echofield.swarmkit.core.ledger.TaskSortKey;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Answers {@code task.list}. Thread-safe, but must not be called on the driver thread.
 *
 * <p>With {@code archived}, the list comes from the archive. With {@code hide_internal} and no
 * filter it is user-facing, and has one row for each group. Any other list has the single tasks of
 * the ledger that fit the filter.
 */
final class TaskListing {
  /** Maximum number of tasks per page of a list, and of entries per page of a history. */
  private static final int PAGE_MAX = 1_000;

  private final NodeClient client;
  private final NodeId self;
  private final TaskSources sources;
  private final Function<SwarmNode, TaskDocuments> documents;

  TaskListing(
      NodeClient client,
      NodeId self,
      TaskSources sources,
      Function<SwarmNode, TaskDocuments> documents) {
    this.client = client;
    this.self = self;
    this.sources = sources;
    this.documents = documents;
  }

  static int limit(Arguments arguments) {
    return (int) arguments.number("limit", PAGE_MAX, 1, PAGE_MAX);
  }

  TaskList list(Arguments arguments) {
    int limit = limit(arguments);
    if (arguments.flag("archived")) {
      return fromArchive(arguments, limit);
    }
    // Update the task index in small steps, to avoid blocking the driver thread.
    client.repeatUntilIndexed(node -> node.ledger().index().advanceAll());
    Optional<String> after = arguments.optionalText("after");
    boolean internal = !arguments.flag("hide_internal");
    boolean collapsesGroups =
        !internal
            && Stream.of("status", "node", "action", "search")
                .flatMap(name -> arguments.optionalText(name).stream())
                .allMatch(String::isBlank)
            && after.filter(text -> TaskSortKey.parse(text).isEmpty()).isEmpty();
    ListPage<TaskRow> page =
        collapsesGroups
            ? sources.groups().page(after.flatMap(TaskSortKey::parse), limit)
            : fromLedger(arguments, limit);
    TaskCounts counts =
        client.query(node -> TaskCounts.of(node, internal, System.currentTimeMillis()));
    return new TaskList(
        Optional.empty(), Optional.of(counts), page.tasks(), page.next().map(Object.class::cast));
  }

  private TaskList fromArchive(Arguments arguments, int limit) {
    TaskFilter filter = filter(arguments);
    SearchTerms words = new TaskSearch(client).terms(arguments.optionalText("search").orElse(""));
    ListPage<TaskView> page =
        sources
            .archive()
            .page(
                task -> filter.matches(task) && words.matches(task),
                arguments.optionalText("after"),
                limit);
    List<TaskRow> rows = new ArrayList<>();
    client.forEachSlice(
        page.tasks(),
        (node, slice) -> slice.stream().map(documents.apply(node)::row).forEach(rows::add));
    return new TaskList(
        Optional.of(true), Optional.empty(), rows, page.next().map(Object.class::cast));
  }

  /** Reads the tasks of a page in small steps. */
  private ListPage<TaskRow> fromLedger(Arguments arguments, int limit) {
    TaskFilter filter = filter(arguments);
    Optional<TaskSortKey> after = arguments.optionalText("after").map(TaskListing::parseCursor);
    ListPage<TaskSortKey> found =
        arguments
            .optionalText("search")
            .filter(text -> !text.isBlank())
            .map(text -> new TaskSearch(client).find(text, filter, after, limit))
            .orElseGet(() -> page(filter, after, limit));
    List<TaskRow> rows = new ArrayList<>();
    client.forEachSlice(
        found.tasks(), (node, slice) -> rows.addAll(documents.apply(node).rows(slice, filter)));
    return new ListPage<>(rows, found.next());
  }

  private TaskFilter filter(Arguments arguments) {
    return new TaskFilter(
        arguments.optionalText("status").map(TaskListing::parseStatus),
        arguments.optionalText("action").map(ActionName::new),
        arguments.optionalText("node").map(this::nodeKeys),
        !arguments.flag("hide_internal"));
  }

  private ListPage<TaskSortKey> page(TaskFilter filter, Optional<TaskSortKey> after, int limit) {
    List<TaskSortKey> page =
        client.queryTaskList(node -> node.ledger().index().page(filter, after, limit + 1));
    return TaskSearch.toPage(page, limit);
  }

  /**
   * Returns the identifiers by which a task can refer to a node: the node's keys, or the label
   * {@code node=NAME} if the task was added before the node was known.
   *
   * @throws IllegalArgumentException if neither the node nor a task for it is known
   */
  private Set<String> nodeKeys(String name) {
    Set<String> keys = client.query(node -> new Lookup(node).keys(name));
    Set<String> identifiers = new TreeSet<>(keys);
    identifiers.add(TaskReasons.NODE_LABEL + name);
    TaskFilter any = new TaskFilter(Optional.empty(), Optional.empty(), Optional.of(identifiers));
    if (keys.isEmpty()
        && client.query(node -> node.ledger().index().page(any, Optional.empty(), 1)).isEmpty()) {
      client.query(node -> new Lookup(node).node(name, self));
    }
    return identifiers;
  }

  private static TaskSortKey parseCursor(String text) {
    return TaskSortKey.parse(text)
        .orElseThrow(() -> new IllegalArgumentException("invalid page cursor \"" + text + "\""));
  }

  private static TaskStatus parseStatus(String word) {
    for (TaskStatus status : TaskStatus.values()) {
      if (status.word().equals(word)) {
        return status;
      }
    }
    throw new IllegalArgumentException(
        "unknown status \""
            + word
            + "\": open (also expired and blocked), claimed, running, failed, done or cancelled");
  }
}
