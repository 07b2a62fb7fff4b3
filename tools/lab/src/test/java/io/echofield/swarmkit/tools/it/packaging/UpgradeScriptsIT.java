package io.echofield.swarmkit.tools.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The scripts of an upgrade with real dpkg and tiny packages, in a copy of this machine. */
@Needs.Root
@Needs.Tools
class UpgradeScriptsIT extends InLab {
  private static final String COPY = "package/in-a-copy-of-this-machine.sh";
  private static final String CASES = "package/guard.sh";
  private static final long SECONDS_MAX = 120;

  /** Broken dependencies, read-only folders, holds, groups, and a dpkg that fails or is killed. */
  @Test
  @Gate
  void everyUpgradeEndsAndRespectsTheMachine() throws Exception {
    runCases();
  }

  @Test
  @Needs.Systemd
  void aFailedRollbackIsRepeatedOnlyWhileNoAgentWorks() throws Exception {
    runCases("--systemd");
  }

  private void runCases(String... options) throws Exception {
    Lab.copyScripts(folder, COPY, CASES, "package/steps.sh", "package/offers.sh");
    String sources = Path.of("../cli/src/main/dist/debian").toAbsolutePath().toString();
    String scripts = folder.resolve("debian").toString();
    assertThat(lab.runProgram(List.of("cp", "-r", sources, scripts)).exit()).isZero();
    List<String> command = new ArrayList<>(List.of("bash", folder.resolve(COPY).toString()));
    command.addAll(List.of(options));
    command.addAll(List.of(folder.toString(), folder.resolve(CASES).toString(), scripts));
    assertAllStepsDone(lab.runProgram(command, SECONDS_MAX));
  }
}
