package io.echofield.swarmkit.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.testing.Seeded;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.testkit.TaskHistories;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Entries that a member wrote before its revocation stay accepted, whatever else is written in its
 * name.
 */
class RevokedLogsLawsTest {
  private static final int SEEDS = 60;

  /** Entries of all kinds, some forged; a revoke names one branch of the member's log. */
  private static final class Scene {
    final TaskHistories histories;
    final List<Entry> entries;
    final SortedSet<EntryId> before = new TreeSet<>();

    Scene(long seed) {
      histories = new TaskHistories(seed);
      entries = new ArrayList<>(histories.ofTasks(3, 90));
      Author gone = histories.member.author();
      SortedMap<Long, List<Entry>> log = new TreeMap<>();
      for (Entry entry : entries) {
        boolean genuine =
            !entry.body().requiresSignature()
                || histories.swarm.roster(histories.member).hasValidSignature(entry);
        if (entry.author().equals(gone) && genuine) {
          log.computeIfAbsent(entry.seq(), seq -> new ArrayList<>()).add(entry);
        }
      }
      Bytes chain = SwarmHash.CHAIN_START;
      long seq = 0;
      int branches = 1;
      long end = 1L + histories.random().nextInt(log.size());
      while (seq < end && log.containsKey(seq + 1)) {
        List<Entry> ofSeq = log.get(seq + 1);
        branches *= ofSeq.size();
        if (branches > RevokedLogs.BRANCHES_MAX) {
          break;
        }
        seq++;
        Entry genuine = histories.one(ofSeq);
        before.add(genuine.id());
        chain = histories.swarm.hash().chain(chain, genuine.id());
      }
      List<Body.RosterItem.Head> heads =
          seq == 0 ? List.of() : List.of(new Body.RosterItem.Head(1, seq, chain));
      entries.addAll(histories.swarm.roster(1, List.of(histories.operator, histories.creator), 1));
      entries.addAll(histories.swarm.roster(2, List.of(histories.target, histories.member), 2));
      entries.add(histories.swarm.rosterItem(3, 1, new Body.RosterItem.Revoke(gone, heads)));
    }

    /** Returns the same judgement, by a list of the earlier entries. */
    Trust plain(Ledger ledger) {
      return new Trust() {
        @Override
        public boolean isAccepted(Entry entry) {
          return entry.author().equals(histories.member.author())
              ? before.contains(entry.id())
              : ledger.isAccepted(entry);
        }

        @Override
        public boolean isOperator(Author author) {
          boolean plain = author.equals(histories.creator.author());
          return author.equals(histories.member.author()) || (!plain && ledger.mayWrite(author));
        }

        @Override
        public boolean hasValidSignature(StoredEntry entry) {
          return ledger.hasValidSignature(entry);
        }
      };
    }
  }

  @Seeded(count = SEEDS)
  @Shows({"K-2", "K-4"})
  void onlyEntriesBeforeARevokeStayAccepted(long seed) {
    Scene scene = new Scene(seed);
    LedgerOnHeap under = new LedgerOnHeap(scene.histories, scene.histories.shuffled(scene.entries));
    TaskFold fold = new TaskFold(scene.histories.swarm.hash());
    for (TaskKey key : under.ledger.reader().tasks(Optional.empty(), 100)) {
      List<StoredEntry> all = under.ledger.reader().history(key, 0, Integer.MAX_VALUE);
      assertThat(under.ledger.task(key)).isEqualTo(fold.fold(all, scene.plain(under.ledger)));
    }
  }

  @Seeded(count = SEEDS)
  @Shows("K-4")
  void orderRepetitionAndRestartsDoNotMatterAlsoWhereEntriesAreMissing(long seed) {
    Scene scene = new Scene(seed);
    for (List<Entry> known : List.of(scene.entries, scene.histories.subset(scene.entries))) {
      LedgerOnHeap a = new LedgerOnHeap(scene.histories, known);
      LedgerOnHeap b = new LedgerOnHeap(scene.histories, List.of());
      for (Entry entry : scene.histories.shuffled(known)) {
        b.merge(entry);
        if (scene.histories.random().nextInt(8) == 0) {
          b.ledger.index().hash();
        }
      }
      assertThat(b.views()).isEqualTo(a.views());
      assertThat(b.ledger.index().hash()).isEqualTo(a.ledger.index().hash());
      a.commit();
      assertThat(a.reopened().ledger.index().hash()).isEqualTo(b.ledger.index().hash());
    }
  }

  @Seeded(count = SEEDS)
  void recalledStatesAreDroppedIfOtherEntriesAreAcceptedNow(long seed) {
    Scene scene = new Scene(seed);
    List<Entry> entries = scene.histories.shuffled(scene.entries);
    int known = scene.histories.random().nextInt(entries.size());
    LedgerOnHeap before = new LedgerOnHeap(scene.histories, entries.subList(0, known));
    before.ledger.index().hash();
    ByteBuffer memory = before.ledger.indexSnapshots().snapshot();
    before.merge(entries.subList(known, entries.size()));
    before.commit();
    LedgerOnHeap after = before.reopened();
    after.ledger.indexSnapshots().restore(memory);
    assertThat(after.ledger.index().hash())
        .isEqualTo(new LedgerOnHeap(scene.histories, entries).ledger.index().hash());
  }

  @Seeded(count = SEEDS)
  @Shows("K-4")
  void aMergeReportsIfItChangesWhichEntriesAreAccepted(long seed) {
    Scene scene = new Scene(seed);
    LedgerOnHeap under = new LedgerOnHeap(scene.histories, List.of());
    Map<TaskKey, Optional<TaskView>> views = under.views();
    for (Entry entry : scene.histories.shuffled(scene.entries)) {
      boolean told = under.merge(entry).filter(Ledger.MergeResult::trustChanged).isPresent();
      Map<TaskKey, Optional<TaskView>> now = under.views();
      if (!told) {
        entry.key().ifPresent(views::remove);
        assertThat(now).containsAllEntriesOf(views);
      }
      views = now;
    }
  }

  @Seeded(count = SEEDS)
  @Shows("K-4")
  void aReadmittedMemberIsFullyAcceptedAgain(long seed) {
    Scene scene = new Scene(seed);
    List<Entry> again = new ArrayList<>(scene.entries);
    again.addAll(scene.histories.swarm.roster(4, List.of(scene.histories.member), 1));
    LedgerOnHeap under = new LedgerOnHeap(scene.histories, scene.histories.shuffled(again));
    for (Entry entry : scene.entries) {
      if (entry.log().equals(new LogId(scene.histories.member.author(), 1))) {
        assertThat(under.ledger.isAccepted(entry)).isTrue();
      }
    }
  }
}
