package io.echofield.swarmkit.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.testing.Seeded;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.testkit.TaskHistories;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Ledgers with the same entries and rosters are equal, in whatever order the entries came. */
class LedgerLawsTest {
  private static final int SEEDS = 40;
  private static final int TASKS = 3;
  private static final int ENTRIES = 60;

  private static List<Entry> history(TaskHistories histories) {
    List<Entry> entries = new ArrayList<>(histories.ofTasks(TASKS, ENTRIES));
    entries.addAll(histories.swarm.roster(1, List.of(histories.operator, histories.creator), 1));
    entries.addAll(histories.swarm.roster(2, List.of(histories.target, histories.member), 0));
    entries.add(
        histories.swarm.rosterItem(
            3, 1, new Body.RosterItem.Revoke(histories.member.author(), List.of())));
    return entries;
  }

  @Seeded(count = SEEDS)
  @Shows("E-2")
  void anyOrderAndRepetitionGivesEqualLedgers(long seed) {
    TaskHistories histories = new TaskHistories(seed);
    List<Entry> entries = history(histories);
    LedgerOnHeap a = new LedgerOnHeap(histories, entries);
    LedgerOnHeap b = new LedgerOnHeap(histories, histories.shuffled(entries));
    assertThat(b.views()).isEqualTo(a.views());
    assertThat(b.ledger.index().hash()).isEqualTo(a.ledger.index().hash());
    assertThat(b.ledger.live()).isEqualTo(a.ledger.live());
    assertThat(b.heads()).isEqualTo(a.heads());
    assertThat(b.ledger.index().openTasks()).isEqualTo(a.ledger.index().openTasks());
    assertThat(b.roster.members()).isEqualTo(a.roster.members());
    assertThat(a.roster.version()).isEqualTo(3);
  }

  @Seeded(count = SEEDS)
  void joinIsAssociativeCommutativeAndIdempotent(long seed) {
    TaskHistories histories = new TaskHistories(seed);
    List<Entry> entries = history(histories);
    List<Entry> a = histories.subset(entries);
    List<Entry> b = histories.subset(entries);
    List<Entry> c = histories.subset(entries);
    Bytes left = joined(histories, joined(histories, a, b), c).ledger.index().hash();
    Bytes right = joined(histories, a, joined(histories, b, c).entries()).ledger.index().hash();
    assertThat(left).isEqualTo(right);
    assertThat(joined(histories, a, b).ledger.index().hash())
        .isEqualTo(joined(histories, b, a).ledger.index().hash());
    assertThat(joined(histories, a, a).ledger.index().hash())
        .isEqualTo(new LedgerOnHeap(histories, a).ledger.index().hash());
  }

  @Seeded(count = SEEDS)
  @Shows("D-2")
  void theDigestOfLiveMatchesARecomputation(long seed) {
    TaskHistories histories = new TaskHistories(seed);
    LedgerOnHeap under = new LedgerOnHeap(histories, List.of());
    for (Entry entry : histories.shuffled(history(histories))) {
      under.merge(entry);
      LiveDigest expected = LiveDigest.EMPTY;
      for (TaskKey key : under.keys()) {
        for (StoredEntry live : under.live(key)) {
          expected = new LiveDigest(expected.count() + 1, expected.sum().plus(live.entry().id()));
        }
      }
      assertThat(under.ledger.live()).isEqualTo(expected);
    }
  }

  @Seeded(count = SEEDS)
  void theCachedHashMatchesARecomputation(long seed) {
    TaskHistories histories = new TaskHistories(seed);
    LedgerOnHeap under = new LedgerOnHeap(histories, List.of());
    List<Entry> known = new ArrayList<>();
    for (Entry entry : histories.shuffled(history(histories))) {
      under.merge(entry);
      known.add(entry);
      boolean look = histories.random().nextInt(10) == 0;
      if (look) {
        LedgerOnHeap scratch = new LedgerOnHeap(histories, known);
        assertThat(under.ledger.index().hash()).isEqualTo(scratch.ledger.index().hash());
        assertThat(under.ledger.index().openTasks()).isEqualTo(scratch.ledger.index().openTasks());
      }
    }
  }

  @Seeded(count = SEEDS)
  void aLedgerOpenedFromItsStoreIsTheSame(long seed) {
    TaskHistories histories = new TaskHistories(seed);
    LedgerOnHeap before = new LedgerOnHeap(histories, history(histories));
    before.commit();
    LedgerOnHeap after = before.reopened();
    assertThat(after.views()).isEqualTo(before.views());
    assertThat(after.ledger.index().hash()).isEqualTo(before.ledger.index().hash());
    assertThat(after.ledger.live()).isEqualTo(before.ledger.live());
    assertThat(after.heads()).isEqualTo(before.heads());
    assertThat(after.ledger.arrivals()).isEqualTo(before.ledger.arrivals());
  }

  @Seeded(count = SEEDS)
  void theLiveEntriesGiveTheStateOfTheWholeHistory(long seed) {
    TaskHistories histories = new TaskHistories(seed);
    LedgerOnHeap under = new LedgerOnHeap(histories, history(histories));
    TaskFold fold = new TaskFold(histories.swarm.hash());
    for (TaskKey key : under.ledger.reader().tasks(Optional.empty(), 100)) {
      List<StoredEntry> all = under.ledger.reader().history(key, 0, Integer.MAX_VALUE);
      assertThat(under.ledger.task(key)).isEqualTo(fold.fold(all, under.ledger));
    }
  }

  private static LedgerOnHeap joined(TaskHistories histories, LedgerOnHeap a, List<Entry> b) {
    return joined(histories, a.entries(), b);
  }

  private static LedgerOnHeap joined(TaskHistories histories, List<Entry> a, List<Entry> b) {
    LedgerOnHeap joined = new LedgerOnHeap(histories, a);
    joined.merge(new LedgerOnHeap(histories, b).entries());
    return joined;
  }
}
