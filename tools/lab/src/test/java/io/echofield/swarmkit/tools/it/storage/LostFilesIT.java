package io.echofield.swarmkit.tools.it.storage;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.machine.FolderRemoval;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files disappear from the data folder of a node that runs. */
@Needs.Time
class LostFilesIT {
  private static final String VAN = "van-1";

  @Test
  void theBaseSeesEachLossAndItsRemedyWorks(@TempDir Path folder) throws Exception {
    try (OrderedFleet fleet = new OrderedFleet(folder, 1, "")) {
      fleet.join(VAN, "");
      fleet.awaitAll();
      Path quarantined = Files.createDirectories(fleet.file(VAN, "data/broker/data.corrupt"));
      awaitProblem(fleet, "broker-damaged", true);
      Files.delete(quarantined);
      awaitProblem(fleet, "broker-damaged", false);

      FolderRemoval.remove(fleet.file(VAN, "data/store/journal"));
      awaitProblem(fleet, "ledger-files-lost", true);
      Path key = fleet.file(VAN, "data/keys/node.key");
      Path backup = Files.move(key, folder.resolve("backup"));
      awaitProblem(fleet, "key-files-lost", true);
      fleet.stop(VAN);
      Files.move(backup, key);

      for (Path lost : List.of(key, key.resolveSibling("swarm.key"), key.getParent())) {
        Files.move(lost, backup);
        assertThatThrownBy(() -> fleet.start(VAN))
            .hasMessageContaining("has lost its key " + lost)
            .isInstanceOfSatisfying(
                AgentException.class, e -> assertThat(e.next()).contains("backup", "join"));
        assertThat(lost).doesNotExist();
        Files.move(backup, lost);
      }
      fleet.awaitAll();
      awaitProblem(fleet, "files-lost", false);
    }
  }

  private static void awaitProblem(OrderedFleet fleet, String code, boolean shown) {
    await(code + " is shown: " + shown, OrderedFleet.TIMEOUT)
        .until(() ->
            fleet.ask("status", Map.of()).docs("problems").stream()
                    .anyMatch(problem -> problem.text("code").endsWith(code))
                == shown);
  }
}
