package io.echofield.swarmkit.core.node;

import static io.echofield.swarmkit.core.node.SwarmTasks.MINUTE;
import static io.echofield.swarmkit.core.node.SwarmTasks.accepted;
import static io.echofield.swarmkit.core.node.SwarmTasks.addAny;
import static io.echofield.swarmkit.core.node.SwarmTasks.runs;
import static io.echofield.swarmkit.core.node.SwarmTasks.view;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Capability;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.text.WaitCode;
import io.echofield.swarmkit.lab.swarm.CrashPoint;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shortened;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.testing.Sizes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After members come and go, all nodes agree, and tasks are evaluated under the new roster. */
@Shortened
class RosterChangeTest {

  private static final NodeId OPERATOR = new NodeId("operator");

  private final VirtualSwarm swarm = VirtualSwarm.ofOneCell(1, 3);
  private final VirtualCell cell = swarm.cell(0);
  private final VirtualNode a = swarm.node(0);
  private final VirtualNode b = swarm.node(1);
  private final VirtualNode x = swarm.node(2);

  @Test
  @Shows("K-6")
  void aNodeThatJoinsAfterARevokeHoldsTheSameEntriesAsItsPeers() {
    x.add(a, "noop");
    swarm.run(MINUTE);
    a.importEntries(revoke(x));
    swarm.run(MINUTE);
    VirtualNode late = swarm.node(cell);
    late.start();
    assertThat(swarm.runUntil(swarm::converged, 5 * MINUTE)).isNotNegative();
    fallsSilent();
  }

  @Test
  @Shows("K-6")
  void nodesConvergeOnARevokedMembersLogWheneverTheyLearnOfTheRevoke() {
    swarm.run(MINUTE);
    b.cut(cell);
    b.importEntries(revoke(x));
    x.add(a, "noop");
    swarm.run(MINUTE);
    b.heal(cell);
    swarm.run(MINUTE);
    x.add(a, "noop");
    assertThat(swarm.runUntil(swarm::converged, 5 * MINUTE)).isNotNegative();
    assertThat(a.core().roster().version()).isEqualTo(2);
    assertThat(a.core().ledger().log(ownLog(x)).signedSeq()).isPositive();
    fallsSilent();
  }

  @Test
  @Shows("K-20")
  void aLostMemberKeepsALogThatItsRemovalDidNotKnow() {
    TaskId task = x.add(a, "noop").orElseThrow();
    swarm.run(MINUTE);
    Body.RosterItem.Head open =
        new Body.RosterItem.Head(0, Entry.SEQ_MAX, Bytes.copyOf(new byte[SwarmHash.CHAIN_BYTES]));
    a.importEntries(
        List.of(
            swarm.parts().rosterItem(2, 1, new Body.RosterItem.Revoke(x.author(), List.of(open)))));
    swarm.run(MINUTE);
    assertThat(b.core().roster().lostMember(x.author())).isPresent();
    assertThat(view(b, task).accepted()).isTrue();
    assertThat(swarm.converged()).isTrue();
  }

  @Test
  @Shows({"K-6", "X-30"})
  void aStrangerSignsNoHeadBeforeARosterNamesIt() {
    swarm.run(MINUTE);
    VirtualNode stranger = swarm.node(cell);
    stranger.start();
    stranger.add(a, "noop");
    assertThat(swarm.runUntil(swarm::converged, 5 * MINUTE)).isNotNegative();
    fallsSilent();
    stranger.restart();
    swarm.run(MINUTE);
    assertThat(stranger.core().ledger().log(ownLog(stranger)).signedSeq()).isZero();
    a.importEntries(operator(stranger.id()));
    assertThat(swarm.runUntil(() -> signed(a, stranger) && swarm.converged(), 5 * MINUTE))
        .isNotNegative();
    fallsSilent();
  }

  @Test
  @Shows("C-13")
  void aTaskReopenedByANodeBeforeTheRosterNamedItIsRun() {
    TaskId task = a.add(x, "noop").orElseThrow();
    swarm.run(MINUTE);
    x.cut(cell);
    List<Entry> roster = operator(OPERATOR);
    x.importEntries(reopened(task, roster));
    swarm.run(MINUTE);
    assertThat(view(x, task).status()).isEqualTo(TaskStatus.DONE);
    assertThat(x.core().dueTasks()).isZero();
    x.importEntries(roster);
    swarm.run(MINUTE);
    assertThat(view(x, task).gen()).isEqualTo(1);
    assertThat(view(x, task).status()).isEqualTo(TaskStatus.DONE);
    assertThat(runs(x, task)).isEqualTo(2);
  }

  @Test
  void aNewMemberWithoutEntriesKeepsTheTaskStatesOfALargeLedger() {
    fillLedger();
    assertThat(swarm.runUntil(() -> !x.core().hasActiveWork(), MINUTE)).isNotNegative();
    Bytes hash = x.core().ledger().index().hash();

    x.importEntries(operator(OPERATOR));

    assertThat(x.core().roster().version()).isEqualTo(2);
    assertThat(x.core().ledger().index().hashCost())
        .as("the roster's bucket")
        .isLessThanOrEqualTo(1);
    assertThat(x.core().hasActiveWork()).isFalse();
    x.restart();
    assertThat(x.core().ledger().index().hash()).isEqualTo(hash);
  }

