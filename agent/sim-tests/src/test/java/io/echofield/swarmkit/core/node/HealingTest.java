package io.echofield.swarmkit.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.heal.ActionHistory;
import io.echofield.swarmkit.core.heal.Healer;
import io.echofield.swarmkit.core.heal.HealingState;
import io.echofield.swarmkit.core.heal.Hold;
import io.echofield.swarmkit.core.heal.Precautions;
import io.echofield.swarmkit.core.heal.Rule;
import io.echofield.swarmkit.core.heal.Term;
import io.echofield.swarmkit.core.heal.Turn;
import io.echofield.swarmkit.core.health.Comparison;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualMachine;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shortened;
import io.echofield.swarmkit.testing.Sizes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Remediation on virtual machines, from the first bad reading to the proof that it helped. */
class HealingTest {
  private static final long MINUTE = 60_000;
  private static final long HOUR = 60 * MINUTE;
  private static final long DAY = 24 * HOUR;

  private final VirtualSwarm swarm = VirtualSwarm.closed(7);
  private final VirtualCell lan = swarm.cell("lan");

  /** A machine with a small web server. */
  private static final class Web implements VirtualMachine {
    boolean up = true;
    boolean process = true;
    boolean curable = true;

    /** After a restart it is unknown for a while whether it works. */
    boolean slow;

    boolean starts;

    /** Its actions end with an error. */
    boolean fails;

    @Override
    public Findings runChecks() {
      Reading reading =
          new Reading("web_up", up ? 1_000 : 0, up ? HealthState.OK : HealthState.CRITICAL);
      Reading processes = new Reading("web_procs", process ? 1_000 : 0, HealthState.OK);
      return new Findings(
          starts ? List.of() : List.of(reading),
          List.of(processes),
          up ? new TreeMap<>() : new TreeMap<>(Map.of("web_up", "no process")));
    }

    @Override
    public boolean execute(Job.RunAction job) {
      up |= curable;
      process |= curable;
      starts = slow;
      return !fails;
    }

    void kill() {
      up = false;
      process = false;
    }

    void hang() {
      up = false;
    }
  }

  private VirtualNode started(VirtualMachine machine, String... steps) {
    VirtualNode node = node(machine, steps);
    node.start();
    return node;
  }

  private VirtualNode node(VirtualMachine machine, String... steps) {
    return node(swarm.node(lan), machine, steps);
  }

  private static VirtualNode node(VirtualNode node, VirtualMachine machine, String... steps) {
    node.machine = machine;
    node.rules =
        List.of(
            new Rule(
                "web",
                List.of(Term.down("web", Hold.USUAL)),
                List.of(steps).stream().map(ActionName::new).toList()));
    return node;
  }

  private static List<TaskView> tasks(VirtualNode node) {
    List<TaskView> tasks = new ArrayList<>();
    node.core()
        .ledger()
        .reader()
        .tasks(Optional.empty(), 1_000)
        .forEach(key -> node.core().ledger().task(key).ifPresent(tasks::add));
    return tasks;
  }

  /** What all nodes know that the node waits for. */
  private static List<StalledTask.Kind> pleas(VirtualNode node) {
    while (!node.core().ledger().index().advanceAll()) {}
    return StalledTask.all(node.core(), 0).stream().map(StalledTask::kind).toList();
  }

  private static List<String> remarks(TaskView task) {
    return task.remarks().stream()
        .map(entry -> entry.body())
        .map(body -> body instanceof Body.Note note ? note.text() : ((Body.Result) body).text())
        .toList();
  }

