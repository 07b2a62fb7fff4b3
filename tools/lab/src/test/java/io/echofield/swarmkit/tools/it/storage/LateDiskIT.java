package io.echofield.swarmkit.tools.it.storage;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Agents whose disks are mounted late, with real mounts that only the test sees. */
@Needs.Root
@Needs.Tools
class LateDiskIT extends InLab {
  private static final long IDLE_SECONDS_MAX = 240;

  @Test
  void nothingIsWrittenBelowAMountPoint() throws Exception {
    Lab.copyScripts(folder, "package/steps.sh", "disks/steps.sh");
    Path machine = Files.createDirectory(folder.resolve("machine"));
    List<String> command =
        List.of(
            "unshare",
            "--mount",
            "--pid",
            "--fork",
            "--kill-child",
            "--mount-proc",
            "bash",
            folder.resolve("disks/steps.sh").toString(),
            lab.home().toString(),
            machine.toString());
    assertAllStepsDone(lab.runProgram(command, IDLE_SECONDS_MAX));
  }
}
