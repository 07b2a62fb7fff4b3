package io.echofield.swarmkit.tools.lab;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.machine.StopHook;
import io.echofield.swarmkit.tools.cli.DryRun;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Format;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.Logging;
import io.echofield.swarmkit.tools.cli.Terminal;
import io.echofield.swarmkit.tools.crash.CrashReport;
import io.echofield.swarmkit.tools.crash.CrashTest;
import io.echofield.swarmkit.tools.crash.TrialProgress;
import io.echofield.swarmkit.tools.show.JsonText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "crash-test",
    customSynopsis = "echofield crash-test [EXPERIMENT...] [--count N] [--kills N] [--seed S]",
    description = {
      "Crashes and damages a real store, and checks that it loses nothing acknowledged.",
      "Each experiment compares the store with the acknowledged writes. Without a name it runs a",
      "short test of each, in about a minute.",
      "",
      "  kill      kills a writing process, also while it merges or recovers",
      "  syscall   kills it within a system call such as fdatasync (needs strace)",
      "  power     cuts a simulated disk's power, then checks the possible states",
      "  io        makes each I/O operation of a workload fail, once or permanently",
      "  flip      flips one bit anywhere in the folder of a closed store",
      "  rot       worse damage: two bits, lost sectors, truncated or missing files",
      "  full      takes disk space, write access (both need root), file descriptors"
    },
    footerHeading =
        "%nExit code 0 if every invariant held; 1 if not, with the command that repeats the"
            + " failure.%n%nExamples%n",
    footer = {
      "  echofield crash-test                               a short test of each",
      "  echofield crash-test --kills 500 --seed 1          500 kills, a few minutes",
      "  echofield crash-test power io --seed 7 -o json     output for scripts",
      "  echofield crash-test flip --count 1000 --keep /tmp/rotten"
    })
final class CrashTestCommand implements Callable<Integer> {
  private static final int INTERRUPTED = 130;

  private final Globals globals;

  @Parameters(
      arity = "0..*",
      paramLabel = "EXPERIMENT",
      description = "one or more of the above (default: all)")
  private List<String> experiments = new ArrayList<>();

  @Option(
      names = "--count",
      paramLabel = "N",
      description = "number of kills, power losses, flips or workloads (default: a few)")
  private Integer count;

  @Option(names = "--kills", paramLabel = "N", description = "short for: kill --count N")
  private Integer kills;

  @Option(
      names = "--seed",
      paramLabel = "S",
      description = "repeat a run by its seed (default: a new one each time)")
  private Long seed;

  @Option(
      names = "--keep",
      paramLabel = "DIR",
      description = "keep the folders of failed trials here")
  private Path keep;

  CrashTestCommand(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (globals.isDryRun()) {
      return DryRun.print(globals, "run the experiments in a temporary folder");
    }
    // Hide the store's warnings by default, because the report already counts them.
    Logging.setUp(globals.isVerbose() ? "warn" : "error", globals.isVerbose());
    Terminal terminal = globals.terminal();
    TrialProgress progress =
        new TrialProgress(terminal.err(), terminal.errIsTerminal(), globals.isQuiet());
    CrashReport report;
    CrashTest test = new CrashTest(options(), progress);
    StopHook hook = StopHook.of(() -> stopNow(test));
    try {
      report = test.run();
    } finally {
      test.close();
      hook.close();
    }
    if (globals.format() == Format.TABLE) {
      report.lines(globals.colours()).forEach(terminal.out()::println);
    } else {
      terminal.out().println(JsonText.of(report.document()));
    }
    return report.passed() ? Exit.OK : Exit.FAILED;
  }

  /** Ends the child processes when this process is stopped. */
  private static void stopNow(CrashTest test) {
    try {
      test.close();
    } catch (IOException e) {
      // A child process is still writing to the temporary folder, so it is left behind.
    }
    Runtime.getRuntime().halt(INTERRUPTED);
  }

  private CrashTest.Options options() {
    List<String> chosen = new ArrayList<>(experiments);
    if (kills != null) {
      chosen.add("kill");
    }
    Integer wanted = kills != null ? kills : count;
    try {
      return new CrashTest.Options(
          chosen,
          wanted == null ? OptionalInt.empty() : OptionalInt.of(wanted),
          seed == null ? System.nanoTime() & Integer.MAX_VALUE : seed,
          Optional.ofNullable(keep));
    } catch (IllegalArgumentException e) {
      throw new Failure(Exit.USAGE, e.getMessage(), "see echofield crash-test --help", e);
    }
  }
}
