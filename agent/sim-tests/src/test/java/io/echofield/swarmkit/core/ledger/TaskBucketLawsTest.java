package io.echofield.swarmkit.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.testkit.TaskHistories;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;

/** However the steps and the changes of tasks are mixed, the result is that of one computation. */
class TaskBucketLawsTest {
  private static final int TASKS = 600;
  private static final int ENTRIES = 900;

  @Test
  void aLargeLedgerThatComputesTasksAsTheyArriveEqualsOneThatComputesThemLater() {
    TaskHistories histories = new TaskHistories(1);
    LedgerOnHeap early = new LedgerOnHeap(histories, roster(histories));
    for (Entry entry : histories.shuffled(histories.ofTasks(TASKS, 3 * ENTRIES))) {
      early.merge(entry);
      if (early.ledger.arrivals() == Ledger.SMALL_ENTRIES_MAX) {
        early.ledger.index().hash();
      }
    }
    assertThat(early.ledger.index().advanceAll()).as("nothing is left to compute").isTrue();
    Bytes hash = early.ledger.index().hash();
    SortedMap<TaskStatus, Long> statuses = early.ledger.index().statuses();
    early.commit();

    Ledger late = early.reopened().ledger;
    assertThat(late.index().recentHash()).isEmpty();
    assertThat(late.index().hash()).isEqualTo(hash);
    assertThat(late.index().statuses()).isEqualTo(statuses);
  }

  @Test
  void aSearchKeepsEveryTaskWithTheWordsAndFewOthers() {
    TaskHistories histories = new TaskHistories(2);
    LedgerOnHeap under = new LedgerOnHeap(histories, roster(histories));
    under.merge(histories.ofTasks(TASKS, ENTRIES));
    under.ledger.index().hash();
    List<TaskView> tasks = tasks(under);
    String id = tasks.get(0).id().toString();
    Set<Author> named = Set.of(histories.target.author());

    for (String text : List.of("NOOP", "oo", "noo van", id, id.substring(0, 5))) {
      SearchTerms words = SearchTerms.of(text, word -> word.equals("van") ? named : Set.of());
      List<TaskKey> having =
          tasks.stream().filter(words::matches).map(task -> task.id().key()).toList();
      assertThat(having).as(text).isNotEmpty();
      assertThat(found(under, words)).as(text).containsAll(having);
    }
    assertThat(found(under, SearchTerms.of("generator", word -> Set.of()))).hasSizeLessThan(5);
  }

  private static List<TaskKey> found(LedgerOnHeap under, SearchTerms words) {
    return under.ledger.index().search(TaskFilter.ALL, words, Optional.empty(), TASKS).stream()
        .map(TaskSortKey::task)
        .toList();
  }

  private static List<TaskView> tasks(LedgerOnHeap under) {
    return under.views().values().stream().flatMap(Optional::stream).toList();
  }

  private static List<Entry> roster(TaskHistories histories) {
    return histories.swarm.roster(1, List.of(histories.creator, histories.target), 1);
  }
}
