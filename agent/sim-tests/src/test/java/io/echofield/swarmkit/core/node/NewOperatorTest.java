package io.echofield.swarmkit.core.node;

import static io.echofield.swarmkit.core.node.SwarmTasks.MINUTE;
import static io.echofield.swarmkit.core.node.SwarmTasks.runs;
import static io.echofield.swarmkit.core.node.SwarmTasks.view;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Capability;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.text.WaitCode;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Shows;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An order that overtakes the roster which makes its creator an operator is not refused. */
class NewOperatorTest {
  private final VirtualSwarm swarm = OrdersOfOperators.swarm();
  private final VirtualNode laptop = swarm.node(1);
  private final VirtualNode van = swarm.node(2);

  @Test
  @Shows("K-3")
  void aNewOrderWaitsForTheRoster() {
    TaskId order = laptop.add(van, "noop").orElseThrow();
    swarm.run(1_000);
    assertThat(van.core().waitReason(order.key()).orElseThrow().is(WaitCode.WAIT_ROSTER)).isTrue();
    swarm.node(0).importEntries(promotion());
    swarm.run(MINUTE);
    assertThat(runs(van, order)).isEqualTo(1);
  }

  @Test
  @Shows("K-3")
  void anOldOrderWaitsForTheRosterThatFollowsItInAnotherFile() {
    van.cut(swarm.cell(0));
    List<Entry> promotion = promotion();
    laptop.importEntries(promotion);
    TaskId order = laptop.add(van, "noop").orElseThrow();
    swarm.run(MINUTE);
    van.importEntries(List.of(view(laptop, order).create()));
    swarm.run(2_000);
    van.importEntries(promotion);
    swarm.run(MINUTE);
    assertThat(runs(van, order)).isEqualTo(1);
  }

  @Test
  void theOrderOfAPlainMemberFailsWithinSeconds() {
    TaskId order = laptop.add(van, "noop").orElseThrow();
    swarm.run(6_000);
    assertThat(view(laptop, order).status()).isEqualTo(TaskStatus.FAILED);
    assertThat(view(laptop, order).reason()).isEqualTo("no operator");
  }

  private List<Entry> promotion() {
    List<Capability> rights = List.of(Capability.R0, Capability.OPERATOR);
    Body.RosterItem.Item item =
        new Body.RosterItem.Member(laptop.id(), laptop.keys().publicKey(), rights, List.of(), 0);
    return List.of(swarm.parts().rosterItem(2, 1, item));
  }
}
