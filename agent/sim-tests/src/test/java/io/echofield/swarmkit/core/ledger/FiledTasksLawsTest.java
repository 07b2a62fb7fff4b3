package io.echofield.swarmkit.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Seeded;
import io.echofield.swarmkit.testkit.TaskHistories;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * A ledger that moves finished tasks to files has the lists, counts and hash of its entries, and
 * its daily work does not grow with them.
 */
class FiledTasksLawsTest {
  private static final FiledTasks.Sizes TINY = new FiledTasks.Sizes(8, 2, 40);
  private static final FiledTasks.Sizes SMALL = new FiledTasks.Sizes(400, 20, 1_000);
  private static final TaskFilter FAILED =
      new TaskFilter(Optional.of(TaskStatus.FAILED), Optional.empty(), Optional.empty());

  private final TaskFilesOnHeap files = new TaskFilesOnHeap();
  private TaskHistories histories = new TaskHistories(0);
  private long seq;

  @Seeded({1, 2, 3, 4, 5, 6, 7, 8})
  @Needs.Time
  @Gate
  void noMixOfEntriesStepsCrashesAndDamageChangesTheResult(long seed) {
    histories = new TaskHistories(seed);
    SplittableRandom random = histories.random();
    LedgerOnHeap under = new LedgerOnHeap(histories, roster(1));
    under.ledger.indexSnapshots().attachFiles(files, TINY);
    List<Entry> entries = new ArrayList<>(histories.withCollision(5));
    entries.addAll(histories.ofTasks(150, 1_300));
    entries.addAll(roster(2));
    int mostFiles = 0;
    for (Entry entry : histories.shuffled(entries)) {
      under.merge(entry);
      int choice = random.nextInt(400);
      if (choice < 40) {
        under.ledger.index().advanceAll();
      } else if (choice < 50) {
        under.ledger.index().advanceHash();
      } else if (choice < 56) {
        under.commit();
        files.memory = Optional.of(under.ledger.indexSnapshots().snapshot());
      } else if (choice < 59) {
        under = restarted(under, TINY);
      } else if (choice == 59 && random.nextInt(3) == 0 && !files.files.isEmpty()) {
        files.files.remove(files.files.lastKey());
      } else if (choice == 60) {
        assertAsComputed(under);
      }
      mostFiles = Math.max(mostFiles, under.ledger.indexSnapshots().taskFiles().size());
    }
    assertAsComputed(under);
    assertThat(mostFiles).isGreaterThan(1);
  }

  @Test
  void aStartAndANewTaskReadOneBucketAndNoOldTask() {
    LedgerOnHeap under = withFinished(3_000);
    under.ledger.index().hash();
    files.memory = Optional.of(under.ledger.indexSnapshots().snapshot());
    long all = filedBytes();
    assertThat(files.memory.get().remaining()).isLessThan((int) all / 3);
    under.merge(finished(1));

    Ledger ledger = restarted(under, SMALL).ledger;
    files.readBytes = 0;
    assertThat(ledger.index().advanceAll()).as("one step").isTrue();
    assertThat(ledger.index().taskCount()).isEqualTo(3_001);
    assertThat(ledger.index().page(TaskFilter.ALL, Optional.empty(), 10)).hasSize(10);
    assertThat(ledger.index().page(FAILED, Optional.empty(), 10)).hasSize(10);
    assertThat(files.readBytes).isZero();
    assertThat(ledger.index().advanceHash()).as("one step").isTrue();
    assertThat(files.readBytes).isLessThan(all / 100);
  }

  @Test
  @Needs.Time
  void withoutSavedStatesTheNewestTasksComeFirstAndARestartLosesNoProgress() {
    int tasks = TaskIndex.RECENT_ENTRIES / 2 + 1_500;
    LedgerOnHeap under = restarted(withFinished(tasks), SMALL);
    assertThat(under.ledger.index().taskCount()).isBetween(tasks - 1_500L, tasks - 1_000L);
    long unread = under.ledger.index().unreadEntries();
    assertThat(unread).isPositive();

    TaskKey oldest = under.ledger.reader().arrivals(2, 1).get(0).entry().key().orElseThrow();
    under.merge(entry(oldest.bytes(), new Body.Note("late")));
    under.commit();
    files.memory = Optional.of(under.ledger.indexSnapshots().snapshot());
    under = restarted(under, SMALL);
    assertThat(under.ledger.index().unreadEntries()).isEqualTo(unread);
    assertThat(under.ledger.index().hash()).isEqualTo(hashOf(under));
    assertThat(under.ledger.index().taskCount()).isEqualTo(tasks);
  }

  @Test
  @Needs.Time
  @Gate
  void aFullDiskPausesTheComputationBeforeTheHeapIsFull() {
    files.full = true;
    LedgerOnHeap under = restarted(withFinished(TaskIndex.RECENT_ENTRIES / 2 + 500), SMALL);
    long recent = under.ledger.index().taskCount();
    for (int i = 0; i < 100; i++) {
      assertThat(under.ledger.index().advanceAll()).isFalse();
    }
    assertThat(under.ledger.index().isOutOfSpace()).isTrue();
    assertThat(under.ledger.index().taskCount()).isEqualTo(recent);

    files.full = false;
    list(under.ledger);
    assertThat(under.ledger.index().taskCount()).isEqualTo(TaskIndex.RECENT_ENTRIES / 2 + 500);
  }

