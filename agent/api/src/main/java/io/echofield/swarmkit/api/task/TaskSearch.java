package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.api.Lookup;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.SearchTerms;
import io.echofield.swarmkit.core.ledger.TaskFilter;
import io.echofield.swarmkit.core.ledger.TaskSortKey;
import io.echofield.swarmkit.core.node.SwarmNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds tasks by {@link SearchTerms}. Thread-safe, but must not be called on the driver thread. */
final class TaskSearch {
  /**
   * Maximum number of tasks that one call reads, which takes under a second of CPU time. The next
   * call continues from there.
   */
  static final int READ_MAX = 3_000;

  /** Number of rows sorted in one step, which occupies the driver thread for a few milliseconds. */
  private static final int PAGE_TASKS = 1_000;

  private final NodeClient client;

  TaskSearch(NodeClient client) {
    this.client = client;
  }

  /** Returns the sort keys of the matching tasks, in list order. */
  ListPage<TaskSortKey> find(String text, TaskFilter filter, Optional<TaskSortKey> after, int max) {
    SearchTerms words = terms(text);
    List<TaskSortKey> found = new ArrayList<>();
    Optional<TaskSortKey> last = after;
    for (int read = 0; read < READ_MAX; read += PAGE_TASKS) {
      Optional<TaskSortKey> from = last;
      List<TaskSortKey> page =
          client.queryTaskList(
              node -> node.ledger().index().search(filter, words, from, PAGE_TASKS));
      for (int at = 0; at < page.size() && found.size() <= max; at += NodeClient.SLICE_TASKS) {
        List<TaskSortKey> slice =
            page.subList(at, Math.min(page.size(), at + NodeClient.SLICE_TASKS));
        found.addAll(client.query(node -> filterByTerms(words, slice, node)));
      }
      if (found.size() > max || page.size() < PAGE_TASKS) {
        return toPage(found, max);
      }
      last = Optional.of(page.getLast());
    }
    return new ListPage<>(found, last.map(TaskSortKey::toString));
  }

  /** Returns a page with the first {@code max} keys, and a cursor if there are more. */
  static ListPage<TaskSortKey> toPage(List<TaskSortKey> sortKeys, int max) {
    return sortKeys.size() > max
        ? new ListPage<>(sortKeys.subList(0, max), Optional.of(sortKeys.get(max - 1).toString()))
        : new ListPage<>(sortKeys, Optional.empty());
  }

  SearchTerms terms(String text) {
    return client.query(node -> SearchTerms.of(text, word -> nodesMatching(node, word)));
  }

  private static List<TaskSortKey> filterByTerms(
      SearchTerms words, List<TaskSortKey> sortKeys, SwarmNode node) {
    return sortKeys.stream()
        .filter(sortKey -> node.ledger().task(sortKey.task()).filter(words::matches).isPresent())
        .toList();
  }

  private static Set<Author> nodesMatching(SwarmNode node, String part) {
    return new Lookup(node)
        .allNodes()
        .filter(author -> node.nameOf(author).contains(part))
        .collect(Collectors.toSet());
  }
}
