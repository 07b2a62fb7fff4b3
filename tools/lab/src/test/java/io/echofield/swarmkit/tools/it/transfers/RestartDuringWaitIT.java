package io.echofield.swarmkit.tools.it.transfers;

import static io.echofield.swarmkit.testing.Waits.await;
import static io.echofield.swarmkit.tools.it.harness.OrderedFleet.BASE;
import static io.echofield.swarmkit.tools.it.harness.OrderedFleet.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A command may wait days for a machine, and its own agent may restart meanwhile. */
@Needs.Time
class RestartDuringWaitIT {
  @TempDir Path folder;

  @Test
  void fileGetSavesItsFileAfterARestartOfItsAgent() throws Exception {
    Path logs = Files.createDirectory(folder.resolve("logs"));
    Path log = Files.writeString(logs.resolve("pump.log"), "pressure low\n");
    Path copy = folder.resolve("copy");
    Path err = folder.resolve("err");
    try (OrderedFleet fleet = new OrderedFleet(folder, 1, "");
        Lab lab = new Lab(Files.createDirectory(folder.resolve("lab")))) {
      fleet.join("van", "accept: {files: ['" + logs + "']}\n");
      String typed =
          "file get van %s --to %s --wait -c %s"
              .formatted(log, copy, fleet.file(BASE, "config.yaml"));
      Process get = lab.startCommand(folder.resolve("out"), err, typed.split(" "));
      await(TIMEOUT).until(() -> Files.readString(err), said -> said.contains("task output"));

      fleet.stop(BASE);
      fleet.start(BASE);
      fleet.start("van");

      await(TIMEOUT).until(() -> !get.isAlive());
      assertThat(get.exitValue()).as(Files.readString(err)).isEqualTo(Exit.OK);
      assertThat(copy).hasSameBinaryContentAs(log);
    }
  }
}