  @Test
  @Shows("K-4")
  void aRemovalKeepsTheTaskStatesOfALargeLedgerIfItAcceptsAllOfTheMember() {
    fillLedger();
    assertThat(swarm.runUntil(() -> !x.core().hasActiveWork(), MINUTE)).isNotNegative();
    Bytes hash = x.core().ledger().index().hash();
    List<Body.RosterItem.Head> heads = x.core().ledger().headsOf(x.author());

    x.importEntries(
        List.of(swarm.parts().rosterItem(2, 1, new Body.RosterItem.Revoke(x.author(), heads))));

    assertThat(x.core().roster().revoked()).containsOnlyKeys(x.author());
    assertThat(x.core().ledger().index().hashCost()).isZero();
    x.restart();
    assertThat(x.core().ledger().index().hash()).isEqualTo(hash);
  }

  @Test
  @Shows("K-4")
  void aRemovalChangesALargeLedgerIfItLeavesOutAnEntry() {
    fillLedger();
    List<Body.RosterItem.Head> heads = x.core().ledger().headsOf(x.author());
    TaskId later = x.add(x, "noop").orElseThrow();
    swarm.run(MINUTE);
    Bytes hash = x.core().ledger().index().hash();

    x.importEntries(
        List.of(swarm.parts().rosterItem(2, 1, new Body.RosterItem.Revoke(x.author(), heads))));

    assertThat(view(x, later).accepted()).isFalse();
    assertThat(x.core().ledger().index().hash()).isNotEqualTo(hash);
  }

  @Test
  @Shows("C-13")
  @Needs.Time
  @Gate
  void aNewMemberWithEntriesChangesALargeLedgerInSeveralSteps() {
    TaskId last = fillLedger();
    x.heal(cell);
    swarm.run(MINUTE);
    x.cut(cell);
    List<Entry> roster = operator(OPERATOR);
    x.importEntries(reopened(last, roster));
    Bytes hash = x.core().ledger().index().hash();

    x.importEntries(roster);

    assertThat(x.core().ledger().index().hashCost()).isGreaterThan(Ledger.SMALL_ENTRIES_MAX);
    swarm.run(MINUTE);
    assertThat(runs(x, last)).isEqualTo(2);
    assertThat(x.core().report().orElseThrow().ledgerPrefix())
        .isEqualTo(x.core().ledger().index().hash().longAt(0))
        .isNotEqualTo(hash.longAt(0));
  }

  @Test
  @Needs.Time
  void aNodeThatJoinsLateVerifiesALongLog() {
    fillLedger();
    x.heal(cell);
    VirtualNode late = swarm.node(cell);
    late.start();

    assertThat(swarm.runUntil(swarm::converged, 5 * MINUTE)).isNotNegative();
    assertThat(late.core().ledger().log(ownLog(x)).verifiedSeq())
        .isGreaterThan(Ledger.SMALL_ENTRIES_MAX)
        .isEqualTo(x.core().ledger().log(ownLog(x)).maxSeq());
  }

  /** Cuts x off and lets it run many tasks; returns the one that a search finds last. */
  private TaskId fillLedger() {
    swarm.run(MINUTE);
    x.cut(cell);
    for (int i = 0; i < 2 * TaskRunner.TASKS_PER_EVENT_MAX; i++) {
      x.add(x, "noop");
    }
    swarm.run(5 * MINUTE);
    assertThat(x.core().ledger().isSmall()).isFalse();
    return x.acknowledgedTasks.stream().max(Comparator.comparing(TaskId::key)).orElseThrow();
  }

  /** Version 1 is already in force, as after a takeover from an old recovery file. */
  @ParameterizedTest(name = "version {0}")
  @ValueSource(ints = {1, 2})
  @Shows("C-13")
  @Needs.Time
  void aCrashWhileTasksAreReevaluatedLosesNone(int version) {
    for (int i = 0; i < 2 * TaskRunner.TASKS_PER_EVENT_MAX; i++) {
      x.add(x, "noop");
    }
    swarm.run(5 * MINUTE);
    assertThat(x.core().dueTasks()).isZero();
    TaskId last = x.acknowledgedTasks.stream().max(Comparator.comparing(TaskId::key)).orElseThrow();
    x.cut(cell);
    List<Entry> roster = operator(OPERATOR, version);
    x.importEntries(reopened(last, roster));
    x.crashes.add(CrashPoint.AFTER_COMMIT);
    x.importEntries(roster);
    assertThat(x.isRunning()).isFalse();
    x.start();
    swarm.run(MINUTE);
    assertThat(x.core().roster().version()).isEqualTo(version);
    assertThat(runs(x, last)).isEqualTo(2);
  }

