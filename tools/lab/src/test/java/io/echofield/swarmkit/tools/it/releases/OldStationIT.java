package io.echofield.swarmkit.tools.it.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.machine.FolderListing;
import io.echofield.swarmkit.testing.Checkout;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * A station without a link still has the package of 0.3.0 when its base and van run today's
 * program. It must get 0.4.0 first, and only the van can bring that.
 */
@Needs.Releases
@Needs.Root
@Needs.Tools
@Needs.Systemd
class OldStationIT extends InLab {
  private static final String COPY = "package/in-a-copy-of-this-machine.sh";
  private static final String STEPS = "package/old-station.sh";
  private static final long SECONDS_MAX = 600;

  @Test
  void aVanBringsTheUpgradeAndTakesTheResultAndTheDataHome() throws Exception {
    Lab.copyScripts(folder, COPY, STEPS, "package/steps.sh", "package/offers.sh");
    List<String> command =
        List.of(
            "bash",
            folder.resolve(COPY).toString(),
            "--systemd",
            folder.toString(),
            folder.resolve(STEPS).toString(),
            packageOf("76773658").toString(),
            packageOf("27a97768").toString(),
            lab.launcherForOthers().getParent().getParent().toString());

    assertAllStepsDone(lab.runProgram(command, SECONDS_MAX));
  }

  /** Returns a copy of the release's main package, which the copy of this machine can see. */
  private Path packageOf(String commit) throws Exception {
    Path script = Checkout.ROOT.resolve("tools/lib/check/release.sh");
    Lab.Result built = lab.runProgram(List.of(script.toString(), commit, "packages"), SECONDS_MAX);
    assertThat(built.exit()).as("%s", built).isZero();
    Path file = FolderListing.of(Path.of(built.out().strip()), "echofield_*.deb").getFirst();
    return Files.copy(file, folder.resolve(file.getFileName()));
  }
}
