package io.echofield.swarmkit.core.node;

import static io.echofield.swarmkit.core.node.SwarmTasks.accepted;
import static io.echofield.swarmkit.core.node.SwarmTasks.view;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Shows;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TransferEndTest {
  private final VirtualSwarm swarm = OrdersOfOperators.swarm();
  private final VirtualNode base = swarm.node(0);
  private final VirtualNode van = swarm.node(1);

  @Test
  @Shows("Y-1")
  void aCancelThatCrossesTheEndHidesNoStoredFile() {
    TaskId stored = put("/a");
    TaskId failed = put("/b");
    swarm.run(5_000);
    base.cancel(stored);
    base.cancel(failed);
    swarm.run(5_000);

    Command both = new Command.EndTransfers(List.of(end(stored, true), end(failed, false)));
    van.command(both);
    van.command(both);
    swarm.run(5_000);

    assertThat(view(base, stored).status()).isEqualTo(TaskStatus.DONE);
    assertThat(view(base, stored).remarks()).hasSize(1);
    assertThat(view(base, failed).status()).isEqualTo(TaskStatus.CANCELLED);
  }

  private TaskId put(String path) {
    Spec spec = Spec.of(new TreeMap<>(Map.of("path", path)));
    return accepted(
        base, new Command.AddTask(TransferKind.PUT.action(), van.author(), spec, false));
  }

  private static Command.EndTransfers.End end(TaskId task, boolean done) {
    return new Command.EndTransfers.End(task.key(), 0, 1, done, "ended");
  }
}
