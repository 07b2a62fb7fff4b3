package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.tools.show.Doc;
import io.echofield.swarmkit.tools.show.HistoryPage;
import io.echofield.swarmkit.tools.show.Paint;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "history",
    customSynopsis = "echofield health history [READING] [--on NODE [--fetch]] [--since TIME]",
    description = {
      "Shows what was wrong with a machine and when, or one reading over time.",
      "The node keeps every health check for about a day, summaries of 10 minutes for two",
      "weeks, and hourly summaries for a year. Times are UTC. Other machines send their",
      "summaries of 10 minutes, up to about 37 kB a day; never by radio."
    },
    footerHeading = "%nExamples%n",
    footer = {
      "  echofield health history                       what was wrong today",
      "  echofield health history disk_pct --since 7d   how full the disk was",
      "  echofield health history --on van-2            what happened to van-2"
    })
final class HealthHistoryVerb extends AgentVerb {
  /** Fits a small terminal. */
  private static final int TERMINAL_POINTS = 20;

  /** Metered links may be slow. */
  private static final Duration FETCH_WAIT = Duration.ofSeconds(35);

  @Parameters(
      paramLabel = "READING",
      arity = "0..1",
      description = "a reading that \"health show\" lists (default: periods with a problem)")
  private String reading;

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description = "start of the period: 6h, 7d, 365d ago (default: 1d; with --on 14d)")
  private Duration since;

  @Option(
      names = {"--on", "--node"},
      paramLabel = "NODE",
      description = "the history of this machine (default: this one)")
  private String on;

  @Option(names = "--fetch", description = "fetch it even over a metered link")
  private boolean fetch;

  HealthHistoryVerb(Globals globals) {
    super(globals, "health.history");
  }

  @Override
  void arguments(Map<String, Object> arguments) {
    if (on != null) {
      arguments.put("node", on);
    }
    if (fetch) {
      arguments.put("wait_s", FETCH_WAIT.toSeconds());
    }
    if (reading != null) {
      arguments.put("reading", reading);
    }
    if (since != null) {
      arguments.put("since_s", Math.max(1, since.toSeconds()));
    }
    if (reading != null && globals().format() == Format.TABLE) {
      arguments.put("points", TERMINAL_POINTS);
    }
  }

  @Override
  String callName() {
    return fetch ? "health.fetch" : super.callName();
  }

  @Override
  Effort effort() {
    return on == null ? Effort.USUAL : new Effort(FETCH_WAIT.plus(Effort.USUAL.timeout()), false);
  }

  @Override
  String intent() {
    return fetch && on != null ? "fetch the health history of " + on : "";
  }

  @Override
  String listField() {
    return reading == null ? "periods" : "points";
  }

  @Override
  List<String> lines(Doc answer, Paint paint, Instant now) {
    return HistoryPage.lines(answer, paint);
  }
}
