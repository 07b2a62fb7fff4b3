package io.echofield.swarmkit.tools.it.laboratory;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Sizes;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Runs {@code crash-test}. The full sizes are the defaults of that command. */
@Needs.Time
@Campaign
class CrashTestIT extends InLab {
  private static final int KILLS = Sizes.of("crash.kills", 10, 40);
  private static final int SYSCALLS = Sizes.of("crash.syscalls", 14, 14);
  private static final int POWER_LOSSES = Sizes.of("crash.power", 30, 60);
  private static final int FLIPS = Sizes.of("crash.flips", 24, 100);
  private static final int DAMAGES = Sizes.of("crash.damages", 24, 50);

  @Test
  void killedProcessesLoseNothing() throws Exception {
    AnswerFields kill = run("kill", KILLS);

    assertThat(kill.number("count")).isEqualTo(KILLS);
    assertThat(kill.doc("found").number("killed after opening began")).isPositive();
    assertThat(kill.doc("found").number("killed after writing began")).isPositive();
    assertThat(kill.doc("found").number("batches acknowledged")).isPositive();
    assertThat(kill.number("open_ms_max")).isPositive();
  }

  @Test
  @Needs.Tools
  void processesKilledInSystemCallsLoseNothing() throws Exception {
    AnswerFields syscall = run("syscall", SYSCALLS);

    assertThat(syscall.number("opens")).isEqualTo(SYSCALLS);
    for (String call : List.of("fdatasync", "fsync", "rename", "unlink", "write", "ftruncate")) {
      assertThat(syscall.doc("found").number("killed in " + call)).as(call).isPositive();
    }
  }

  @Test
  void powerLossLosesNothing() throws Exception {
    AnswerFields power = run("power", POWER_LOSSES);

    assertThat(power.number("count")).isEqualTo(POWER_LOSSES);
    assertThat(power.doc("found").number("folders opened")).isEqualTo(3L * POWER_LOSSES);
    assertThat(power.doc("found").number("before rename")).isPositive();
  }

  @Test
  @Needs.Root
  @Needs.Tools
  void fullDisksLoseNothing() throws Exception {
    AnswerFields full = passed("full", command("full", 1)).doc("found");

    for (String scene :
        List.of(
            "full, then space again",
            "opened on a full disk",
            "read-only in the middle",
            "out of descriptors, then not",
            "batches acknowledged under interrupts")) {
      assertThat(full.number(scene)).as(scene).isPositive();
    }
  }

  @Test
  void everyOperationOfTheDiskMayFail() throws Exception {
    AnswerFields io = run("io", 1).doc("found");

    assertThat(io.number("operations")).isGreaterThan(100);
    assertThat(io.number("eio once")).isEqualTo(io.number("operations"));
    assertThat(io.number("eio for good")).isEqualTo(io.number("operations"));
    assertThat(io.number("no space")).isPositive();
    assertThat(io.number("short write")).isPositive();
  }

  @Test
  void bitRotIsRepairedOrReported() throws Exception {
    AnswerFields flip = run("flip", FLIPS).doc("found");
    assertThat(flip.number("mended") + flip.number("no effect")).isEqualTo(FLIPS);
    assertThat(flip.number("mended")).isGreaterThan(FLIPS / 2);

    AnswerFields rot = run("rot", DAMAGES).doc("found");
    assertThat(rot.number("put aside, the rest salvaged and the loss told")).isPositive();
    assertThat(rot.number("made again from other files")).isPositive();
  }

  private AnswerFields run(String experiment, int count) throws Exception {
    return passed(experiment, command(experiment, count));
  }

  private List<String> command(String experiment, int count) {
    String program = lab.home().resolve("bin/echofield").toString();
    String seed = "--seed=" + Sizes.firstSeed();
    return List.of(program, "crash-test", experiment, seed, "--count=" + count, "-o", "json");
  }

  /** Runs an experiment and returns its report. It must pass and leave nothing behind. */
  private AnswerFields passed(String experiment, List<String> command) throws Exception {
    System.out.println(String.join(" ", command)); // the seed, for a failure

    Lab.Result result = lab.runProgram(command);

    assertThat(result.exit()).as(result.err() + result.out()).isZero();
    AnswerFields report = result.json();
    assertThat(report.text("schema")).isEqualTo("echofield.crash-test/1");
    assertThat(report.flag("passed")).isTrue();
    assertThat(report.docs("experiments"))
        .extracting(one -> one.text("name") + " " + one.text("state"))
        .containsExactly(experiment + " ok");
    assertThat(result.err()).contains(experiment + ": 0 of ");
    try (Stream<Path> files = Files.list(folder.resolve("tmp"))) {
      assertThat(files.map(Path::toString)).noneMatch(file -> file.contains("echofield-crash"));
    }
    return report.docs("experiments").get(0);
  }
}