  @Test
  @Shows({"C-13", "C-14", "K-2"})
  void anyNodeTasksOfARevokedMemberAreRunAgainByOtherNodesOnly() {
    TaskId bound = a.add(x, "noop").orElseThrow();
    List<TaskId> any = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      any.add(addAny(a, "noop"));
    }
    swarm.run(2 * MINUTE);
    List<TaskId> ofX = new ArrayList<>(any);
    ofX.removeIf(task -> runs(x, task) == 0);
    assertThat(ofX).isNotEmpty();
    int executed = x.executedJobs.size();
    a.importEntries(revoke(x));
    swarm.run(5_000);
    assertThat(view(x, bound).status()).isEqualTo(TaskStatus.OPEN);
    assertThat(x.core().waitReason(bound.key())).contains(WaitCode.WAIT_NO_MEMBER.reason());
    swarm.run(5 * MINUTE);
    assertThat(swarm.converged()).isTrue();
    assertThat(any)
        .allSatisfy(task -> assertThat(view(x, task).status()).isEqualTo(TaskStatus.DONE));
    assertThat(ofX).allSatisfy(task -> assertThat(runs(a, task) + runs(b, task)).isEqualTo(1));
    assertThat(view(x, bound).status()).isEqualTo(TaskStatus.CANCELLED);
    assertThat(x.executedJobs).hasSize(executed);
  }

  @Test
  @Shows({"C-13", "K-4"})
  void earlierWorkOfARevokedMemberStaysDoneAndLaterEntriesAreIgnored() {
    List<TaskId> any = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      any.add(addAny(a, "noop"));
    }
    TaskId bound = a.add(x, "noop").orElseThrow();
    swarm.run(2 * MINUTE);
    List<TaskId> ofX = new ArrayList<>(any);
    ofX.removeIf(task -> runs(x, task) == 0);
    assertThat(ofX).isNotEmpty();
    x.cut(cell);
    a.importEntries(revokeWithHeads(x));
    TaskId later = addAny(a, "noop");
    swarm.run(MINUTE);
    // It does not know of its removal: it continues with its entries and requests more.
    TaskId own = x.add(a, "noop").orElseThrow();
    x.add(x, "noop");
    swarm.run(MINUTE);
    x.heal(cell);
    swarm.run(5 * MINUTE);
    assertThat(swarm.converged()).isTrue();
    assertThat(any)
        .allSatisfy(task -> assertThat(view(b, task).status()).isEqualTo(TaskStatus.DONE))
        .allSatisfy(task -> assertThat(runs(swarm, task)).isEqualTo(1));
    assertThat(view(b, bound).status()).isEqualTo(TaskStatus.DONE);
    assertThat(runs(a, later) + runs(b, later)).isEqualTo(1);
    assertThat(view(a, own).accepted()).isFalse();
    assertThat(runs(swarm, own)).isZero();
    b.restart();
    swarm.run(MINUTE);
    assertThat(b.core().ledger().index().hash()).isEqualTo(a.core().ledger().index().hash());
    assertThat(any).allSatisfy(task -> assertThat(runs(swarm, task)).isEqualTo(1));
  }

  /** A node that is no member yet and reopens a task as the operator that this roster makes it. */
  private List<Entry> reopened(TaskId task, List<Entry> roster) {
    VirtualNode operator = swarm.node(OPERATOR.text(), cell);
    operator.start();
    swarm.run(MINUTE);
    operator.cut(cell);
    operator.importEntries(roster);
    accepted(operator, new Command.ReopenTask(task.key()));
    LogId log = ownLog(operator);
    return operator.core().ledger().reader().log(log, 1, Long.MAX_VALUE, 10).stream()
        .map(StoredEntry::entry)
        .toList();
  }

  private void fallsSilent() {
    swarm.run(5 * MINUTE);
    cell.frames.clear();
    swarm.run(Sizes.shortened(10, 60) * MINUTE);
    assertThat(cell.frames).doesNotContainKeys(Channel.SYNC, Channel.DELTA);
  }

  private boolean signed(VirtualNode node, VirtualNode author) {
    return node.core().ledger().log(ownLog(author)).signedSeq() > 0;
  }

  private static LogId ownLog(VirtualNode node) {
    return new LogId(node.author(), (int) node.core().epoch());
  }

  private List<Entry> revoke(VirtualNode node) {
    return List.of(
        swarm.parts().rosterItem(2, 1, new Body.RosterItem.Revoke(node.author(), List.of())));
  }

  private List<Entry> revokeWithHeads(VirtualNode node) {
    List<Body.RosterItem.Head> heads = a.core().ledger().headsOf(node.author());
    assertThat(heads).hasSize(1);
    return List.of(
        swarm.parts().rosterItem(2, 1, new Body.RosterItem.Revoke(node.author(), heads)));
  }

  private List<Entry> operator(NodeId name) {
    return operator(name, 2);
  }

  private List<Entry> operator(NodeId name, int version) {
    Body.RosterItem.Item item =
        new Body.RosterItem.Member(
            name,
            swarm.settings().keys().key(name.text()).publicKey(),
            List.of(Capability.R0, Capability.OPERATOR),
            List.of(),
            0);
    return List.of(swarm.parts().rosterItem(version, 1, item));
  }
}
