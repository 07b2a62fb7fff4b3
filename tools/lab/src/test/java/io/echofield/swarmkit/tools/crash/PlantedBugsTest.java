package io.echofield.swarmkit.tools.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.store.mapdb.disk.Disk;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shortened;
import io.echofield.swarmkit.testing.Sizes;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The crash tests detect planted bugs, so a run without findings means something. */
class PlantedBugsTest {
  /** Each planted bug must show within this many power losses. */
  private static final int LOSSES_MAX = 60;

  @TempDir private Path folder;

  @ParameterizedTest(name = "{0}")
  @EnumSource(FlawedDisk.Flaw.class)
  @Needs.Time
  void aPlantedBugIsCaughtByAPowerLoss(FlawedDisk.Flaw flaw) throws Exception {
    TrialResults findings = power(disk -> new FlawedDisk(disk, flaw), LOSSES_MAX);
    assertThat(findings.failures()).isNotEmpty();
    assertThat(findings.failures().get(0).replay())
        .matches("echofield crash-test power --count 10 --seed [0-9]+");
  }

  @Test
  @Shortened
  @Needs.Time
  @Gate
  void aCorrectStoreKeepsItsInvariants() throws Exception {
    int losses = Sizes.shortened(4, 20);
    TrialResults findings = power(UnaryOperator.identity(), losses);
    assertThat(findings.failures()).isEmpty();
    assertThat(findings.counts()).containsEntry("folders opened", 3L * losses);
  }

  @Test
  @Needs.Time
  @Gate
  void theSameSeedGivesTheSameResult() throws Exception {
    UnaryOperator<Disk> flaw =
        disk -> new FlawedDisk(disk, FlawedDisk.Flaw.ACKNOWLEDGES_BEFORE_FORCE);
    TrialResults once = power(flaw, 10);
    TrialResults again = power(flaw, 10);
    assertThat(again.failures()).isEqualTo(once.failures());
    assertThat(again.counts()).isEqualTo(once.counts());
  }

  @Test
  @Needs.Time
  void theFolderOfAFailureIsKept() throws Exception {
    Path kept = folder.resolve("kept");
    Trials trials = trials(10, Optional.of(kept));
    new PowerExperiment(disk -> new FlawedDisk(disk, FlawedDisk.Flaw.FORGETS_THE_FOLDER))
        .run(trials);
    assertThat(trials.findings().failures())
        .allSatisfy(failure -> assertThat(failure.keptFolder().orElseThrow()).isDirectory());
  }

  private TrialResults power(UnaryOperator<Disk> flaw, int losses) throws InterruptedException {
    Trials trials = trials(losses, Optional.empty());
    new PowerExperiment(flaw).run(trials);
    return trials.findings();
  }

  private Trials trials(int count, Optional<Path> keep) {
    PrintStream nowhere =
        new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    Path scratch = folder.resolve("scratch");
    return new Trials("power", count, 1, scratch, keep, new TrialProgress(nowhere, false, true));
  }
}
