package io.echofield.swarmkit.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.lab.swarm.MemoryStore;
import io.echofield.swarmkit.lab.swarm.SwarmParts;
import io.echofield.swarmkit.lab.swarm.ToyKeys;
import io.echofield.swarmkit.testing.Shows;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A member runs tasks, is revoked, and continues to write. */
class RevokedLogsTest {
  private static final int TASKS = 40;
  private static final long MORNING = 1_790_000_000_000L;

  private final SwarmParts swarm = new SwarmParts();
  private final ToyKeys self = ToyKeys.of("self");
  private final ToyKeys gone = ToyKeys.of("gone");
  private final LogId log = new LogId(gone.author(), 3);
  private final RosterState roster = swarm.roster(self);
  private final Ledger ledger =
      new Ledger(
          swarm.hash(),
          roster,
          new MemoryStore().reader(),
          List.of(),
          LiveDigest.EMPTY,
          0,
          Floor.NONE);
  private final Proofs proofs = new Proofs(swarm.hash(), ledger, roster, ToyKeys.VERIFIER, self);
  private final List<TaskId> tasks = new ArrayList<>();
  private final List<Entry> done = new ArrayList<>();

  RevokedLogsTest() {
    swarm.roster(1, List.of(self, gone), 1).forEach(ledger::merge);
    for (int i = 1; i <= TASKS; i++) {
      Entry create = create(i);
      ledger.merge(create);
      tasks.add(TaskId.of(create.id()));
      done.add(life(log, i, i, Phase.DONE, "", MORNING + i * 60_000L));
    }
    done.forEach(ledger::merge);
  }

  @Test
  @Shows("K-4")
  void withoutHeadsNothingIsAcceptedAndWithThemAllVerifiedEntries() {
    assertThat(ledger.headsOf(gone.author())).isEmpty();
    revoke(2, List.of());
    assertThat(statuses()).containsOnly(TaskStatus.OPEN);
    sign(log, done.subList(0, 30));
    List<Body.RosterItem.Head> heads = ledger.headsOf(gone.author());
    assertThat(heads).extracting(Body.RosterItem.Head::seq).containsExactly(30L);
    revoke(3, heads);
    assertThat(statuses().subList(0, 30)).containsOnly(TaskStatus.DONE);
    assertThat(statuses().subList(30, TASKS)).containsOnly(TaskStatus.OPEN);
  }

  @Test
  @Shows("K-4")
  void aRemovalKeepsResultsWhoseSignatureHasNotArrived() {
    sign(log, done.subList(0, 30));
    List<Body.RosterItem.Revoke> cut = RemovalCut.atCurrentEntries(ledger, gone.author());
    cut.forEach(revoke -> ledger.merge(swarm.rosterItem(2, cut.size(), revoke)));
    assertThat(roster.member(gone.author())).isEmpty();
    assertThat(statuses()).containsOnly(TaskStatus.DONE);
    assertThat(ledger.isAccepted(life(log, TASKS + 1, 1, Phase.FAILED, "later", MORNING)))
        .isFalse();
  }

  @Test
  @Shows("K-4")
  void laterEntriesAtOldNumbersAreNotAcceptedAndDisplaceNone() {
    sign(log, done);
    revoke(2, ledger.headsOf(gone.author()));
    for (int i = 1; i <= TASKS; i++) {
      // The same step once more, or another task's; some with a higher ID, all with a later
      // timestamp.
      ledger.merge(life(log, i, i, Phase.DONE, "later", MORNING + 86_400_000L));
      ledger.merge(life(log, i, 1 + i % TASKS, Phase.FAILED, "x", MORNING + 86_400_000L));
    }
    assertThat(statuses()).containsOnly(TaskStatus.DONE);
    for (int seq : List.of(5, 20)) {
      Entry backdated =
          life(log, seq, seq, Phase.FAILED, "backdated", MORNING + seq * 60_000L - 30_000);
      assertThat(ledger.merge(backdated).orElseThrow().trustChanged()).isFalse();
      assertThat(ledger.isAccepted(backdated)).isFalse();
      assertThat(statuses()).containsOnly(TaskStatus.DONE);
    }
  }

