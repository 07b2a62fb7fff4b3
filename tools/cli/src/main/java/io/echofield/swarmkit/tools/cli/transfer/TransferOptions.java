package io.echofield.swarmkit.tools.cli.transfer;

import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.core.time.WallTime;
import io.echofield.swarmkit.tools.cli.DurationArgument;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The task options shared by all transfer commands. */
public final class TransferOptions {
  /**
   * Default expiry of file transfers: how long a machine may be offline before copies and partial
   * files are deleted.
   */
  private static final Duration DEFAULT_FILE_EXPIRY = Duration.ofDays(30);

  @Option(
      names = "--expires",
      paramLabel = "TIME",
      converter = DurationArgument.OrNever.class,
      description = "give up after this time: 2h, 1d, never (default: 30d for files)")
  private Duration expires;

  @Option(
      names = "--after",
      paramLabel = "ID",
      description =
          "start it only when that task is done; after a group, each machine waits for its own task")
  private String prerequisiteId;

  @Option(
      names = "--wait",
      description = "wait until it finishes; a single transfer also waits for an offline machine")
  private boolean waits;

  boolean shouldWait() {
    return waits;
  }

  /** Whether an open transfer with the same parameters can be reused. */
  boolean allowsReuse() {
    return expires == null && prerequisiteId == null;
  }

  /** Returns after how long a transfer expires; empty for never. */
  Optional<Duration> expiry(TransferKind kind) {
    boolean isFile = kind == TransferKind.GET || kind == TransferKind.PUT;
    return expires == null && isFile && WallTime.isPlausible(System.currentTimeMillis())
        ? Optional.of(DEFAULT_FILE_EXPIRY)
        : Optional.ofNullable(expires).filter(span -> !span.isZero());
  }

  /** Returns the arguments for {@code task.add}. */
  public Row taskArguments(TransferKind kind, String targets, Map<String, String> parameters) {
    return new Row()
        .with("action", kind.action().text())
        .with("on", targets)
        .with("params", parameters)
        .with("expires_s", expiry(kind).map(DurationArgument::seconds))
        .with("after", Optional.ofNullable(prerequisiteId))
        .with("unchecked", true);
  }
}
