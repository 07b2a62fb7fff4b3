package io.echofield.swarmkit.tools.cli.status;

import io.echofield.swarmkit.tools.cli.AgentRequirement;
import io.echofield.swarmkit.tools.cli.DurationArgument;
import io.echofield.swarmkit.tools.cli.Format;
import io.echofield.swarmkit.tools.cli.HintPrinter;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.Colours;
import io.echofield.swarmkit.tools.show.HistoryFormatter;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    customSynopsis = "echofield health history [READING] [--on NODE [--fetch]] [--since TIME]",
    description = {
      "Shows what was wrong with a machine and when, or one reading over time.",
      "The node keeps every health check for about a day, 10-minute summaries for two",
      "weeks, and hourly summaries for a year. Times are UTC. Other machines send",
      "10-minute summaries (about 37 kB a day), or hourly ones (8 kB) if you look back",
      "more than 14 days; never by radio. The base keeps a year of each machine."
    },
    footer = {
      "  echofield health history                       what was wrong today",
      "  echofield health history disk_pct --since 7d   how full the disk was",
      "  echofield health history --on van-2            what happened to van-2",
      "  echofield health history tank --on hut --since 30d -o csv > tank.csv"
    })
public final class HealthHistoryCommand extends Subcommand {
  /** Number of data points in table output, chosen to fit a small terminal. */
  private static final int TERMINAL_POINTS = 20;

  /** Time to wait for another machine's history. Metered links may be slow. */
  private static final Duration FETCH_WAIT = Duration.ofSeconds(35);

  @Parameters(
      paramLabel = "READING",
      arity = "0..1",
      description = "a reading that \"health show\" lists (default: periods with a problem)")
  private String reading;

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description = "how far back to go, such as 6h or 7d (default: 1d; with --on 14d)")
  private Duration since;

  @Option(
      names = {"--on", "--node"},
      paramLabel = "NODE",
      description = "show the history of NODE (default: this machine)")
  private String node;

  @Option(names = "--fetch", description = "fetch it even over a metered link")
  private boolean fetch;

  @Override
  public boolean printsCsv() {
    return reading != null;
  }

  @Override
  public Integer call() {
    Duration wait = node == null ? Duration.ZERO : FETCH_WAIT;
    return request(fetch ? "health.fetch" : "health.history")
        .with("node", node)
        .withIf(fetch, "wait_s", FETCH_WAIT.toSeconds())
        .with("reading", reading)
        .with("since_s", since == null ? null : DurationArgument.seconds(since))
        .withIf(reading != null && globals.format() == Format.TABLE, "points", TERMINAL_POINTS)
        .require(new AgentRequirement(wait.plus(AgentRequirement.DEFAULT.timeout()), false))
        .withDryRunText(fetch && node != null ? "fetch the health history of " + node : "")
        .print(reading == null ? "periods" : "points", (doc, colours, now) -> lines(doc, colours));
  }

  private List<String> lines(AnswerFields answer, Colours colours) {
    if (globals.format() == Format.CSV) {
      HintPrinter.printInAnyFormat(globals, HistoryFormatter.gapLines(answer));
      return HistoryFormatter.csv(answer);
    }
    if (since != null) {
      HintPrinter.print(
          globals, List.of("The last " + DurationArgument.formatRounded(since) + ":"));
    }
    return HistoryFormatter.lines(answer, colours);
  }
}