  @Test
  @Shows("K-4")
  void neitherALaterEntryNorALaterLogIsAccepted() {
    sign(log, done);
    revoke(2, ledger.headsOf(gone.author()));
    Entry create = create(TASKS + 1);
    ledger.merge(create);
    tasks.add(TaskId.of(create.id()));
    ledger.merge(life(log, TASKS + 1, TASKS + 1, Phase.DONE, "", MORNING));
    ledger.merge(life(new LogId(gone.author(), 4), 1, TASKS + 1, Phase.DONE, "", MORNING));
    assertThat(statuses().get(TASKS)).isEqualTo(TaskStatus.OPEN);
  }

  @Test
  @Shows("K-4")
  void aRevokeNamesTheNewestLogsAndFitsInAnEntry() {
    for (int epoch = 100; epoch < 120; epoch++) {
      LogId other = new LogId(gone.author(), epoch);
      Entry entry = life(other, 1, 1, Phase.DONE, "", MORNING + epoch * 86_400_000L);
      ledger.merge(entry);
      sign(other, List.of(entry));
    }
    sign(log, done);
    List<Body.RosterItem.Head> heads = ledger.headsOf(gone.author());
    assertThat(heads).hasSize(Ledger.HEADS_MAX);
    assertThat(heads.get(0).epoch()).isEqualTo(119);
    assertThat(heads).extracting(Body.RosterItem.Head::epoch).doesNotContain(3, 103);
    revoke(2, heads);
    assertThat(roster.revoked().get(gone.author())).isEqualTo(heads);
    revoke(3, List.of(new Body.RosterItem.Head(3, TASKS, chain(done))));
    assertThat(roster.revoked().get(gone.author())).hasSize(Ledger.HEADS_MAX + 1);
    assertThat(statuses()).containsOnly(TaskStatus.DONE);
  }

  private List<TaskStatus> statuses() {
    return tasks.stream().map(task -> ledger.task(task.key()).orElseThrow().status()).toList();
  }

  private void revoke(int version, List<Body.RosterItem.Head> heads) {
    Entry item = swarm.rosterItem(version, 1, new Body.RosterItem.Revoke(gone.author(), heads));
    assertThat(ledger.merge(item).orElseThrow().trustChanged()).isTrue();
  }

  private Entry create(int number) {
    byte[] salt = new byte[Body.Create.SALT_BYTES];
    salt[0] = (byte) number;
    Body body =
        new Body.Create(
            Bytes.copyOf(salt),
            new ActionName("noop"),
            Optional.empty(),
            0,
            Spec.of(Map.of()),
            false,
            List.of(),
            Bytes.EMPTY);
    return compose(self, new LogId(self.author(), 1), number, Bytes.EMPTY, body, MORNING);
  }

  private Entry life(LogId into, long seq, int task, Phase phase, String reason, long wallMillis) {
    Body body = new Body.Life(0, 1, phase, reason);
    return compose(gone, into, seq, tasks.get(task - 1).key().bytes(), body, wallMillis);
  }

  private Entry compose(ToyKeys key, LogId into, long seq, Bytes task, Body body, long wallMillis) {
    return swarm
        .codec()
        .compose(new Draft(into, seq, 0, task, HybridTime.ofWall(wallMillis), body), key);
  }

  private Bytes chain(List<Entry> run) {
    Bytes chain = SwarmHash.CHAIN_START;
    for (Entry entry : run) {
      chain = swarm.hash().chain(chain, entry.id());
    }
    return chain;
  }

  private void sign(LogId of, List<Entry> run) {
    Bytes chain = chain(run);
    Bytes signature = gone.sign(swarm.hash().headSignInput(of, run.size(), chain));
    HeadSig proof = new HeadSig(of, run.size(), chain, signature, Bytes.EMPTY);
    assertThat(proofs.acceptSignature(proof)).isPresent();
  }
}