  @Test
  void recordsStayListedUntilTheyAreOutdated() {
    LedgerOnHeap under = withFinished(0);
    List<Entry> record = task("swarm-presence", TaskSteps.done(0, 1));
    TaskKey key = record.get(0).key().orElseThrow();
    under.merge(record);
    under.merge(finished(1_000));
    list(under.ledger);
    assertThat(under.ledger.index().records(TaskFilter.ALL, Optional.empty(), 10))
        .extracting(TaskSortKey::task)
        .containsExactly(key);

    under.ledger.index().markOutdated(key);
    assertThat(under.ledger.index().records(TaskFilter.ALL, Optional.empty(), 10)).isEmpty();
    assertAsComputed(under);
  }

  private long filedBytes() {
    return files.files.values().stream().flatMap(List::stream).mapToLong(ByteBuffer::limit).sum();
  }

  private LedgerOnHeap restarted(LedgerOnHeap under, FiledTasks.Sizes sizes) {
    under.commit();
    LedgerOnHeap next = under.reopened();
    next.ledger.indexSnapshots().attachFiles(files, sizes);
    return next;
  }

  private LedgerOnHeap withFinished(int tasks) {
    LedgerOnHeap under = new LedgerOnHeap(histories, roster(1));
    under.ledger.indexSnapshots().attachFiles(files, SMALL);
    under.merge(finished(tasks));
    under.commit();
    return under;
  }

  /** Returns two entries for each task; one task in a hundred has failed. */
  private List<Entry> finished(int tasks) {
    List<Entry> entries = new ArrayList<>();
    for (int i = 1; i <= tasks; i++) {
      entries.addAll(
          task("noop", i % 100 == 0 ? TaskSteps.failed(0, 1, "") : TaskSteps.done(0, 1)));
    }
    return entries;
  }

  private List<Entry> task(String action, Body end) {
    Entry create =
        entry(
            Bytes.EMPTY,
            new Body.Create(
                Bytes.copyOf(new byte[Body.Create.SALT_BYTES]),
                new ActionName(action),
                Optional.of(histories.creator.author()),
                0,
                new Spec(1, 0, 0, 1, new TreeMap<>()),
                false,
                List.of(),
                Bytes.EMPTY));
    return List.of(create, entry(create.key().orElseThrow().bytes(), end));
  }

  private Entry entry(Bytes task, Body body) {
    LogId log = new LogId(histories.creator.author(), 1);
    seq++;
    Draft draft = new Draft(log, seq, 0, task, new HybridTime(seq), body);
    return histories.swarm.codec().compose(draft, histories.creator);
  }

  /** The second version admits more members. */
  private List<Entry> roster(int version) {
    return histories.swarm.roster(
        version,
        version == 1
            ? List.of(histories.creator, histories.target)
            : List.of(histories.creator, histories.operator, histories.target, histories.member),
        version);
  }

  private static void list(Ledger ledger) {
    while (!ledger.index().advanceAll()) {
      // goes on
    }
  }

  /** Compares hash, counts and lists with the tasks as they are computed one by one. */
  private void assertAsComputed(LedgerOnHeap under) {
    Ledger ledger = under.ledger;
    assertThat(ledger.index().hash()).isEqualTo(hashOf(under));
    List<TaskView> tasks = tasks(under);
    assertThat(ledger.index().openTasks())
        .isEqualTo(tasks.stream().filter(task -> task.accepted() && !task.isSettled()).count());
    assertThat(ledger.index().taskCount()).isEqualTo(tasks.size());
    assertThat(ledger.index().unsettledCandidates(Optional.empty(), Integer.MAX_VALUE))
        .containsAll(
            tasks.stream().filter(task -> !task.isSettled()).map(task -> task.id().key()).toList());
    for (TaskFilter filter : List.of(TaskFilter.ALL, FAILED)) {
      assertThat(pages(ledger, filter))
          .isEqualTo(
              tasks.stream()
                  .filter(filter::matches)
                  .sorted(
                      Comparator.comparing(TaskView::isSettled)
                          .thenComparing(task -> task.create().hlc(), Comparator.reverseOrder())
                          .thenComparing(task -> task.id().key()))
                  .map(task -> task.id().key())
                  .toList());
    }
  }

  private static List<TaskKey> pages(Ledger ledger, TaskFilter filter) {
    List<TaskKey> all = new ArrayList<>();
    Optional<TaskSortKey> after = Optional.empty();
    while (true) {
      list(ledger);
      List<TaskSortKey> page = ledger.index().page(filter, after, 37);
      if (ledger.index().unreadEntries() > 0) {
        return pages(ledger, filter);
      } else if (page.isEmpty()) {
        return all;
      }
      page.forEach(place -> all.add(place.task()));
      after = Optional.of(page.getLast());
    }
  }

  private static List<TaskView> tasks(LedgerOnHeap under) {
    return under.views().values().stream().flatMap(Optional::stream).toList();
  }

  /** The ledger hash as PROTOCOL.md defines it. */
  private Bytes hashOf(LedgerOnHeap under) {
    TaskFold fold = new TaskFold(histories.swarm.hash());
    SortedMap<Integer, MessageDigest> buckets = new TreeMap<>();
    for (TaskView task : tasks(under)) {
      Bytes canonical = fold.canonical(task);
      MessageDigest bucket =
          buckets.computeIfAbsent(canonical.at(0) & 0xff, any -> SwarmHash.sha256());
      bucket.update(ByteBuffer.allocate(Short.BYTES).putShort((short) canonical.size()).array());
      canonical.into(bucket);
    }
    MessageDigest all = SwarmHash.sha256();
    for (int i = 0; i < 256; i++) {
      all.update(buckets.containsKey(i) ? buckets.get(i).digest() : new byte[32]);
    }
    return Bytes.copyOf(all.digest());
  }
}
