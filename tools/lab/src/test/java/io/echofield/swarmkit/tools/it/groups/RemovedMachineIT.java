package io.echofield.swarmkit.tools.it.groups;

import static io.echofield.swarmkit.testing.Waits.await;
import static io.echofield.swarmkit.tools.it.harness.OrderedFleet.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nobody learns what an order did to a machine that is removed while it runs there. */
@Needs.Time
class RemovedMachineIT {
  @TempDir Path folder;

  @Test
  void theRollStopsAndARetryRunsNothingTwice() throws Exception {
    try (OrderedFleet fleet = new OrderedFleet(folder, 3, "")) {
      for (String van : List.of("van-1", "van-2", "van-3")) {
        fleet.join(van, "");
      }
      fleet.awaitAll();
      Path hold = Files.createFile(fleet.file("van-2", "hold"));
      String id = fleet.add("task add update-maps --all --batch 1");
      fleet.awaitStates(id, "done", "running", "waiting");
      await(TIMEOUT).until(fleet::runs, List.of(1, 1, 0)::equals);

      fleet.ask("swarm.remove", Map.of("node", "van-2"));

      assertThat(fleet.type("task show " + id + " --wait").exit()).isEqualTo(Exit.FAILED);
      assertThat(fleet.group(id).doc("task").text("reason")).isEqualTo("van-2 was removed");
      Files.delete(hold);
      assertThat(fleet.runs()).containsExactly(1, 1, 0);

      assertThat(fleet.type("task retry " + id).out()).startsWith("continued");
      fleet.awaitStates(id, "done", "removed", "done");
      assertThat(fleet.runs()).containsExactly(1, 1, 1);
    }
  }
}
