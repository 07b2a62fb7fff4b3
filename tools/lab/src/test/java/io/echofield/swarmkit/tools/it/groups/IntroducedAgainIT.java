package io.echofield.swarmkit.tools.it.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import java.nio.file.Path;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A new swarm key, encryption and {@code sync now} make a node introduce itself again. If its peers
 * seemed away then, a new roll would begin with the base.
 */
@Needs.Time
class IntroducedAgainIT {
  @TempDir Path folder;

  @Test
  void peersStayReachable() throws Exception {
    try (OrderedFleet fleet = new OrderedFleet(folder, 1, "")) {
      fleet.join("van-1", "");
      fleet.awaitAll();
      NodeDriver base = fleet.agent(OrderedFleet.BASE).node().driver();

      // From the node's own thread, so that the van cannot answer between the two steps.
      IntSupplier present = base.query(any -> introduceAndCount(base)).join();

      assertThat(present.getAsInt()).isOne();
    }
  }

  private static IntSupplier introduceAndCount(NodeDriver driver) {
    driver.reintroduce();
    return driver.query(node -> node.board().presentPeers(node.now().wallMillis()).size())::join;
  }
}
