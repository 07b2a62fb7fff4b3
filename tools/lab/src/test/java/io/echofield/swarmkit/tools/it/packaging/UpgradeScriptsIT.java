package io.echofield.swarmkit.tools.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Checkout;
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
  private static final String REFUSALS = "package/refusals.sh";
  private static final long SECONDS_MAX = 120;

  /** The commit of 0.4.0, the only release whose command accepts more than today's. */
  private static final String OLDEST_RELEASE = "27a97768";

  /** Broken dependencies, read-only folders, holds, groups, and a dpkg that fails or is killed. */
  @Test
  @Gate
  void everyUpgradeEndsAndRespectsTheMachine() throws Exception {
    run(CASES, List.of());
  }

  @Test
  @Needs.Systemd
  void aFailedRollbackIsRepeatedOnlyWhileNoAgentWorks() throws Exception {
    run(CASES, List.of("--systemd"));
  }

  @Test
  @Needs.Systemd
  void aPackageRefusesAReleaseThatIsTooOldAndAConfigurationWithErrors() throws Exception {
    String script = Checkout.ROOT.resolve("tools/lib/check/release.sh").toString();
    Lab.Result built = lab.runProgram(List.of(script, OLDEST_RELEASE), 600);
    assertThat(built.exit()).as("%s", built).isZero();
    String release = folder.resolve("release").toString();
    assertThat(lab.runProgram(List.of("cp", "-r", built.out().strip(), release)).exit()).isZero();

    run(REFUSALS, List.of("--systemd"), release);
  }

  private void run(String cases, List<String> options, String... arguments) throws Exception {
    Lab.copyScripts(folder, COPY, cases, "package/steps.sh", "package/offers.sh");
    String sources = Path.of("../cli/src/main/dist/debian").toAbsolutePath().toString();
    String scripts = folder.resolve("debian").toString();
    assertThat(lab.runProgram(List.of("cp", "-r", sources, scripts)).exit()).isZero();
    List<String> command = new ArrayList<>(List.of("bash", folder.resolve(COPY).toString()));
    command.addAll(options);
    command.addAll(List.of(folder.toString(), folder.resolve(cases).toString(), scripts));
    command.addAll(List.of(arguments));
    assertAllStepsDone(lab.runProgram(command, SECONDS_MAX));
  }
}
