package io.echofield.swarmkit.tools.it.transfers;

import static io.echofield.swarmkit.tools.it.harness.OrderedFleet.BASE;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The machine that sends a file ends its task, but only the reader knows whether it arrived. */
@Needs.Time
class FailedFetchIT {
  @TempDir Path folder;

  @Test
  void aFetchThatItsReaderCannotStoreFailsAndARetryBringsTheFile() throws Exception {
    Path logs = Files.createDirectory(folder.resolve("logs"));
    Path log = Files.writeString(logs.resolve("pump.log"), "pressure low\n");
    try (OrderedFleet fleet = new OrderedFleet(folder, 1, "")) {
      fleet.join("van", "accept: {files: ['" + logs + "']}\n");
      Map<String, Object> fetch =
          Map.of("action", "file-get", "on", "van", "params", Map.of("path", log.toString()));
      String id = fleet.ask("task.add", fetch).text("id");
      // A folder has the name of the file into which the base would write.
      Path obstacle =
          Files.createDirectories(
              fleet.file(BASE, "data/transfers/" + id + ".part"),
              PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      fleet.start("van");

      Lab.Result failed = fleet.type("task show " + id + " --wait");
      assertThat(failed.exit()).as("%s", failed).isEqualTo(Exit.FAILED);
      assertThat(failed.err()).contains("the receiver gave up");

      Files.deleteIfExists(obstacle);
      assertThat(fleet.type("task retry " + id).exit()).isZero();
      assertThat(fleet.type("task show " + id + " --wait").exit()).isZero();
      Path copy = folder.resolve("copy");
      assertThat(fleet.type("task output " + id + " --to " + copy).exit()).isZero();
      assertThat(copy).hasSameBinaryContentAs(log);
    }
  }
}
