package io.echofield.swarmkit.tools.cli.transfer;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.feature.transfer.model.Transfer;
import io.echofield.swarmkit.feature.transfer.storage.AcceptedFolders;
import io.echofield.swarmkit.machine.service.ServiceLog;
import io.echofield.swarmkit.machine.service.Services;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Subcommand;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Fetches a log from another machine. */
@Command(
    customSynopsis = "echofield logs NODE SERVICE [--since TIME] [--lines N] [--wait]",
    description = {
      "Prints the log of a service on another machine, at most 1 MB.",
      "A machine that is away sends it when it returns. Its owner must accept the log:",
      "  sudo echofield config accept logs=nginx"
    },
    footerHeading = "%nExit code 2 if the machine is away.%n%nExamples%n",
    footer = {
      "  echofield logs van-2 nginx --since 1h",
      "  echofield logs van-2 /var/log/nginx/error.log --lines 50"
    })
public final class LogsCommand extends Subcommand {
  @Parameters(index = "0", paramLabel = "NODE", description = "the machine")
  private String node;

  @Parameters(
      index = "1",
      paramLabel = "SERVICE",
      description = "a systemd unit, a container, or the path of a log file")
  private String log;

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description = "only lines newer than this: 30m, 1h, 2d; not for a file")
  private Duration since;

  @Option(
      names = "--lines",
      paramLabel = "N",
      description = "only the last N lines (default: 200, or all with --since)")
  private Integer lines;

  @Mixin private TransferOptions options;

  @Override
  public Integer call() {
    log = Fetch.normalisePath(log);
    if (!Services.isLegalName(log) && !AcceptedFolders.isPlain(log)) {
      throw new Failure(
          Exit.USAGE, "expected a service name or an absolute path", "for example: nginx");
    } else if (lines != null && (lines < 1 || lines > ServiceLog.LINES_MAX)) {
      throw new Failure(Exit.USAGE, "--lines must be 1 to " + ServiceLog.LINES_MAX, "");
    } else if (since != null && log.startsWith("/")) {
      throw new Failure(Exit.USAGE, "--since cannot be used with a log file", "use --lines");
    }
    Map<String, String> parameters = new TreeMap<>(Map.of(Transfer.LOG, log));
    if (since != null) {
      long seconds = Math.max(1, Instant.now().minus(since).getEpochSecond());
      parameters.put(Transfer.SINCE, Long.toString(seconds));
    }
    if (lines != null) {
      parameters.put(Transfer.LINES, lines.toString());
    }
    try (Fetch fetch = new Fetch(globals, options)) {
      return fetch.run(TransferKind.LOGS, node, parameters, fetch::print);
    }
  }
}
