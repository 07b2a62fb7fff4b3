package io.echofield.swarmkit.tools.it.releases;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Checkout;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/** Runs the whole previous release, with its broker and libraries, beside today's program. */
abstract class WithEarlierRelease extends InLab {
  static final String VERSION = "0.4.0";

  Path then;
  Path now;

  @BeforeEach
  void build() throws Exception {
    Path script = Checkout.ROOT.resolve("tools/lib/check/release.sh");
    Lab.Result built = lab.runProgram(List.of(script.toString(), "previous"), 600);
    assertThat(built.exit()).as("%s", built).isZero();
    then = Path.of(built.out().strip());
    now = lab.home();
  }

  static void awaitEqual(Lab.Node base, Lab.Node van) {
    await("equal ledgers", Lab.START_MAX).until(() -> base.ledger().equals(van.ledger()));
  }

  /** A van that has carried before begins immediately. A new one first waits 10 s for its base. */
  final void skipFirstWaitOfVan() throws IOException {
    Files.createDirectories(lab.data("van").resolve("carry/van"));
  }

  final Lab.Node startMachine(Path home, String name, String config) throws IOException {
    return launchMachine(home, name, config).get();
  }

  /** Starts an agent, and returns the wait for its first answer. */
  final Supplier<Lab.Node> launchMachine(Path home, String name, String config) throws IOException {
    return launch(
        home, name, " --config " + Files.writeString(folder.resolve(name + ".yaml"), config));
  }

  final Lab.Node start(Path home, String name, String flags) throws IOException {
    return launch(home, name, flags).get();
  }

  private Supplier<Lab.Node> launch(Path home, String name, String flags) throws IOException {
    Path log = Files.createTempFile(folder, name, ".log");
    String line =
        "agent run --sync-interval 1s -n " + name + " --data-dir " + lab.data(name) + flags;
    Process process = lab.start(command(home, line), log, log);
    return () -> lab.answering(name, lab.data(name), process, log);
  }

  final Lab.Result type(Path home, String line) throws Exception {
    Lab.Result result =
        home.equals(now) ? lab.run(line.split(" ")) : lab.runProgram(command(home, line));
    assertThat(result.exit()).as("%s: %s", line, result).isZero();
    return result;
  }

  private static List<String> command(Path home, String line) {
    Stream<String> program =
        Stream.of("env", "ECHOFIELD_CLASS_ARCHIVE=use", home + "/bin/echofield");
    return Stream.concat(program, Stream.of(line.split(" "))).toList();
  }
}
