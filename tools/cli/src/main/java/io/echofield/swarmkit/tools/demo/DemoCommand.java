package io.echofield.swarmkit.tools.demo;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.broker.BrokerException;
import io.echofield.swarmkit.broker.embed.ChildBroker;
import io.echofield.swarmkit.machine.StopHook;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.Browser;
import io.echofield.swarmkit.tools.cli.DurationArgument;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Format;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.cli.Terminal;
import io.echofield.swarmkit.tools.cli.TerminalSize;
import io.echofield.swarmkit.tools.cli.link.BrokerCommands;
import io.echofield.swarmkit.tools.show.Colours;
import io.echofield.swarmkit.tools.show.JsonText;
import io.echofield.swarmkit.tools.show.TerminalRedraw;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    customSynopsis = {
      "echofield demo [--nodes N] [--broker-per-node] [--cut TIME]",
      "               [--seconds N] [--headless] [--web] [--report FILE]"
    },
    description = {
      "Runs a swarm on this machine that is partitioned and converges again.",
      "Each node is a separate process. They share tasks, and the first one collects from a",
      "sensor and a camera on the last. Then that node is disconnected, and tasks are added on",
      "both sides. When it returns, the ledgers converge and its backlog comes home. Everything",
      "is in a temporary folder, which is deleted at the end."
    },
    footerHeading =
        "%nExit code 0 only when all ledgers are equal, 2 when nothing progressed for"
            + " --seconds.%n%nExamples%n",
    footer = {
      "  echofield demo                                    until Ctrl-C",
      "  echofield demo --web                              the same in a browser",
      "  echofield demo --headless --seconds 60 -o json    for programs"
    })
public final class DemoCommand extends Subcommand {
  private static final int EXIT_INTERRUPTED = 130;

  private final CountDownLatch interrupted = new CountDownLatch(1);

  /** Default length of the partition. */
  private static final long DEFAULT_PARTITION_MILLIS = 20_000;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description = "number of nodes, 2 to 9 (default: ${DEFAULT-VALUE})",
      defaultValue = "3")
  private int nodes;

  @Option(
      names = "--broker-per-node",
      description = "run a broker on each node, linked to those of the others")
  private boolean brokerPerNode;

  @Option(
      names = "--cut",
      converter = DurationArgument.OrZero.class,
      paramLabel = "TIME",
      description =
          "how long one node is disconnected (default: 20s, at most a fifth of --seconds)")
  private Duration partitionDuration;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      description =
          "end when converged, or give up after N seconds without progress; a slow machine may take"
              + " longer in total. Keep --cut shorter than N")
  private Integer seconds;

  @Option(names = "--web", description = "also show the demo in the dashboard, and open it")
  private boolean web;

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description = "at the end, write the demo as a web page in one file")
  private Path report;

  @Option(
      names = "--headless",
      description = "print plain lines instead of a live table; end when converged")
  private boolean headless;

  @Override
  public Integer call() throws InterruptedException {
    reportFile().ifPresent(ReportFile::check);
    Demo demo;
    try {
      ChildBroker.requireInstalled();
      demo = new Demo(options(), screen(), colours());
    } catch (BrokerException e) {
      throw BrokerCommands.failure(e);
    }
    int exit;
    StopHook hook = StopHook.of(() -> stopNow(demo));
    try {
      if (web) {
        serveInBrowser(demo);
      }
      exit = run(demo);
    } finally {
      demo.close();
      hook.close();
    }
    reportFile().ifPresent(file -> file.write(demo.page()));
    if (globals.format() != Format.TABLE) {
      globals.terminal().out().println(JsonText.of(demo.document()));
    }
    return exit;
  }

  private Optional<ReportFile> reportFile() {
    return Optional.ofNullable(report).map(ReportFile::new);
  }

  private void serveInBrowser(Demo demo) {
    try {
      String address = demo.serve();
      globals.terminal().err().println("Watch it in a browser: " + address);
      Browser.open(address);
    } catch (IOException e) {
      throw new Failure(Exit.UNAVAILABLE, "cannot serve the page: " + e.getMessage(), "", e);
    }
  }

  private int run(Demo demo) throws InterruptedException {
    try {
      demo.run();
      return Exit.OK;
    } catch (Failure e) {
      // Ctrl-C also reaches the nodes, which may end before this process has handled the signal.
      if (interrupted.await(300, TimeUnit.MILLISECONDS)) {
        Thread.sleep(Long.MAX_VALUE);
      }
      if (e.exit() != Exit.DEGRADED) {
        throw e;
      }
      AnswerPrinter.printError(globals, e.getMessage(), e);
      return Exit.DEGRADED;
    }
  }

  /** Stops the demo from the shutdown hook, and sets the exit code. */
  private void stopNow(Demo demo) {
    interrupted.countDown();
    demo.close();
    try {
      reportFile().ifPresent(file -> file.write(demo.page()));
    } catch (Failure e) {
      AnswerPrinter.printError(globals, e.getMessage(), e);
    }
    Runtime.getRuntime().halt(demo.hasConverged() ? Exit.OK : EXIT_INTERRUPTED);
  }

  private DemoOptions options() {
    boolean endsByItself = headless || seconds != null || globals.format() != Format.TABLE;
    long limitMillis = seconds == null ? 0 : seconds * 1_000L;
    try {
      return new DemoOptions(
          nodes, brokerPerNode, cutMillis(limitMillis), limitMillis, endsByItself);
    } catch (IllegalArgumentException e) {
      throw new Failure(Exit.USAGE, e.getMessage(), "see echofield demo --help", e);
    }
  }

  /**
   * Returns the length of the partition. Nothing progresses during it, so the default is well below
   * the limit.
   */
  private long cutMillis(long limitMillis) {
    if (partitionDuration != null) {
      return partitionDuration.toMillis();
    }
    return limitMillis == 0
        ? DEFAULT_PARTITION_MILLIS
        : Math.min(DEFAULT_PARTITION_MILLIS, limitMillis / 5);
  }

  private Colours colours() {
    return usesStdout() ? globals.colours() : globals.errorColours();
  }

  private Screen screen() {
    if (globals.isQuiet()) {
      return new PlainScreen(
          new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8),
          Terminal.COLUMNS);
    }
    Terminal terminal = globals.terminal();
    if (usesStdout() && terminal.canRedraw() && !headless) {
      return new LiveScreen(new TerminalRedraw(terminal.out(), new TerminalSize()));
    }
    // Wrap to the default terminal width even in a file, because people read this output.
    int columns = colours().columns() == Integer.MAX_VALUE ? Terminal.COLUMNS : colours().columns();
    return new PlainScreen(usesStdout() ? terminal.out() : terminal.err(), columns);
  }

  /**
   * Whether the demo writes to standard output. With a JSON format, that stream has only the
   * document.
   */
  private boolean usesStdout() {
    return globals.format() == Format.TABLE;
  }
}
