package io.echofield.swarmkit.tools.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.LongOnly;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The packages as users get them and type on them, in copies of this machine that are gone
 * afterwards. {@link DebianPackagesIT} installs them under systemd.
 */
@Needs.Root
@Needs.Tools
class MachinesIT extends WithPackages {
  @Test
  void packagesHaveTheVersionOfTheirBuild() throws Exception {
    assertThat(names(packages))
        .allMatch(name ->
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
}
