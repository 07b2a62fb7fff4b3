package io.echofield.swarmkit.tools.it.releases;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.ReleasedClasses;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Going back to the first release, as docs/earlier-releases.md says. */
@Needs.Releases
class EarlierReleaseIT extends InLab {
  @Test
  void anEarlierReleaseReadsTheLedgerFromASnapshot() throws Exception {
    Path config = folder.resolve("config.yaml");
    Files.writeString(
        config,
        """
        node_id: field
        health: {interval: 1s}
        remediation:
          rules:
            - {when: disk_free_pct > 0 for 2 cycles, do: {notify: there is space}}
        """);
    Lab.Node node = lab.agent("field", "-c", config.toString());
    node.addNotify("check the pump");
    await("the rule has recorded its text", Lab.START_MAX).until(() -> node.taskIds().size() == 3);
    List<String> tasks = List.copyOf(node.taskIds());
    Path snapshot = folder.resolve("ledger.snapshot");
    Lab.Result copied = lab.run("ledger", "snapshot", snapshot.toString(), "-n", "field");
    assertThat(copied.exit()).as("%s", copied).isZero();
    node.stop();

    Path data = lab.data("field");
    ReleasedClasses released = ReleasedClasses.unpack(lab);
    Lab.Result asItIs =
        lab.runProgram(released.command(ReleasedLedger.class, List.of(data.toString(), "en")));
    assertThat(asItIs.err()).contains("change unknown");

    Files.move(data.resolve("store"), data.resolve("store.newer"));
    Lab.Result repaired =
        lab.runProgram(
            released.command(ReleasedRepair.class, List.of(data.toString(), snapshot.toString())));
    assertThat(repaired.exit()).as("%s", repaired).isZero();
    assertThat(repaired.out().lines()).containsAll(tasks);
  }
}
