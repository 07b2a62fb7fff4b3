package io.echofield.swarmkit.feature.transfer;

import io.echofield.swarmkit.api.task.ReportedStatus;
import io.echofield.swarmkit.core.order.TransferKind;
import java.util.Optional;

/**
 * A transfer, as {@code file.list} and {@code task.output} report it.
 *
 * @param subject the path of a file, or a description of a text
 * @param file the hash of the file that a put sends
 * @param bytes how many have arrived, while the transfer is open
 * @param text its state in a few words
 */
public record TransferRow(
    String id,
    String action,
    String subject,
    Optional<String> file,
    String node,
    String creator,
    String created,
    ReportedStatus status,
    Optional<String> reason,
    Optional<Long> size,
    Optional<Long> bytes,
    Optional<Long> secondsLeft,
    Optional<Obstacle> waits,
    String text) {
  /** Why an open transfer makes no progress. The names are released JSON. */
  public enum Obstacle {
    AWAY,
    /** No broker or HTTP link leads to the other machine. */
    NARROW,
    METERED,
    /** A link's budget is too small. */
    BUDGET,
    /** The sender does not have the file. */
    GONE,
    UNKNOWN
  }

  public boolean is(TransferKind kind) {
    return action.equals(kind.action().text());
  }

  /** Returns whether it fetches a file, and not a text. */
  public boolean fetchesFile() {
    return is(TransferKind.GET) && subject.startsWith("/");
  }

  public boolean isHeldBy(Obstacle obstacle) {
    return waits.equals(Optional.of(obstacle));
  }
}
