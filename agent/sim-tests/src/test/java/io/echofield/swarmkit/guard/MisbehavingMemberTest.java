package io.echofield.swarmkit.guard;

import static io.echofield.swarmkit.guard.GuardedSwarm.HARMLESS;
import static io.echofield.swarmkit.guard.GuardedSwarm.MINUTE;
import static io.echofield.swarmkit.guard.GuardedSwarm.REPAIR;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.PeerState;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Capability;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Phase;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.tree.IdSum;
import io.echofield.swarmkit.core.node.context.Rejections;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.core.sync.Digests;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testkit.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A member of a closed swarm that misbehaves. It has valid keys, so the other nodes read its
 * frames; what it may cause is up to their own rules.
 */
@Needs.Time
@Gate
class MisbehavingMemberTest {
  /** Most bytes that the three honest nodes send during one misdeed, some ten minutes. */
  private static final long ANSWERS_BYTES_MAX = 500_000;

  /** One misdeed, with what must hold beside {@link #allIsWell}. */
  record Misconduct(String name, Consumer<GuardedSwarm> misdeed) {
    @Override
    public String toString() {
      return name;
    }
  }

  private static Misconduct misconduct(String name, Consumer<GuardedSwarm> misdeed) {
    return new Misconduct(name, misdeed);
  }

