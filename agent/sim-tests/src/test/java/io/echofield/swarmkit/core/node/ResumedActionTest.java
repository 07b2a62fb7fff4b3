package io.echofield.swarmkit.core.node;

import static io.echofield.swarmkit.core.node.SwarmTasks.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Roster;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.node.context.ExecutionGate;
import io.echofield.swarmkit.core.node.context.NodeParts;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.lab.swarm.NodePartsBuilder;
import io.echofield.swarmkit.lab.swarm.Tamper;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Shows;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An action that another process runs for a node outlives a restart of that node. */
class ResumedActionTest {
  private final VirtualSwarm swarm = VirtualSwarm.closed(1);
  private final VirtualCell lan = swarm.cell("lan");
  private final VirtualNode one = swarm.node(lan);
  private final VirtualNode other = swarm.node(lan);

  /** A machine that knows the first action which its node started. */
  private record Gate(VirtualNode node, ExecutionGate sound) implements ExecutionGate {
    @Override
    public Verdict judge(Request asked, Author self, Roster roster, long wallMillis) {
      return sound.judge(asked, self, roster, wallMillis);
    }

    @Override
    public List<Job.RunAction> resumableJobs() {
      return node.executedJobs.stream().limit(1).map(Job.RunAction::asResumed).toList();
    }
  }

  @BeforeEach
  void start() {
    swarm.tamper(
        new Tamper() {
          @Override
          public NodeParts parts(VirtualNode of, NodeParts sound) {
            return new NodePartsBuilder(sound).gate(new Gate(of, sound.gate())).build();
          }
        });
    swarm.startAll();
    swarm.run(MINUTE);
    swarm.nodes().forEach(node -> node.remedyMillis = 10 * MINUTE);
  }

  @Test
  @Shows("C-1")
  void theNextSessionAwaitsTheResultBeforeItStartsAnotherAction() {
    TaskId first = one.add(one, "noop").orElseThrow();
    swarm.run(MINUTE);
    TaskId second = one.add(one, "noop").orElseThrow();
    one.restart();
    swarm.run(MINUTE);
    assertThat(status(first)).isEqualTo(TaskStatus.RUNNING);
    assertThat(status(second)).isEqualTo(TaskStatus.OPEN);

    swarm.run(30 * MINUTE);
    one.restart();
    swarm.run(MINUTE);
    assertThat(List.of(status(first), status(second))).containsOnly(TaskStatus.DONE);
    assertThat(one.executedJobs)
        .extracting(Job.RunAction::resumed)
        .containsExactly(false, true, false);
  }

  @Test
  @Shows("C-10")
  void theNextSessionRenewsTheLeaseOfAnAnyNodeTask() {
    TaskId task = SwarmTasks.addAny(one, "noop");
    swarm.run(MINUTE);
    VirtualNode holder = one.executedJobs.isEmpty() ? other : one;
    holder.restart();
    swarm.run(15 * MINUTE);
    assertThat(status(task)).isEqualTo(TaskStatus.DONE);
    assertThat(holder.executedJobs).extracting(Job.RunAction::resumed).containsExactly(false, true);
    assertThat((holder.equals(one) ? other : one).executedJobs).isEmpty();
  }

  private TaskStatus status(TaskId task) {
    return other.task(task).orElseThrow().status();
  }
}