  @Test
  void aLateCheckCountsForItsOwnRulesAlone() {
    List<Rule> rules =
        Stream.of("web", "share")
            .map(name ->
                new Rule(
                    name,
                    List.of(Term.down(name, Hold.cycles(2))),
                    List.of(new ActionName("restart"))))
            .toList();
    Healer healer =
        new Healer(
            rules,
            HealingState.EMPTY,
            any -> Precautions.REPAIR,
            0,
            0,
            ActionHistory.DEFAULT_NODE_LIMIT,
            new Random(7));
    Findings web = Findings.of(List.of(new Reading("web_up", 0, HealthState.CRITICAL)));
    Findings share = Findings.of(List.of(new Reading("share_up", 0, HealthState.CRITICAL)));
    assertThat(healer.observe(web, false, 0, 0, 0)).isEmpty();
    assertThat(healer.observe(share, true, 0, 10, 10)).isEmpty();
    assertThat(healer.episodes())
        .allMatch(episode -> episode.problemPresent().equals(Optional.of(true)));
    assertThat(healer.observe(web, false, 20, 20, 20)).hasSize(1);
    assertThat(healer.observe(share, true, 20, 30, 30)).hasSize(1);
  }

  @Test
  void aKilledServiceIsRestartedOnceAndTheTaskSaysWhy() {
    Web web = new Web();
    VirtualNode node = started(web, "restart");
    swarm.run(10 * MINUTE);
    assertThat(node.executedJobs).isEmpty();
    web.kill();
    swarm.run(3 * MINUTE);
    assertThat(node.executedJobs).hasSize(1);
    TaskView task = tasks(node).get(0);
    assertThat(task.status()).isEqualTo(TaskStatus.DONE);
    assertThat(remarks(task))
        .containsExactly(
            "rule web down for 3 cycles -> restart: web_up 0, no process",
            "restart: ran",
            "cured: web_up 1");
    swarm.run(HOUR);
    assertThat(node.executedJobs).hasSize(1);
    assertThat(tasks(node)).hasSize(1);
  }

  @Test
  void aServiceThatRecoversBeforeTheThirdCheckIsLeftAlone() {
    Web web = new Web();
    VirtualNode node = started(web, "restart");
    for (int i = 0; i < 20; i++) {
      web.hang();
      swarm.run(55_000);
      web.up = true;
      swarm.run(MINUTE);
    }
    assertThat(tasks(node)).isEmpty();
  }

  @Test
  @Needs.Time
  void aRuleRepeatsWithGrowingPausesUntilRepairedAndWritesOneTask() {
    Web web = new Web();
    VirtualNode node = started(web, "restart");
    web.curable = false;
    web.kill();
    swarm.run(5 * MINUTE);
    assertThat(pleas(node)).isEmpty();
    swarm.run(DAY);
    assertThat(pleas(node)).containsExactly(StalledTask.Kind.REPAIR);
    assertThat(node.executedJobs.size()).isBetween(5, 9);
    assertThat(tasks(node)).hasSize(1);
    web.curable = true;
    swarm.run(DAY);
    assertThat(tasks(node)).extracting(TaskView::status).containsExactly(TaskStatus.DONE);
  }

  @Test
  void aLowBatteryThatIsChargedSwitchesNothingOff() {
    Reading low = new Reading("battery_pct", 3_000, HealthState.OK);
    VirtualNode node = node(() -> Findings.of(List.of(low)), "reboot");
    node.rules =
        List.of(
            new Rule(
                "battery",
                List.of(new Term("battery_pct", Comparison.LESS, 5_000, Hold.USUAL)),
                List.of(new ActionName("reboot"))));
    node.machine =
        () ->
            new Findings(
                List.of(low),
                List.of(new Reading("charger_up", 1_000, HealthState.OK)),
                new TreeMap<>());
    node.start();
    swarm.run(HOUR);
    assertThat(tasks(node)).isEmpty();
    node.machine = () -> Findings.of(List.of(low));
    swarm.run(HOUR);
    assertThat(tasks(node)).hasSize(1);
  }

  @Test
  @Needs.Time
  @Gate
  void limitsHoldAcrossRestarts() {
    Web web = new Web();
    VirtualNode node = started(web, "reboot");
    web.curable = false;
    web.kill();
    for (int i = 0; i < 60; i++) {
      swarm.run(7 * MINUTE);
      node.restart();
    }
    assertThat(node.executedJobs.size()).isBetween(1, 2);
  }

