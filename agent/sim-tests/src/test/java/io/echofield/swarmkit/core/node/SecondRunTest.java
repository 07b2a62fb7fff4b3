package io.echofield.swarmkit.core.node;

import static io.echofield.swarmkit.core.node.SwarmTasks.MINUTE;
import static io.echofield.swarmkit.core.node.SwarmTasks.addAny;
import static io.echofield.swarmkit.core.node.SwarmTasks.runs;
import static io.echofield.swarmkit.core.node.SwarmTasks.view;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.node.event.Outcome;
import io.echofield.swarmkit.lab.swarm.SwarmWatcher;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Shows;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A script that runs on after another machine took its task can be seen and stopped. */
class SecondRunTest implements SwarmWatcher {
  private final VirtualSwarm swarm = OrdersOfOperators.swarm();
  private final List<VirtualNode> stopped = new ArrayList<>();
  private final VirtualNode base = swarm.node(0);
  private final VirtualNode slow = swarm.node(1);
  private TaskId task;

  @Override
  public void onCommit(VirtualNode node, Event event, Outcome outcome) {
    if (outcome.jobs().stream().anyMatch(Job.Stop.class::isInstance)) {
      stopped.add(node);
    }
  }

  @BeforeEach
  void anotherMachineDoesTheTaskDuringACut() {
    swarm.watch(this);
    swarm.node(2).crash();
    base.add(base, "noop");
    swarm.run(1_000);
    base.remedyMillis = 1_000;
    slow.remedyMillis = 30 * MINUTE;
    task = addAny(base, "noop");
    assertThat(swarm.runUntil(() -> runs(slow, task) == 1, MINUTE)).isNotNegative();
    slow.cut(swarm.cell(0));
    assertThat(swarm.runUntil(() -> view(base, task).isSettled(), 20 * MINUTE)).isNotNegative();
    slow.heal(swarm.cell(0));
    swarm.run(MINUTE);
  }

  @Test
  @Shows("C-8")
  void itIsNamedWhenItHoldsUpAnOrder() {
    base.add(slow, "wait");
    swarm.run(BlockingJobs.WAIT_MILLIS + MINUTE);
    assertThat(jobs().stalled(Long.MAX_VALUE))
        .extracting(StalledTask::task)
        .containsExactly(second().id().key());
    assertThat(stopped).isEmpty();
  }

  @Test
  @Shows("C-8")
  void aCancelStopsIt() {
    base.cancel(second().id());
    swarm.run(5_000);
    assertThat(stopped).containsExactly(slow);
    assertThat(view(base, task).status()).isEqualTo(TaskStatus.DONE);
  }

  @Test
  void itsTaskEndsWithItAndStartsNothing() {
    TaskId second = second().id();
    swarm.run(30 * MINUTE);
    assertThat(view(base, second).status()).isEqualTo(TaskStatus.DONE);
    assertThat(slow.executedJobs).hasSize(1);
    assertThat(view(base, task).doubleRun()).isTrue();
  }

  private TaskView second() {
    return jobs().blockingJobOn(slow.author()).orElseThrow();
  }

  private BlockingJobs jobs() {
    base.core().ledger().index().advanceAll();
    return new BlockingJobs(base.core(), base.wallMillis());
  }
}
