package io.echofield.swarmkit.tools.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.LongOnly;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The packages as users get them and type on them, in copies of this machine that are gone
 * afterwards.
 */
@Needs.Root
@Needs.Tools
class MachinesIT extends InLab {
  private static final long SECONDS_MAX = 600;
  private static final long ROLLBACK_SECONDS_MAX = 2_400;

  @TempDir static Path shared;
  private static Path packages;

  @BeforeAll
  static void makePackages() throws Exception {
    packages = make("packages");
    Lab.copyScripts(
        shared,
        "package/in-a-copy-of-this-machine.sh",
        "package/steps.sh",
        "package/offers.sh",
        "package/debian.sh",
        "package/rollback.sh",
        "package/archive.sh",
        "fleet/steps.sh");
    for (String name : names(Path.of("src/test/resources/radio/meshtastic"))) {
      if (name.endsWith(".py")) {
        Lab.copyScripts(shared, "radio/meshtastic/" + name);
      }
    }
  }

  @Test
  void packagesHaveTheVersionOfTheirBuild() throws Exception {
    assertThat(names(packages))
        .allMatch(
            name ->
                name.matches(
                    "echofield(-broker|-lab)?[-_][^/]*\\.(tar\\.gz|deb)|echofield-image-.*\\.tar|Dockerfile|SHA256SUMS"))
        .hasSize(9)
        .filteredOn(name -> name.startsWith("echofield"))
        .allMatch(name -> name.matches(".*[-_][0-9.]+[+~]20\\d{12}\\.\\w+(\\.changed)?[-._].*"));
  }

  @Test
  @LongOnly
  void packagesAreTheSameEachTime() throws Exception {
    Lab.Result again = lab.runProgram(List.of("diff", "-r", packages + "", make("again") + ""));
    assertThat(again.exit()).as("two runs of tools/package: %s", again).isZero();
  }

  /**
   * Also: the service uses a radio on USB, and runs a script by an order that another node gave
   * while it was away.
   */
  @Test
  @Needs.Systemd
  @Needs.Python
  void debianPackagesInstallRunUpgradeAndLeaveTheDataBehind() throws Exception {
    allStepsWork("package/debian.sh", "--systemd");
  }

  /** Broken packages, power cuts, a full disk and held locks. */
  @Test
  @LongOnly
  @Needs.Systemd
  @Needs.Python
  @Needs.Mosquitto
  void noUpgradeLeavesTheMachineWithoutAnAgent() throws Exception {
    allStepsWork(ROLLBACK_SECONDS_MAX, "package/rollback.sh", "--systemd");
  }

  @Test
  void archivesRunWhereTheyAreUnpacked() throws Exception {
    allStepsWork("package/archive.sh");
  }

  @Test
  @Needs.Containers
  void theImageJoinsOnceAndKeepsItsIdentityInAVolume() throws Exception {
    new ContainerStory(lab, packages).run();
  }

  /** Three machines become a closed swarm, over a network and over a shared folder. */
  @Test
  @Needs.Mosquitto
  void machinesJoinWorkAndLeave() throws Exception {
    allStepsWork("fleet/steps.sh");
  }

  private void allStepsWork(String steps, String... options) throws Exception {
    allStepsWork(SECONDS_MAX, steps, options);
  }

  private void allStepsWork(long secondsMax, String steps, String... options) throws Exception {
    String copy = shared.resolve("package/in-a-copy-of-this-machine.sh").toString();
    String script = shared.resolve(steps).toString();
    List<String> command = new ArrayList<>(List.of("bash", copy));
    command.addAll(List.of(options));
    command.addAll(List.of(shared.toString(), script, packages.toString()));
    assertAllStepsDone(lab.runProgram(Lab.asRoot(command), secondsMax));
  }

  private static Path make(String name) throws Exception {
    Lab maker = new Lab(shared);
    Path folder = shared.resolve(name);
    String command = maker.home().resolve("../../package").normalize().toString();
    Lab.Result made = maker.runProgram(List.of(command, folder.toString()));
    assertThat(made.exit()).as(made.toString()).isZero();
    return folder;
  }

  private static List<String> names(Path folder) throws Exception {
    try (Stream<Path> files = Files.list(folder)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }
}