  static Stream<Misconduct> misconducts() {
    return Stream.of(
        misconduct("asks for a task in the operator's name", MisbehavingMemberTest::forgesTask),
        misconduct("asks for an action that the node does not have", s -> isRefused(s, "levitate")),
        misconduct("asks for a repair that only operators may request", s -> isRefused(s, REPAIR)),
        misconduct(
            "reports another node's task as done", MisbehavingMemberTest::reportsForeignTask),
        misconduct("reports a status in another node's name", MisbehavingMemberTest::forgesStatus),
        misconduct("cancels another's task", MisbehavingMemberTest::cancels),
        misconduct("reopens another's task 255 times", MisbehavingMemberTest::reopens),
        misconduct("changes the parameters of another's task", MisbehavingMemberTest::edits),
        misconduct("claims a task in the last possible term", MisbehavingMemberTest::claimsForEver),
        misconduct(
            "renews the lease of a node that is gone", MisbehavingMemberTest::renewsForeignLease),
        misconduct("hides that a node still runs a task", MisbehavingMemberTest::hidesRenewals),
        misconduct("removes the operator from the roster", MisbehavingMemberTest::changesRoster),
        misconduct(
            "dates its entries eighty years ahead", MisbehavingMemberTest::writesInTheFuture),
        misconduct(
            "signs two entries with one sequence number", MisbehavingMemberTest::forksItsLog),
        misconduct("repeats all frames that it received", MisbehavingMemberTest::replays),
        misconduct(
            "sends a shutdown notice for another node", MisbehavingMemberTest::forgesGoodbye),
        misconduct("reports another node's health", MisbehavingMemberTest::forgesHealth),
        misconduct("opens 1,000 logs", MisbehavingMemberTest::opensManyLogs),
        misconduct("requests everything 1,000 times", MisbehavingMemberTest::wantsEverything),
        misconduct("announces entries that do not exist", MisbehavingMemberTest::inventsHeads),
        misconduct("sends false fingerprints", MisbehavingMemberTest::inventsFingerprints),
        misconduct(
            "begins entries and never completes them", MisbehavingMemberTest::beginsFragments));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("misconducts")
  void theOtherNodesStayHealthyWhenAMemberMisbehaves(Misconduct misconduct) {
    GuardedSwarm swarm = new GuardedSwarm();
    TaskId before = swarm.operator.add(swarm.target, REPAIR).orElseThrow();
    swarm.run(MINUTE);
    long bytes = swarm.cell.bytes;
    misconduct.misdeed().accept(swarm);
    swarm.run(5 * MINUTE);
    TaskId after = swarm.operator.add(swarm.target, REPAIR).orElseThrow();
    swarm.run(MINUTE);
    allIsWell(swarm, List.of(before, after));
    assertThat(swarm.cell.bytes - bytes).as("bytes sent").isLessThan(ANSWERS_BYTES_MAX);
  }

  /** The honest nodes agree, and each task of the operator ran once. */
  private static void allIsWell(GuardedSwarm s, List<TaskId> tasks) {
    assertThat(s.honest).allMatch(VirtualNode::isRunning);
    assertThat(s.swarm.converged()).as("converged").isTrue();
    for (VirtualNode node : s.honest) {
      assertThat(tasks)
          .allSatisfy(task -> assertThat(s.view(node, task).status()).isEqualTo(TaskStatus.DONE));
      assertThat(state(s, node)).isEqualTo(PeerState.OK);
      assertThat(node.core().roster().version()).isOne();
      assertThat(node.core().rejections().counts())
          .hasSizeLessThanOrEqualTo(Rejections.REASONS_MAX + 1);
    }
    assertThat(tasks).allSatisfy(task -> assertThat(s.runs(task)).isOne());
  }

  private static void forgesTask(GuardedSwarm s) {
    Entry forged = s.inNameOf(s.operator, 50, Bytes.EMPTY, s.create(REPAIR, Optional.of(s.target)));
    s.say(forged);
    s.run(MINUTE);
    TaskId task = TaskId.of(forged.id());
    assertThat(s.view(s.target, task).accepted()).isFalse();
    assertThat(s.runs(task)).isZero();
  }

  private static void isRefused(GuardedSwarm s, String action) {
    Entry create = s.own(Bytes.EMPTY, s.create(action, Optional.of(s.target)));
    Entry harmless = s.own(Bytes.EMPTY, s.create(HARMLESS, Optional.of(s.target)));
    s.say(create, harmless);
    s.run(MINUTE);
    TaskId task = TaskId.of(create.id());
    assertThat(s.view(s.third, task).status()).isEqualTo(TaskStatus.FAILED);
    assertThat(s.runs(task)).isZero();
    assertThat(s.runs(TaskId.of(harmless.id()))).as("what the node does allow").isOne();
  }

  private static void reportsForeignTask(GuardedSwarm s) {
    TaskId task = waiting(s);
    s.say(s.own(task.bytes(), new Body.Life(0, 1, Phase.DONE, "")));
    runsOnceConnected(s, task);
  }

  /** The one misdeed that delays a task: the forged status is marked, and a reopen ends it. */
  private static void forgesStatus(GuardedSwarm s) {
    TaskId task = waiting(s);
    Entry forged =
        s.inNameOf(s.target, 60, task.key().bytes(), new Body.Life(0, 1, Phase.DONE, ""));
    s.say(forged);
    s.tell(s.target, forged);
    s.target.heal(s.cell);
    s.run(MINUTE);
    assertThat(s.runs(task)).isZero();
    for (VirtualNode node : s.honest) {
      assertThat(node.core().ledger().log(forged.log()).verifiedSeq())
          .as("shown as not proven")
          .isLessThan(forged.seq());
    }
    assertThat(s.operator.reopen(task)).get().isInstanceOf(Reply.Accepted.class);
    s.run(MINUTE);
    assertThat(s.runs(task)).isOne();
  }

  private static void writesInTheFuture(GuardedSwarm s) {
    HybridTime far = HybridTime.ofWall(s.wall() + 80L * 365 * 24 * 60 * MINUTE);
    Entry create =
        s.entry(
            new LogId(s.key().author(), 98),
            1,
            Bytes.EMPTY,
            far,
            s.create(HARMLESS, Optional.of(s.target)),
            s.key());
    s.say(create);
    s.run(1_000);
    assertThat(s.target.core().entriesAhead()).isNotEmpty();
    s.run(MINUTE);
    TaskId own = s.operator.add(s.third, REPAIR).orElseThrow();
    assertThat(s.view(s.operator, own).create().hlc().wallMillis())
        .isLessThan(s.wall() + 10 * MINUTE);
  }

  private static void forksItsLog(GuardedSwarm s) {
    LogId log = new LogId(s.key().author(), 98);
    HybridTime now = HybridTime.ofWall(s.wall());
    Entry one =
        s.entry(log, 1, Bytes.EMPTY, now, s.create(HARMLESS, Optional.of(s.target)), s.key());
    Entry other =
        s.entry(log, 1, Bytes.EMPTY, now, s.create(HARMLESS, Optional.of(s.third)), s.key());
    s.target.cut(s.cell);
    s.say(one);
    s.run(MINUTE);
    s.target.heal(s.cell);
    s.third.cut(s.cell);
    s.say(other);
    s.run(MINUTE);
    s.third.heal(s.cell);
    s.run(5 * MINUTE);
    for (VirtualNode node : s.honest) {
      assertThat(node.core().ledger().log(log).isForked()).isTrue();
    }
  }

  private static void changesRoster(GuardedSwarm s) {
    Body.RosterItem.Item revoke = new Body.RosterItem.Revoke(s.operator.author(), List.of());
    Body.RosterItem.Item promotion =
        new Body.RosterItem.Member(
            new NodeId("member"),
            s.key().publicKey(),
            List.of(Capability.R0, Capability.OPERATOR),
            List.of(),
            0);
    s.say(
        s.own(TaskId.ROSTER.bytes(), new Body.RosterItem(2, 1, revoke)),
        s.own(TaskId.ROSTER.bytes(), new Body.RosterItem(2, 1, promotion)));
    s.say(
        s.entry(
            new LogId(s.swarm.parts().authority().author(), 7),
            90,
            TaskId.ROSTER.bytes(),
            HybridTime.ZERO,
            new Body.RosterItem(2, 1, promotion),
            s.signingAs(s.swarm.parts().authority().author())));
  }

  /** A task of the operator for a node that has no connection. */
  private static TaskId waiting(GuardedSwarm s) {
    s.target.cut(s.cell);
    return s.operator.add(s.target, REPAIR).orElseThrow();
  }

  private static void runsOnceConnected(GuardedSwarm s, TaskId task) {
    s.run(MINUTE);
    assertThat(s.view(s.third, task).status()).isEqualTo(TaskStatus.OPEN);
    s.target.heal(s.cell);
    s.run(MINUTE);
    assertThat(s.view(s.third, task).status()).isEqualTo(TaskStatus.DONE);
    assertThat(s.runs(task)).isOne();
  }

  private static void cancels(GuardedSwarm s) {
    TaskId task = waiting(s);
    s.say(s.own(task.bytes(), new Body.Cancel(0, "no")));
    runsOnceConnected(s, task);
  }

  private static void reopens(GuardedSwarm s) {
    TaskId task = s.operator.add(s.target, REPAIR).orElseThrow();
    s.run(MINUTE);
    for (int gen = 1; gen <= Body.Life.GEN_MAX; gen++) {
      s.say(s.own(task.bytes(), new Body.Reopen(gen)));
    }
    s.run(MINUTE);
    assertThat(s.view(s.third, task).status()).isEqualTo(TaskStatus.DONE);
    assertThat(s.runs(task)).isOne();
  }

  private static void edits(GuardedSwarm s) {
    TaskId task = waiting(s);
    TreeMap<String, String> parameters = new TreeMap<>();
    parameters.put("path", "/");
    Spec spec = new Spec(9, Spec.PRIORITY_DEFAULT, 0, 200, parameters);
    s.say(s.own(task.bytes(), new Body.Edit(spec)));
    runsOnceConnected(s, task);
    assertThat(s.target.executedJobs).noneMatch(job -> "/".equals(job.parameters().get("path")));
  }

  /** No other node can claim the task then, but the operator can begin it again. */
  private static void claimsForEver(GuardedSwarm s) {
    TaskId task = s.operator.addForAny(REPAIR, 1).orElseThrow();
    s.say(s.own(task.bytes(), new Body.Life(0, Body.Life.TERM_MAX, Phase.CLAIMED, "")));
    s.run(5 * MINUTE);
    assertThat(s.runs(task)).isZero();
    s.operator.cancel(task);
    s.operator.reopen(task);
    s.run(MINUTE);
    assertThat(s.view(s.third, task).status()).isEqualTo(TaskStatus.DONE);
    assertThat(s.runs(task)).isOne();
  }

  private static void renewsForeignLease(GuardedSwarm s) {
    s.honest.forEach(node -> node.remedyMillis = 10 * MINUTE);
    TaskId task = s.operator.addForAny(REPAIR, 2).orElseThrow();
    s.run(10_000);
    VirtualNode holder =
        s.honest.stream()
            .filter(node -> node.executedJobs.stream().anyMatch(job -> job.task().equals(task)))
            .findFirst()
            .orElseThrow();
    long session = holder.core().session();
    holder.crash();
    s.honest.forEach(node -> node.remedyMillis = 50);
    List<Message.Beacon.Lease> lease =
        List.of(new Message.Beacon.Lease(Long.parseUnsignedLong(task.key().toString(), 16), 1));
    for (int i = 0; i < 30; i++) {
      Message renewal = beacon(new Message.Stamp(session, 900 + i), Optional.empty(), false, lease);
      s.sayAs(holder.author(), renewal, i % 2 == 0);
      s.run(10_000);
    }
    assertThat(s.runs(task)).as("another node took over").isEqualTo(2);
    holder.start();
  }

  /** Another node takes over then: the task runs twice, but not more often, and that shows. */
  private static void hidesRenewals(GuardedSwarm s) {
    s.honest.forEach(node -> node.remedyMillis = 4 * MINUTE);
    TaskId task = s.operator.addForAny(REPAIR, 2).orElseThrow();
    s.run(10_000);
    s.honest.forEach(node -> node.remedyMillis = 50);
    Message.Stamp last = new Message.Stamp(0xffff_ffffL, 0xffff_ffffL);
    for (VirtualNode node : s.honest) {
      s.sayAs(node.author(), beacon(last, Optional.empty(), false, List.of()), false);
    }
    s.run(5 * MINUTE);
    assertThat(s.runs(task)).isEqualTo(2);
    assertThat(s.view(s.operator, task).doubleRun()).isTrue();
  }

  private static void replays(GuardedSwarm s) {
    List<GuardedSwarm.Sent> all = new ArrayList<>(s.heard);
    s.third.sendShutdownNotice();
    s.run(1_000);
    s.third.crash();
    for (GuardedSwarm.Sent old : all) {
      s.cell.publishExternal(old.node().id(), old.channel(), 0, old.frame());
    }
    s.run(1_000);
    assertThat(state(s, s.third)).isEqualTo(PeerState.OFFLINE);
    s.third.start();
  }

  private static Message.Beacon beacon(
      Message.Stamp stamp,
      Optional<HealthReport> health,
      boolean goodbye,
      List<Message.Beacon.Lease> leases) {
    return Messages.beacon(
        stamp, Digests.NONE, 1, 0, false, leases, health, "", Bytes.EMPTY, goodbye);
  }

  private static void forgesGoodbye(GuardedSwarm s) {
    Message notice =
        beacon(new Message.Stamp(s.third.core().session(), 900), Optional.empty(), true, List.of());
    s.sayAs(s.third.author(), notice, false);
    s.sayAs(s.third.author(), notice, true);
    s.run(1_000);
    assertThat(state(s, s.third)).isEqualTo(PeerState.OK);
  }

  /** How another node sees this one. */
  private static PeerState state(GuardedSwarm s, VirtualNode node) {
    VirtualNode other = node.equals(s.operator) ? s.target : s.operator;
    return other.core().board().view(node.author(), s.wall()).orElseThrow().state();
  }

  /** The stamp is the highest of all; it applies for the maximum age of health. */
  private static void forgesHealth(GuardedSwarm s) {
    HealthReport bad =
        new HealthReport(
            HealthState.CRITICAL, 0, HybridTime.ofWall(s.wall()), List.of(), 0, 0, 0, 0, 0);
    Message.Stamp last = new Message.Stamp(0xffff_ffffL, 0xffff_ffffL);
    s.sayAs(s.third.author(), beacon(last, Optional.of(bad), false, List.of()), false);
    s.run(1_000);
    assertThat(state(s, s.third)).isEqualTo(PeerState.CRITICAL);
    s.run(2 * MINUTE);
    assertThat(state(s, s.third)).isEqualTo(PeerState.OK);
  }

  private static void opensManyLogs(GuardedSwarm s) {
    for (int epoch = 1_000; epoch < 2_000; epoch++) {
      LogId log = new LogId(s.key().author(), epoch);
      Body body = new Body.EpochStart(List.of(), Body.EpochStart.Cause.SEEN);
      s.say(s.entry(log, 1, Bytes.EMPTY, HybridTime.ZERO, body, s.key()));
    }
    s.run(MINUTE);
  }

  private static void wantsEverything(GuardedSwarm s) {
    List<Message.Want.LogRange> all = new ArrayList<>();
    s.operator
        .core()
        .ledger()
        .logs()
        .keySet()
        .forEach(log -> all.add(new Message.Want.LogRange(log, 1, 0xffff_ffffL)));
    for (int i = 1; i <= 1_000; i++) {
      s.say(new Message.Want(new Message.Stamp(9, i), all, List.of(), List.of()));
      s.run(20);
    }
  }

  private static void inventsHeads(GuardedSwarm s) {
    for (int i = 1; i <= 200; i++) {
      LogId log = new LogId(s.third.author(), 5_000 + i);
      IdSum sum = IdSum.ZERO.plus(new EntryId(Bytes.ofHex("ab".repeat(32))));
      Message.Heads.Item item = new Message.Heads.Item(log, 4_000_000_000L, 4_000_000_000L, sum, 1);
      s.say(
          new Message.Heads(
              List.of(item), new Message.Stamp(9, i), Bytes.EMPTY, Bytes.EMPTY, true));
      s.run(100);
    }
  }

  private static void inventsFingerprints(GuardedSwarm s) {
    for (int i = 1; i <= 200; i++) {
      Message.Beacon beacon =
          Messages.beacon(
              new Message.Stamp(9, i),
              new Digests(new Digests.Digest(i, i), new Digests.Digest(i, i)),
              1,
              0,
              false,
              List.of(),
              Optional.empty(),
              "",
              Bytes.EMPTY,
              false);
      s.say(beacon);
      s.run(100);
    }
  }

  private static void beginsFragments(GuardedSwarm s) {
    for (int i = 1; i <= 1_000; i++) {
      Bytes id = Bytes.ofHex(Texts.format("%016x", i));
      s.say(new Message.Frag(id, 1_024, 0, Bytes.copyOf(new byte[100])));
      s.run(20);
    }
  }
}
