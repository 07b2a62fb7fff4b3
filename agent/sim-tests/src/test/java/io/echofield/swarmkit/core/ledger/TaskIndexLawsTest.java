package io.echofield.swarmkit.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.testing.Seeded;
import io.echofield.swarmkit.testkit.TaskHistories;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Cached task states give the same lists and hash as computing all tasks again. */
class TaskIndexLawsTest {
  private static final int SEEDS = 40;
  private static final int TASKS = 12;
  private static final int ENTRIES = 80;

  private static final Comparator<TaskView> OPEN_FIRST_THEN_NEWEST =
      Comparator.comparing(TaskView::isSettled)
          .thenComparing(task -> task.create().hlc(), Comparator.reverseOrder())
          .thenComparing(task -> task.id().key());

  private static List<Entry> history(TaskHistories histories) {
    List<Entry> entries =
        new ArrayList<>(histories.swarm.roster(1, List.of(histories.creator, histories.target), 1));
    entries.addAll(histories.ofTasks(TASKS, ENTRIES));
    return entries;
  }

  private static List<TaskSortKey> page(
      Ledger ledger, TaskFilter filter, Optional<TaskSortKey> after, int max) {
    while (!ledger.index().advanceAll()) {
      // goes on
    }
    return ledger.index().page(filter, after, max);
  }

  /** Returns the keys of all pages, each with at most this many tasks. */
  private static List<TaskKey> pages(Ledger ledger, TaskFilter filter, int max) {
    List<TaskKey> all = new ArrayList<>();
    List<TaskSortKey> page = page(ledger, filter, Optional.empty(), max);
    while (!page.isEmpty()) {
      page.forEach(place -> all.add(place.task()));
      String next = page.getLast().toString();
      page = page(ledger, filter, TaskSortKey.parse(next), max);
    }
    return all;
  }

  @Seeded(count = SEEDS)
  void pagesListEveryMatchingTaskOnceAndInOrder(long seed) {
    TaskHistories histories = new TaskHistories(seed);
    LedgerOnHeap under = new LedgerOnHeap(histories, List.of());
    for (Entry entry : histories.shuffled(history(histories))) {
      under.merge(entry);
      if (histories.random().nextInt(20) == 0) {
        page(under.ledger, TaskFilter.ALL, Optional.empty(), 1);
      }
    }
    List<TaskView> tasks = under.views().values().stream().flatMap(Optional::stream).toList();
    under
        .ledger
        .index()
        .statuses()
        .forEach((status, count) ->
            assertThat(tasks.stream().filter(task -> task.status() == status))
                .as(status.word())
                .hasSize(count.intValue()));
    List<TaskFilter> filters = new ArrayList<>(List.of(TaskFilter.ALL));
    for (TaskView task : tasks) {
      ActionName action = task.body().action();
      Set<String> nodes = Set.of(histories.target.author().toString());
      filters.add(new TaskFilter(Optional.of(task.status()), Optional.empty(), Optional.empty()));
      filters.add(new TaskFilter(Optional.empty(), Optional.of(action), Optional.of(nodes)));
    }
    for (TaskFilter filter : filters) {
      assertThat(pages(under.ledger, filter, 1 + histories.random().nextInt(5)))
          .containsExactlyElementsOf(
              tasks.stream()
                  .filter(filter::matches)
                  .sorted(OPEN_FIRST_THEN_NEWEST)
                  .map(task -> task.id().key())
                  .toList());
    }
  }

  @Seeded(count = SEEDS)
  void noTaskIsMissingThoughTasksChangeBetweenPages(long seed) {
    TaskHistories histories = new TaskHistories(seed);
    List<Entry> entries = histories.shuffled(history(histories));
    List<Entry> later = new ArrayList<>(entries.subList(entries.size() / 2, entries.size()));
    LedgerOnHeap under =
        new LedgerOnHeap(histories, entries.subList(0, entries.size() - later.size()));
    Set<TaskKey> known = new HashSet<>();
    under.views().forEach((key, view) -> view.ifPresent(task -> known.add(key)));
    Set<TaskKey> listed = new HashSet<>();
    List<TaskSortKey> page = page(under.ledger, TaskFilter.ALL, Optional.empty(), 1);
    while (!page.isEmpty()) {
      listed.add(page.get(0).task());
      for (int i = 0; i < 5 && !later.isEmpty(); i++) {
        under.merge(later.remove(0));
      }
      page = page(under.ledger, TaskFilter.ALL, Optional.of(page.get(0)), 1);
    }
    assertThat(listed).containsAll(known);
  }

  @Seeded(count = SEEDS)
  void recalledStatesAreCorrectAfterLaterEntries(long seed) {
    TaskHistories histories = new TaskHistories(seed);
    List<Entry> entries = history(histories);
    int half = entries.size() / 2;
    LedgerOnHeap before = new LedgerOnHeap(histories, entries.subList(0, half));
    before.ledger.index().hash();
    ByteBuffer memory = before.ledger.indexSnapshots().snapshot();
    before.merge(entries.subList(half, entries.size()));
    before.commit();
    LedgerOnHeap after = before.reopened();
    assertThat(after.ledger.indexSnapshots().restore(memory)).isPositive();
    assertThat(after.ledger.index().hash()).isEqualTo(before.ledger.index().hash());
    assertThat(after.ledger.index().openTasks()).isEqualTo(before.ledger.index().openTasks());
    assertThat(pages(after.ledger, TaskFilter.ALL, 5))
        .isEqualTo(pages(before.ledger, TaskFilter.ALL, 5));
  }

  /** As after a repair that found other entries than before. */
  @Seeded(count = SEEDS)
  void recalledStatesOfOtherEntriesAreDropped(long seed) {
    TaskHistories histories = new TaskHistories(seed);
    List<Entry> entries = history(histories);
    int last = entries.size() - 1;
    LedgerOnHeap one = new LedgerOnHeap(histories, entries.subList(0, last - 1));
    one.merge(entries.get(last));
    one.ledger.index().hash();
    List<Entry> others = new ArrayList<>(entries);
    others.remove(last / 2);
    LedgerOnHeap other = new LedgerOnHeap(histories, others);
    assertThat(other.ledger.arrivals()).isEqualTo(one.ledger.arrivals());
    LedgerOnHeap fresh = new LedgerOnHeap(histories, others);
    assertThat(other.ledger.indexSnapshots().restore(one.ledger.indexSnapshots().snapshot()))
        .isPositive();
    assertThat(other.ledger.index().hash()).isEqualTo(fresh.ledger.index().hash());
  }

  @Test
  void savedStatesOfAnotherStoreAreRefused() {
    TaskHistories histories = new TaskHistories(1);
    List<Entry> entries = history(histories);
    LedgerOnHeap one = new LedgerOnHeap(histories, entries);
    LedgerOnHeap shorter = new LedgerOnHeap(histories, entries.subList(0, ENTRIES / 2));
    assertThat(shorter.ledger.indexSnapshots().restore(one.ledger.indexSnapshots().snapshot()))
        .isZero();
  }
}
