package io.echofield.swarmkit.core.node.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.lab.swarm.SizedSwarms;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A van that comes back to a site whose reports it carries. */
@Needs.Time
@Gate
class ReturningCarrierTest {
  @Test
  @Shows("N-12")
  void itDoesNotCallAStationBehindAnotherOneLost() {
    VirtualSwarm swarm = SizedSwarms.closed(33, 6);
    VirtualCell road = swarm.cell("road");
    VirtualCell hill = swarm.cell("hill");
    VirtualNode van = swarm.node("van", road);
    VirtualNode observer = swarm.node("observer", road);
    VirtualNode near = swarm.node("near", road, hill);
    VirtualNode far = swarm.node("far", hill);
    swarm.startAll();
    swarm.run(60_000);
    van.relayReportsOf(List.of(near.author(), far.author()));
    van.cut(road);
    swarm.run(60_000);
    van.heal(road);
    swarm.run(120_000);

    for (int second = 0; second < 300; second++) {
      swarm.run(1_000);
      assertThat(observer.core().board().viewIfReachable(far.author(), observer.wallMillis()))
          .as("after %d s", second)
          .isPresent();
    }
  }
}
