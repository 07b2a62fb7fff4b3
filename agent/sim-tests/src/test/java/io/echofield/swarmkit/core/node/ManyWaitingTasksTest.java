package io.echofield.swarmkit.core.node;

import static io.echofield.swarmkit.core.node.SwarmTasks.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.core.node.context.ExecutionGate;
import io.echofield.swarmkit.core.node.context.NodeParts;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.text.WaitCode;
import io.echofield.swarmkit.lab.swarm.NodePartsBuilder;
import io.echofield.swarmkit.lab.swarm.Tamper;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tasks that wait cost a node little however many they are, and start as soon as they may. */
class ManyWaitingTasksTest {
  private static final int TASKS = 2 * TaskRunner.TASKS_PER_EVENT_MAX;

  private final VirtualSwarm swarm = VirtualSwarm.closed(1);
  private final VirtualNode node = swarm.node(swarm.cell("lan"));
  private final Set<String> paused = new HashSet<>(Set.of("noop", "notify"));
  private int judged;

  @BeforeEach
  void addTasksThatWait() {
    swarm.tamper(
        new Tamper() {
          @Override
          public NodeParts parts(VirtualNode of, NodeParts sound) {
            return new NodePartsBuilder(sound)
                .gate((asked, self, roster, wallMillis) -> judge(asked))
                .build();
          }
        });
    swarm.startAll();
    for (int i = 0; i < TASKS; i++) {
      add("noop", Spec.PRIORITY_DEFAULT);
    }
    swarm.run(MINUTE);
  }

  @Test
  void onlyASampleIsExaminedWhileNothingChanges() {
    judged = 0;
    swarm.run(MINUTE);

    assertThat(judged).isBetween(1, TASKS / 2);
    assertThat(node.executedJobs).isEmpty();
  }

  @Test
  void allRunInTheirOrderOnceTheyMay() {
    TaskId last = add("noop", 0);
    TaskId first = add("notify", 9);
    swarm.run(MINUTE);

    paused.clear();
    swarm.run(2 * MINUTE);

    assertThat(node.executedJobs).hasSize(TASKS + 2);
    assertThat(node.executedJobs).extracting(Job.RunAction::task).startsWith(first).endsWith(last);
  }

  @Test
  void oneTaskOfAnotherActionDoesNotWaitForTheMany() {
    TaskId other = add("notify", 0);
    swarm.run(MINUTE);

    paused.remove("notify");
    swarm.run(MINUTE / 2);

    assertThat(node.executedJobs).extracting(Job.RunAction::task).containsExactly(other);
  }

  @Test
  void aRunningActionDoesNotStirTheWaitingTasks() {
    paused.remove("notify");
    node.remedyMillis = MINUTE / 2;
    judged = 0;

    add("notify", 0);
    swarm.run(MINUTE);

    assertThat(node.executedJobs).hasSize(1);
    assertThat(judged).isLessThan(TASKS / 2);
    assertThat(node.core().tasksWaitingFor(WaitCode.WAIT_MODE_OFF))
        .hasSize(TaskRunner.TASKS_PER_EVENT_MAX);
  }

  private ExecutionGate.Verdict judge(ExecutionGate.Request asked) {
    judged++;
    return paused.contains(asked.action().text())
        ? new ExecutionGate.Wait(WaitCode.WAIT_MODE_OFF.reason())
        : new ExecutionGate.Run(asked.parameters(), false);
  }

  private TaskId add(String action, int priority) {
    Spec spec = new Spec(1, priority, 0, 1, new TreeMap<>());
    return SwarmTasks.accepted(
        node, new Command.AddTask(new ActionName(action), node.author(), spec, false));
  }
}
