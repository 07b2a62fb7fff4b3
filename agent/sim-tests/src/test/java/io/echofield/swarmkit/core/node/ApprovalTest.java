package io.echofield.swarmkit.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Who may approve a task on a node that requires approval. */
class ApprovalTest {
  private static final long MINUTE = 60_000;

  private final VirtualSwarm swarm = VirtualSwarm.closed(5);
  private final VirtualCell lan = swarm.cell("lan");

  @Test
  void theOwnerOfANodeApprovesATaskOfAnotherNode() {
    VirtualNode operator = swarm.node(lan);
    VirtualNode asker = swarm.node(lan);
    VirtualNode other = swarm.node(lan);
    VirtualNode asked = swarm.node(lan);
    asked.requiresApproval = true;
    swarm.startAll();
    swarm.run(MINUTE);
    Spec spec = Spec.of(new TreeMap<>());
    TaskId task =
        SwarmTasks.accepted(
            asker, new Command.AddTask(new ActionName("noop"), asked.author(), spec, false));
    swarm.run(MINUTE);
    Command approve = new Command.ApproveTask(task.key());
    assertThat(asked.executedJobs).isEmpty();
    assertThat(SwarmTasks.refused(other, approve).reason()).contains("only its creator");
    swarm.run(MINUTE);
    assertThat(asked.executedJobs).isEmpty();
    SwarmTasks.accepted(asked, approve);
    swarm.run(MINUTE);
    assertThat(asked.executedJobs).hasSize(1);
    assertThat(SwarmTasks.is(operator, task, TaskStatus.DONE)).isTrue();
  }
}
