package io.echofield.swarmkit.api.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.lab.swarm.VirtualMachine;
import io.echofield.swarmkit.testing.Campaign;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tasks that have failed or await approval. */
@Campaign
class TaskProblemsTest extends ProblemStory {
  @Test
  @Tag("words")
  void anOrderIsNotCalledARepair() {
    van.requiresApproval = true;
    van.restart();
    base.add(van, "noop");
    van.add(van, "restart");
    run(2);
    assertThat(rows())
        .hasSize(2)
        .allSatisfy(row -> {
          assertThat(row).containsEntry("code", "needs-approval");
          assertThat(row.toString()).doesNotContain("repair");
        });
  }

  @Test
  @Tag("words")
  void aFailedOrderSaysHowItLeavesTheList() {
    TaskId task = base.add(van, "broken", 1).orElseThrow();
    run(2);
    assertThat(only().get("next").toString())
        .contains("echofield task cancel " + task.key().brief());
    base.cancel(task);
    assertThat(rows()).isEmpty();
  }

  @Test
  void aFailedUpgradeIsListedUntilALaterOneOfThatMachineSucceeds() {
    VirtualMachine failing =
        new VirtualMachine() {
          @Override
          public Findings runChecks() {
            return VirtualMachine.HEALTHY.runChecks();
          }

          @Override
          public boolean execute(Job.RunAction job) {
            return false;
          }
        };
    van.machine = failing;
    TaskId first = van.add(van, "upgrade", 1).orElseThrow();
    run(1);
    base.add(huts.get(0), "upgrade", 1);
    run(1);
    assertThat(brief()).containsExactly("task-failed [van] you");
    van.machine = VirtualMachine.HEALTHY;
    base.add(van, "upgrade", 1);
    run(2);
    assertThat(rows()).isEmpty();
    van.machine = failing;
    van.retry(first);
    run(5);
    assertThat(brief()).containsExactly("task-failed [van] you");
  }

  @Test
  void tasksThatFailAlikeOnOneMachineAreOneProblemOfThatMachine() {
    for (int i = 0; i < 3; i++) {
      van.add(van, "broken", 1);
    }
    run(2);
    assertThat(brief()).containsExactly("task-failed [van] you");
    assertThat(only())
        .containsEntry("stuck", "task")
        .containsEntry("details", List.of("same-again"));
  }
}