  @Test
  void theNextStepComesWhenTheOneBeforeDidNotHelp() {
    Web web = new Web();
    VirtualNode node = started(web, "restart", "reboot");
    web.curable = false;
    web.kill();
    swarm.run(5 * HOUR);
    assertThat(node.executedJobs)
        .extracting(job -> job.action().text())
        .startsWith("restart", "reboot", "restart")
        .containsOnlyOnce("reboot")
        .hasSizeLessThan(8);
    assertThat(tasks(node)).hasSize(1);
  }

  @Test
  void aServiceThatDiesImmediatelyIsRestartedTwiceMoreBeforeTheNextStep() {
    Web web = new Web();
    VirtualNode node = started(web, "restart", "reboot");
    for (long minutes : List.of(3, 3, 3, 10)) {
      web.kill();
      swarm.run(minutes * MINUTE);
      assertThat(web.up).isTrue();
    }
    assertThat(node.executedJobs)
        .extracting(job -> job.action().text())
        .containsExactly("restart", "restart", "restart", "reboot");
    TaskView first =
        Collections.min(tasks(node), Comparator.comparing(task -> task.create().hlc()));
    assertThat(remarks(first)).last().isEqualTo("came back: web_up 0, no process");
    assertThat(RepairNote.cureText(first)).isEmpty();
  }

  @Test
  void whileALimitBarsTheNextStepTheFirstIsTakenAgain() {
    Web web = new Web();
    VirtualNode node = started(web, "restart", "reboot");
    web.curable = false;
    web.kill();
    while (node.executedJobs.size() < 2) {
      swarm.run(10_000);
    }
    web.curable = true;
    swarm.run(HOUR);
    assertThat(node.executedJobs)
        .extracting(job -> job.action().text())
        .containsExactly("restart", "reboot", "restart");
    assertThat(tasks(node)).extracting(TaskView::status).containsExactly(TaskStatus.DONE);
  }

  @Test
  void aNodeThatLeavesDryRunModePerformsTheRepair() {
    Web web = new Web();
    VirtualNode node = node(web, "restart");
    node.dryRun = true;
    node.start();
    web.kill();
    swarm.run(HOUR);
    assertThat(web.up).isFalse();
    assertThat(tasks(node)).hasSize(1);
    node.restart();
    swarm.run(HOUR);
    assertThat(tasks(node)).hasSize(1);
    node.dryRun = false;
    node.restart();
    swarm.run(10 * MINUTE);
    assertThat(web.up).isTrue();
    assertThat(tasks(node)).hasSize(2);
  }

  @Test
  @Needs.Time
  void aRuleThatOnlyReportsTakesEachStepOnce() {
    Web web = new Web();
    VirtualNode node = started(web, "collect-diagnostics", "notify");
    web.curable = false;
    web.kill();
    swarm.run(DAY);
    assertThat(node.executedJobs)
        .extracting(job -> job.action().text())
        .containsExactly("collect-diagnostics", "notify");
    assertThat(tasks(node)).extracting(TaskView::status).containsExactly(TaskStatus.DONE);
  }

  @Test
  void aServiceThatIsStillStartingGetsMoreTime() {
    Web web = new Web();
    VirtualNode node = started(web, "restart", "reboot");
    web.slow = true;
    web.kill();
    swarm.run(8 * MINUTE);
    assertThat(tasks(node)).extracting(TaskView::status).containsExactly(TaskStatus.RUNNING);
    web.starts = false;
    swarm.run(2 * MINUTE);
    assertThat(node.executedJobs).hasSize(1);
    assertThat(tasks(node)).extracting(TaskView::status).containsExactly(TaskStatus.DONE);
  }

  @Test
  void aMissingRepairTargetDoesNotEscalateToAReboot() {
    Web web = new Web();
    VirtualNode node = started(web, "absent", "reboot");
    web.curable = false;
    web.kill();
    swarm.run(3 * HOUR);
    assertThat(node.executedJobs).hasSizeGreaterThan(2);
    assertThat(node.executedJobs).extracting(job -> job.action().text()).containsOnly("absent");
  }

