package io.echofield.swarmkit.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.heal.EpisodeState;
import io.echofield.swarmkit.core.heal.HealingState;
import io.echofield.swarmkit.core.heal.Hold;
import io.echofield.swarmkit.core.heal.Rule;
import io.echofield.swarmkit.core.heal.Term;
import io.echofield.swarmkit.core.heal.Turn;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualMachine;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** However the task of a repair ends, its rule repairs the next fault. */
class RepairTasksTest implements VirtualMachine {
  private static final long MINUTE = 60_000;

  private final VirtualSwarm swarm = VirtualSwarm.closed(7);
  private final VirtualCell lan = swarm.cell("lan");
  private final VirtualNode van = swarm.node(lan);
  private boolean up;
  private boolean curable = true;

  @Override
  public Findings runChecks() {
    return Findings.of(
        List.of(new Reading("web_up", up ? 1_000 : 0, up ? HealthState.OK : HealthState.CRITICAL)));
  }

  @Override
  public boolean execute(Job.RunAction job) {
    up |= curable;
    return true;
  }

  @BeforeEach
  void start() {
    van.machine = this;
    van.remedyMillis = 10_000;
    van.rules =
        List.of(
            new Rule(
                "web", List.of(Term.down("web", Hold.USUAL)), List.of(new ActionName("restart"))));
    van.start();
  }

  private TaskId taskIn(EpisodeState.Phase phase) {
    assertThat(swarm.runUntil(() -> episode().phase() == phase, 10 * MINUTE)).isNotNegative();
    return episode().task().flatMap(van.core().ledger()::task).orElseThrow().id();
  }

  private EpisodeState episode() {
    return van.core().healer().episodes().get(0).state();
  }

  private void assertRepairsAFault() {
    up = false;
    curable = true;
    swarm.run(3 * MINUTE);
    assertThat(up).isTrue();
    assertThat(van.core().report().map(Turn::of)).hasValue(Turn.NONE);
  }

  @Test
  void aFaultRightAfterACancelledRepairIsRepaired() {
    TaskId task = taskIn(EpisodeState.Phase.ACTS);
    van.cancel(task);
    swarm.run(20_000);
    assertThat(up).isTrue();
    assertRepairsAFault();
    assertThat(van.task(task).orElseThrow().status()).isEqualTo(TaskStatus.CANCELLED);
  }

  @ParameterizedTest
  @EnumSource(names = {"OPEN", "ACTS", "VERIFIES"})
  void aCancelLastsAsLongAsItsFaultAlsoAcrossRestarts(EpisodeState.Phase phase) {
    curable = false;
    van.cancel(taskIn(phase));
    int actions = van.executedJobs.size();
    swarm.run(5 * MINUTE);
    van.restart();
    swarm.run(10 * MINUTE);
    assertThat(van.executedJobs).hasSize(actions);

    up = true;
    swarm.run(35_000);
    up = false;
    van.restart();
    assertRepairsAFault();
  }

  @Test
  void aTaskThatIsReopenedWhileItsActionRunsEndsWithThatAction() {
    TaskId task = taskIn(EpisodeState.Phase.ACTS);
    van.cancel(task);
    van.reopen(task);
    swarm.run(3 * MINUTE);
    assertThat(van.executedJobs).hasSize(1);
    assertThat(van.task(task).orElseThrow().status()).isEqualTo(TaskStatus.DONE);
  }

  /** Release 0.2.0 left such states behind. */
  @ParameterizedTest
  @EnumSource(names = {"OPEN", "ACTS", "FINISHED"})
  void aStoredEpisodeWhoseTaskIsDoneOrGoneStartsAgain(EpisodeState.Phase phase) {
    List<List<Write>> withoutTask = van.backup();
    TaskId task = taskIn(EpisodeState.Phase.ACTS);
    swarm.run(MINUTE);
    EpisodeState stuck =
        new EpisodeState(
            "web", episode().text(), phase, Optional.of(task.key()), 0, 0, 0, 0, 0, 0, 0);
    Write write =
        new Write.Healing(new HealingState(0, van.wallMillis(), List.of(stuck), List.of()));

    for (List<List<Write>> store : List.of(van.backup(), withoutTask)) {
      van.crash();
      van.restoreStore(Stream.concat(store.stream(), Stream.of(List.of(write))).toList());
      up = false;
      van.start();
      assertRepairsAFault();
    }
  }

  @Test
  void aCancelInABackupDoesNotApplyToTheFaultAfterTheRestore() {
    van.cancel(taskIn(EpisodeState.Phase.OPEN));
    swarm.run(MINUTE);
    List<List<Write>> backup = van.backup();
    van.restart();
    van.crash();
    van.restoreStore(backup);
    van.start();
    assertRepairsAFault();
  }

  @Test
  void anOrderThatWaitsBehindAnotherDoesNotHoldTheRuleBack() {
    van.add(Optional.of(van), "restart", 1, van.add(van, "wait"), false);
    assertRepairsAFault();
  }
}
