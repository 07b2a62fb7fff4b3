package io.echofield.swarmkit.core.ledger;

import java.util.Collections;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.IntPredicate;

/**
 * Collects one page of a task list, starting after a sort key, from rows in any order. Not
 * thread-safe.
 */
final class TaskPage {
  private final TaskFilter filter;
  private final SearchTerms words;
  private final TaskSortKey start;
  private final int max;
  private final PriorityQueue<TaskSortKey> candidates =
      new PriorityQueue<>(Collections.reverseOrder());

  TaskPage(TaskFilter filter, SearchTerms words, TaskSortKey start, int max) {
    this.filter = filter;
    this.words = words;
    this.start = start;
    this.max = max;
  }

  TaskFilter filter() {
    return filter;
  }

  /** Adds the rows that match a predicate and belong on this page. */
  void offer(TaskRows rows, IntPredicate test) {
    for (int row = 0; row < rows.size(); row++) {
      boolean late = candidates.size() == max && candidates.element().isBefore(rows, row);
      if (!late
          && rows.mayMatch(row, filter)
          && rows.mayMatchSearch(row, words)
          && test.test(row)) {
        start.next(rows, row).ifPresent(candidates::add);
        if (candidates.size() > max) {
          candidates.remove();
        }
      }
    }
  }

  /**
   * Returns whether this page may include a settled task created between the given hybrid times.
   */
  boolean mayIncludeSettled(long oldest, long newest) {
    boolean early = !start.unsettled() && oldest > start.created();
    boolean late =
        candidates.size() == max
            && (candidates.element().unsettled() || candidates.element().created() > newest);
    return !early && !late;
  }

  List<TaskSortKey> sortKeys() {
    return candidates.stream().sorted().toList();
  }
}