  @Test
  void approveModeAsksForEachAction() {
    Web web = new Web();
    VirtualNode node = node(web, "restart", "reboot");
    node.requiresApproval = true;
    node.start();
    web.curable = false;
    web.kill();
    swarm.run(10 * MINUTE);
    assertThat(node.executedJobs).isEmpty();
    assertThat(pleas(node)).containsExactly(StalledTask.Kind.APPROVAL);
    node.command(new Command.ApproveTask(tasks(node).get(0).id().key()));
    assertThat(pleas(node)).isEmpty();
    swarm.run(20 * MINUTE);
    assertThat(node.executedJobs).hasSize(1);
    assertThat(remarks(tasks(node).get(0)))
        .containsOnlyOnce(RepairNote.approvalRequestNote(new ActionName("restart")));
    assertThat(pleas(node)).containsExactly(StalledTask.Kind.APPROVAL);
    assertThat(tasks(node)).extracting(TaskView::status).containsExactly(TaskStatus.OPEN);
    node.command(new Command.ApproveTask(tasks(node).get(0).id().key()));
    swarm.run(20 * MINUTE);
    assertThat(node.executedJobs)
        .extracting(job -> job.action().text())
        .containsExactly("restart", "reboot");
  }

  @Test
  @Shortened
  @Needs.Time
  @Gate
  void nothingDisruptiveHappensWhileMostPeersAreUnhealthyToo() {
    List<Web> webs = new ArrayList<>();
    List<VirtualNode> nodes = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      webs.add(new Web());
      nodes.add(node(webs.get(i), "restart"));
    }
    nodes.forEach(VirtualNode::start);
    swarm.run(5 * MINUTE);
    webs.forEach(Web::hang);
    swarm.run(Sizes.shortened(30, 120) * MINUTE);
    assertThat(nodes).allSatisfy(node -> assertThat(node.executedJobs).isEmpty());
    assertThat(tasks(nodes.get(0))).hasSize(5);
    webs.forEach(web -> web.up = true);
    swarm.run(10 * MINUTE);
    assertThat(tasks(nodes.get(0))).extracting(TaskView::status).containsOnly(TaskStatus.CANCELLED);
    webs.get(3).hang();
    swarm.run(5 * MINUTE);
    assertThat(nodes.get(3).executedJobs).hasSize(1);
  }

  /** Small numbers, because each also shifts the times of the scenario. */
  static LongStream shifts() {
    return LongStream.rangeClosed(1, Sizes.of("healing.shifts", 2, 12));
  }

  @ParameterizedTest
  @MethodSource("shifts")
  @Campaign
  @Needs.Time
  @Gate
  void noNodeRepairsAFaultThatEndedOnAllNodesTogether(long seed) {
    VirtualSwarm fleet = VirtualSwarm.closed(seed);
    VirtualCell cell = fleet.cell("lan");
    List<Web> webs = new ArrayList<>();
    List<VirtualNode> nodes = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      webs.add(new Web());
      VirtualNode node = node(fleet.node(cell), webs.get(i), "restart");
      nodes.add(node);
      node.start();
      fleet.run(3_000 + 1_700 * (seed % 5));
    }
    fleet.run(5 * MINUTE);
    webs.forEach(Web::hang);
    fleet.run(10 * MINUTE + 777 * seed);
    webs.forEach(web -> web.up = true);
    fleet.run(5 * MINUTE);
    assertThat(nodes).allSatisfy(node -> assertThat(node.executedJobs).isEmpty());
  }

  @Test
  @Needs.Time
  @Gate
  void anUnreachablePeerThatWasHealthyBeforeTheFaultIsNoEvidence() {
    VirtualCell far = swarm.cell("far");
    VirtualCell wide = swarm.cell("wide");
    List<Web> webs = new ArrayList<>();
    List<VirtualNode> nodes = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      webs.add(new Web());
      VirtualNode node = node(swarm.node(i < 2 ? lan : far, wide), webs.get(i), "restart");
      node.maxAgeMillis = 15 * MINUTE;
      nodes.add(node);
    }
    nodes.forEach(VirtualNode::start);
    swarm.run(5 * MINUTE);
    webs.forEach(Web::hang);
    nodes.forEach(node -> node.cut(wide));
    swarm.run(2 * HOUR);
    assertThat(nodes).allSatisfy(node -> assertThat(node.executedJobs).isEmpty());
  }

  @Test
  @Shortened
  @Needs.Time
  @Gate
  void noNodeRebootsIfAllPeersFallSilentWithTheFault() {
    List<Web> webs = new ArrayList<>();
    List<VirtualNode> nodes = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      webs.add(new Web());
      nodes.add(node(webs.get(i), "restart", "reboot"));
      webs.get(i).curable = false;
    }
    nodes.forEach(VirtualNode::start);
    swarm.run(Sizes.shortened(15, 30) * MINUTE);
    // A dead switch cuts off both the other nodes and what the servers need.
    webs.forEach(Web::hang);
    lan.stopBroker();
    swarm.run(9 * MINUTE);
    assertThat(nodes).allSatisfy(node -> assertThat(node.executedJobs).isEmpty());
    assertThat(nodes)
        .allSatisfy(node ->
            assertThat(node.core().report().orElseThrow().readings())
                .extracting(Reading::name)
                .doesNotContain(Turn.READING));
    swarm.run(50 * MINUTE);
    assertThat(nodes)
        .allSatisfy(node ->
            assertThat(node.executedJobs)
                .isNotEmpty()
                .allMatch(job -> job.action().text().equals("restart")));
    lan.startBroker();
    webs.forEach(web -> web.up = true);
    swarm.run(Sizes.shortened(20, 180) * MINUTE);
    assertThat(nodes)
        .allSatisfy(node ->
            assertThat(node.executedJobs).allMatch(job -> job.action().text().equals("restart")));
  }

  @Test
  void anIsolatedNodeRepairsItsLaterFaults() {
    Web web = new Web();
    VirtualNode base = node(new Web(), "restart");
    VirtualNode van = node(web, "restart");
    base.start();
    van.start();
    swarm.run(10 * MINUTE);
    van.cut(lan);
    swarm.run(20 * MINUTE);
    web.hang();
    swarm.run(3 * MINUTE);
    assertThat(van.executedJobs).hasSize(1);
  }

  @Test
  void aServiceThatIsRestartedAllTheTimeDoesNotKeepAnotherOneDown() {
    // Two services, each with the name of the action that starts it.
    Map<String, Boolean> up = new TreeMap<>(Map.of("noop", true, "broken", true));
    VirtualNode node = swarm.node(lan);
    node.machine =
        new VirtualMachine() {
          @Override
          public Findings runChecks() {
            return Findings.of(
                up.entrySet().stream()
                    .map(one ->
                        new Reading(
                            one.getKey() + "_up",
                            one.getValue() ? 1_000 : 0,
                            one.getValue() ? HealthState.OK : HealthState.CRITICAL))
                    .toList());
          }

          @Override
          public boolean execute(Job.RunAction job) {
            up.put(job.action().text(), true);
            return true;
          }
        };
    node.rules =
        up.keySet().stream()
            .map(name ->
                new Rule(name, List.of(Term.down(name, Hold.USUAL)), List.of(new ActionName(name))))
            .toList();
    node.start();
    for (int i = 0; i < 20; i++) {
      up.put("noop", false);
      swarm.run(2 * MINUTE);
    }
    assertThat(up.get("noop")).isFalse();
    up.put("broken", false);
    swarm.run(5 * MINUTE);
    assertThat(up.get("broken")).isTrue();
  }

  @Test
  void aNodeWhoseRepairIsBarredByALimitNotifiesImmediately() {
    Web web = new Web();
    VirtualNode node = started(web, "restart", "notify");
    for (int i = 0; i < 3; i++) {
      web.kill();
      swarm.run(3 * MINUTE);
    }
    web.curable = false;
    web.kill();
    swarm.run(10 * MINUTE);
    assertThat(node.executedJobs)
        .extracting(job -> job.action().text())
        .contains("notify")
        .last()
        .isEqualTo("notify");
  }

  @Test
  @Needs.Time
  void anUndeliverableNoticeIsRetriedLessAndLessOften() {
    Web web = new Web();
    VirtualNode node = started(web, "notify");
    web.fails = true;
    web.curable = false;
    web.kill();
    swarm.run(DAY);
    assertThat(node.executedJobs.size()).isBetween(4, 9);
  }
}
