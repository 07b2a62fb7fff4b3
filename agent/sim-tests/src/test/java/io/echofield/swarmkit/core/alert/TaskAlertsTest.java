package io.echofield.swarmkit.core.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.heal.Hold;
import io.echofield.swarmkit.core.heal.Rule;
import io.echofield.swarmkit.core.heal.Term;
import io.echofield.swarmkit.core.health.Comparison;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.InternalTasks;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.core.node.StalledTask;
import io.echofield.swarmkit.core.node.SwarmTasks;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.order.GroupTasks;
import io.echofield.swarmkit.lab.swarm.VirtualMachine;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Alerts about tasks that failed or wait for approval. */
@Campaign
class TaskAlertsTest extends WatchedSwarm {
  private TaskKey group() {
    return SwarmTasks.accepted(base, new Command.RecordTask(InternalTasks.GROUP, new TreeMap<>()))
        .key();
  }

  private TaskKey fails(TaskKey group, VirtualNode machine) {
    return SwarmTasks.accepted(
            base,
            new Command.AddTask(
                new ActionName("broken"),
                Optional.of(machine.author()),
                List.of(),
                Optional.empty(),
                Spec.of(Map.of()),
                false,
                false,
                Optional.of(GroupTasks.salt(group, 0))))
        .key();
  }

  @Test
  @Needs.Time
  @Gate
  void aFailedGroupIsOneAlertAlsoIfItsMachinesFailAtDifferentTimes() {
    TaskKey group = group();
    List<TaskKey> tasks = new ArrayList<>(List.of(fails(group, mast)));
    run(3);
    tasks.add(fails(group, distant.get(0)));
    run(10);
    tasks.add(fails(group, distant.get(1)));
    run(10);
    assertThat(told).containsExactly("BEGUN STUCK  [hut-1, mast] []");

    tasks.forEach(task -> record("", new Command.CancelTask(task, "")));
    run(5);
    TaskKey later = fails(group, distant.get(2));
    run(10);
    assertThat(alerts).hasSize(2);
    assertThat(alerts.get(1).machines().get(0).stalledTask().map(StalledTask::task))
        .contains(later);
  }

  @Test
  void theAlertOfAStoppedRollStandsForItsFailedTasksIfItIsSent() {
    watch.setReportsRollStops(true);
    TaskKey group = group();
    var _ = fails(group, mast);
    record("", new Command.AddNote(group, "stopped 1: it failed on mast"));
    run(10);
    assertThat(told).isEmpty();

    watch.setReportsRollStops(false);
    run(5);
    assertThat(told).containsExactly("BEGUN STUCK  [mast] []");
  }

  @Test
  void aLargeFailedGroupHidesNoEarlierFailure() {
    base.add(mast, "broken");
    run(1);
    TaskKey group = group();
    List<TaskKey> tasks = Stream.generate(() -> fails(group, mast)).limit(60).toList();
    run(10);
    assertThat(StalledTask.all(base.core(), 0)).hasSize(tasks.size() + 1);
    assertThat(told).hasSize(2);
  }

  @Test
  @Needs.Time
  @Gate
  void eachFailedTaskOfAMachineInTroubleHasItsOwnAlert() {
    reads("pump_up");
    base.add(mast, "broken");
    base.add(mast, "broken");
    run(60);

    assertThat(told)
        .containsExactly(
            "BEGUN STUCK  [mast] []", "BEGUN STUCK  [mast] []", "BEGUN CRITICAL  [mast] []");
    assertThat(alerts.get(2).machines().get(0).stalledTask()).isEmpty();
  }

  @Test
  @Needs.Time
  @Gate
  void aRepairThatWaitsForApprovalIsReportedOnce() {
    Findings low = Findings.of(List.of(new Reading("spool_free_pct", 5_000, HealthState.DEGRADED)));
    mast.rules =
        List.of(
            new Rule(
                "spool",
                List.of(new Term("spool_free_pct", Comparison.LESS, 10_000, Hold.USUAL)),
                List.of(new ActionName("noop"))));
    mast.requiresApproval = true;
    mast.restart();
    mast.machine = () -> low;
    run(30);
    assertThat(told).containsExactly("BEGUN STUCK  [mast] []");
    mast.machine = VirtualMachine.HEALTHY;
    run(30);
    assertThat(told).hasSize(1);
  }

  @Test
  @Needs.Time
  @Gate
  void eachActionThatNeedsApprovalIsReportedSeparately() {
    mast.rules =
        List.of(
            new Rule(
                "spool",
                List.of(new Term("spool_free_pct", Comparison.LESS, 10_000, Hold.USUAL)),
                List.of(new ActionName("noop"), new ActionName("restart"))));
    mast.requiresApproval = true;
    mast.restart();
    mast.machine =
        () -> Findings.of(List.of(new Reading("spool_free_pct", 5_000, HealthState.DEGRADED)));
    run(20);
    assertThat(told).hasSize(1);
    TaskKey task = mast.core().healer().episodes().get(0).task().orElseThrow();
    mast.command(new Command.ApproveTask(task));
    run(20);
    assertThat(told).containsExactly("BEGUN STUCK  [mast] []", "BEGUN STUCK  [mast] []");
  }
}
