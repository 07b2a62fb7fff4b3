package io.echofield.swarmkit.api.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.JsonRecords;
import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.api.ReasonParts;
import io.echofield.swarmkit.api.record.RecordTypes;
import io.echofield.swarmkit.api.rule.PeerRepairCounts;
import io.echofield.swarmkit.api.rule.RuleCode;
import io.echofield.swarmkit.api.rule.RuleReasons;
import io.echofield.swarmkit.api.task.TaskCode;
import io.echofield.swarmkit.api.task.TaskDocuments;
import io.echofield.swarmkit.core.alert.AlertIndex;
import io.echofield.swarmkit.core.heal.Hold;
import io.echofield.swarmkit.core.heal.Rule;
import io.echofield.swarmkit.core.heal.Term;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.core.text.WaitCode;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualMachine;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The answers of {@code why health}, from the first bad reading to the repair. */
class HealthReasonsTest {
  private static final long MINUTE = 60_000;

  private final VirtualSwarm swarm = VirtualSwarm.closed(7);
  private final VirtualCell lan = swarm.cell("lan");
  private final Web here = new Web();
  private final Web there = new Web();
  private final VirtualNode first = node(here);
  private final VirtualNode second = node(there);

  private static final class Web implements VirtualMachine {
    boolean up = true;
    boolean hangs;
    boolean curable = true;

    @Override
    public Findings runChecks() {
      Reading reading =
          new Reading(
              "web_up",
              up && !hangs ? 1_000 : 0,
              up && !hangs ? HealthState.OK : HealthState.CRITICAL);
      return new Findings(
          List.of(reading),
          List.of(new Reading("web_procs", up ? 1_000 : 0, HealthState.OK)),
          up ? new TreeMap<>() : new TreeMap<>(Map.of("web_up", "no process")));
    }

    @Override
    public boolean execute(Job.RunAction job) {
      up |= curable;
      return true;
    }
  }

  private VirtualNode node(VirtualMachine machine) {
    VirtualNode node = swarm.node(lan);
    node.machine = machine;
    node.rules =
        List.of(
            new Rule(
                "web", List.of(Term.down("web", Hold.USUAL)), List.of(new ActionName("restart"))));
    return node;
  }

  @BeforeEach
  void start() {
    first.start();
    second.start();
  }

  private long nowMillis() {
    return VirtualSwarm.WALL_START_MILLIS + swarm.nowMillis();
  }

  private Map<String, Object> why() {
    PeerRepairCounts elsewhere = new PeerRepairCounts();
    first.core().ledger().reader().tasks(Optional.empty(), 100).stream()
        .flatMap(key -> first.core().ledger().task(key).stream())
        .forEach(task -> elsewhere.add(task, first.author()));
    return JsonRecords.write(
        new HealthReasons(first.core(), nowMillis(), elsewhere).explain("first", "ok"));
  }

  @Test
  void aHealthyNodeReportsItsStateAndCountsItsRepairs() {
    swarm.run(10 * MINUTE);
    assertThat(why())
        .containsEntry("troubles", List.of())
        .containsEntry("week", MessageCatalog.of(RuleCode.WEEK_WITHOUT_REPAIRS.reason()));
    here.up = false;
    swarm.run(10 * MINUTE);
    assertThat(why()).containsEntry("troubles", List.of());
    assertThat(rules().weeklySummary().fields())
        .containsEntry("tried", 1L)
        .containsEntry("helped", 1L)
        .containsKey("ago");
  }

  @Test
  @Tag("words")
  void aProblemNamesItsRuleItsAttemptsAndRepairsThatHelpedElsewhere() {
    swarm.run(10 * MINUTE);
    there.up = false;
    swarm.run(10 * MINUTE);
    here.curable = false;
    here.up = false;
    swarm.run(45_000);
    assertThat(why().get("troubles").toString())
        .contains("name=web_up, value=0, state=critical, reason=no process")
        .contains("rule=web down for 3 cycles -> restart", "more check", "if this continues")
        .contains("on " + first.core().nameOf(second.author()) + " restart helped once, last ");
    swarm.run(3 * MINUTE);
    assertThat(why().get("troubles").toString())
        .contains("next is restart in ", "1 attempt did not help", "restart helped 0 of 1 times")
        .contains("next=echofield why task ");
  }

  @Test
  void aProblemOfMostNodesIsReportedOnceForAllRules() {
    Rule other =
        new Rule("again", List.of(Term.down("web", Hold.USUAL)), List.of(new ActionName("reboot")));
    first.rules = List.of(first.rules.get(0), other);
    first.restart();
    swarm.run(10 * MINUTE);
    // The processes run but do not answer: restarting them would disturb their users.
    here.hangs = true;
    there.hangs = true;
    swarm.run(4 * MINUTE);
    assertThat(rules().summary()).containsExactly(rules().widespreadProblem().orElseThrow());
    assertThat(rules().widespreadProblem().orElseThrow().fields())
        .containsEntry("unwell", 1L)
        .containsEntry("others", 1L);
    assertThat(why().get("troubles").toString())
        .contains("code=rule-shared-trouble", "next=echofield node list");
    there.hangs = false;
    here.hangs = false;
    swarm.run(4 * MINUTE);
    assertThat(rules().widespreadProblem()).isEmpty();
  }

  @Test
  void aTaskOfARuleReportsEachAttemptAndTheNextStep() {
    swarm.run(10 * MINUTE);
    here.curable = false;
    here.up = false;
    swarm.run(3 * MINUTE + 45_000);
    Reason waits = rules().summary().get(0);
    assertThat(waits.code()).isEqualTo(RuleCode.RULE_WAITS);
    assertThat(waits.fields()).containsEntry("action", "restart").containsKey("in");
    assertThat(waits.cause("here").map(Reason::code)).contains(WaitCode.WAIT_AFTER_FAILURE);
    assertThat(whyTask())
        .containsEntry("rule", "web down for 3 cycles -> restart")
        .containsEntry("fired", "web_up 0, no process")
        .containsEntry("code", "task-retries")
        .containsEntry("now", ReasonParts.shortMessage(waits))
        .hasEntrySatisfying(
            "attempts",
            attempts ->
                assertThat(attempts.toString())
                    .contains("action=restart", "outcome=it did not help: web_up 0, no process"));
    here.curable = true;
    swarm.run(3 * 60 * MINUTE);
    assertThat(whyTask())
        .containsEntry("status", "done")
        .containsEntry("code", "task-helped")
        .containsEntry(
            "now",
            MessageCatalog.of(
                TaskCode.TASK_HELPED.reason().with("seen", "web_up 1").with("node", "node-0"),
                "now"))
        .containsEntry("next", "nothing");
  }

  private RuleReasons rules() {
    return new RuleReasons(first.core(), nowMillis());
  }

  private Map<String, Object> whyTask() {
    TaskView task =
        first.core().ledger().reader().tasks(Optional.empty(), 100).stream()
            .flatMap(key -> first.core().ledger().task(key).stream())
            .findFirst()
            .orElseThrow();
    return JsonRecords.write(
        new TaskDocuments(
                first.core(),
                new AlertIndex(),
                new RecordTypes(List.of()),
                (any, core) -> Optional.empty(),
                nowMillis())
            .explain(task, false));
  }
}
