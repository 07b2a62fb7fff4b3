package io.echofield.swarmkit.tools.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.Terminal;
import io.echofield.swarmkit.tools.cli.tree.CommandLineRun;
import io.echofield.swarmkit.tools.measure.BenchParameter;
import io.echofield.swarmkit.tools.measure.Benchmark;
import io.echofield.swarmkit.tools.measure.Plan;
import io.echofield.swarmkit.tools.measure.Values;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The options and exit codes of the commands that simulate, crash and measure. */
class LabCommandsTest {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @ParameterizedTest
  @ValueSource(strings = {"crash-test", "sim", "sim run", "sim list", "sim replay", "bench"})
  void everyCommandHasHelp(String command) {
    assertThat(run((command + " --help").split(" "))).isZero();
    assertThat(out()).startsWith("Usage: echofield " + command).contains("echofield help");
    assertThat(out().lines()).as("a small terminal").allMatch(line -> line.length() <= 80);
  }

  @ParameterizedTest
  @CsvSource({
    "bench, specify a benchmark or --all",
    "bench ledger-opne, unknown benchmark ledger-opne",
    "bench --all ledger-open, --all cannot be used with a benchmark name",
    "bench ledger-open --entries 0, ledger-open: --entries must be between 1 and",
    "bench ledger-open --single 3, ledger-open: --single is not an option",
    "bench ledger-open --rounds 0, --rounds must be between 1 and 1000",
    "crash-test kil, unknown experiment",
    "crash-test --kills 0, the count must be at least 1",
    "sim run, 'specify a scenario, a file or --random'",
    "sim run nowhere.sim, no such scenario or file: nowhere.sim",
    "sim run --random partition, --random cannot be used with a scenario",
    "sim run --random --seeds 9..1, --seeds must be N or A..B with A <= B, but was \"9..1\"",
    "sim run --random --seeds 1.., --seeds must be N or A..B",
    "sim run --random --seeds 3-4, --seeds must be N or A..B",
    "sim run --random --seeds -9223372036854775808..9223372036854775807, --seeds must be N or A..B",
    "sim run --random --nodes 1..4, --nodes must be between 2 and 32000",
    "sim run --random --nodes x, --nodes must be N or A..B",
    "sim run --random --ops many, 'many' is not a whole number in range",
    "sim run cells --nodes 20..30, requires a single node count",
    "sim run cells --shape star, 'chain, ring or tree'",
    "sim run cells --cell 1, --cell must be at least 2",
    "sim run cells --tasks 0, --tasks must be at least 1",
    "sim run cells --jobs 2, does not support --jobs",
    "sim run cells --seeds 2..3, requires a single seed",
    "sim run removals --members 20, --members must be at least",
    "sim run removals --removals 0, --removals must be at least 1",
    "sim run removals --nodes 3..4, does not support ranges",
    "sim run cells --members 5, only to sim run removals",
    "sim run partition --shape ring, only to sim run cells",
    "sim run partition --ops 5, --ops requires --random",
    "sim run partition --nodes 5, --nodes cannot be used with a scenario",
    "sim replay partition --nodes 5, --nodes cannot be used with a scenario",
    "sim replay 99999999999999999999, the seed must fit into 64 bits",
    "sim replay 7 --seed 5, --seed is only for scenarios",
    "sim replay 7 --nodes 1, --nodes must be between 2 and 32000",
    "sim run partition --report day.svg, an HTML page",
    "sim replay 7 --ops -1, --ops must be at least 1"
  })
  @Needs.Time
  @Gate
  void aWrongArgumentIsOneLineWithTheReason(String words, String expected) {
    assertThat(run(words.split(" "))).isEqualTo(Exit.USAGE);
    assertThat(err()).startsWith("echofield: ").contains(expected);
    assertThat(err().strip().lines()).hasSize(1);
    assertThat(out()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/proc/none/x.html", "/proc/x.html", "/proc"})
  void anUnwritableReportIsRefusedBeforeTheRun(String file) {
    assertThat(run("sim", "run", "partition", "--report", file)).isEqualTo(Exit.CANNOT_CREATE);
    assertThat(err()).containsOnlyOnce(file).contains("choose a writable folder");
    assertThat(err().strip().lines()).hasSize(1);
    assertThat(out()).isEmpty();
  }

  @Test
  void aScheduleIsPrintedAsAnEquivalentScenarioFile() {
    assertThat(run("sim", "replay", "7", "--nodes", "3", "--ops", "2", "--statements")).isZero();
    assertThat(out()).startsWith("seed 7\ncell c0");
    out.reset();
    assertThat(run("sim", "replay", "7", "--ops", "2", "--statements", "-o", "json")).isZero();
    assertThat(out()).contains("\"statements\":[\"seed 7\"");
  }

  @Test
  void nothingIsMeasuredThatCannotBeRecorded() {
    assertThat(run("bench", "ledger-open", "--record", "/no/such/folder/results.md"))
        .isEqualTo(Exit.CANNOT_CREATE);
    assertThat(err()).startsWith("echofield: cannot write /no/such/folder/results.md");
  }

  @Test
  void resultsAreRecordedAlthoughALaterBenchmarkFails(@TempDir Path folder) throws IOException {
    Path results = folder.resolve("results.md");
    List<Benchmark> benchmarks =
        List.of(new Toy("first", true), new Toy("second", true), new Toy("third", false));
    CommandLine line = new CommandLine(BenchCommand.of(globals(), benchmarks));
    line.parseArgs("--all", "--record=" + results, "--folder=" + folder);
    BenchCommand command = line.getCommand();

    assertThatThrownBy(command::call).hasMessageContaining("third: no broker");
    assertThat(Files.readAllLines(results))
        .filteredOn(text -> text.startsWith("## "))
        .containsExactly("## first", "## second");
  }

  private record Toy(String name, boolean works) implements Benchmark {
    @Override
    public String description() {
      return "Nothing.";
    }

    @Override
    public List<BenchParameter> parameters() {
      return List.of();
    }

    @Override
    public Plan prepare(Values values, Path folder) throws IOException {
      if (!works) {
        throw new IOException("no broker");
      }
      return new Plan(0, List.of(), List.of(), Map.of());
    }
  }

  @Test
  void benchmarksAreListedWithTheirOptions() throws IOException {
    assertThat(run("bench", "--list")).isZero();
    assertThat(out()).contains("durable-append", "ledger-open", "--writers");
    assertThat(run("bench", "--list", "-o", "json")).isZero();
    assertThat(JSON.std.mapFrom(out())).containsEntry("schema", "echofield.bench.list/1");
  }

  private int run(String... arguments) {
    out.reset();
    err.reset();
    return CommandLineRun.run(arguments, globals());
  }

  private Globals globals() {
    Terminal terminal =
        new Terminal(InputStream.nullInputStream(), print(out), print(err), false, false, false);
    return new Globals(
        terminal,
        true,
        globals -> {
          throw new AssertionError("no verb of the laboratory asks an agent");
        });
  }

  private static PrintStream print(ByteArrayOutputStream bytes) {
    return new PrintStream(bytes, true, StandardCharsets.UTF_8);
  }

  private String out() {
    return out.toString(StandardCharsets.UTF_8);
  }

  private String err() {
    return err.toString(StandardCharsets.UTF_8);
  }
}
