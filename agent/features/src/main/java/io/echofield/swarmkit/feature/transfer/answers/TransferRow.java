package io.echofield.swarmkit.feature.transfer.answers;

import io.echofield.swarmkit.api.task.ReportedStatus;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.data.cargo.CarrierRow;
import java.util.List;
import java.util.Optional;

/**
 * A transfer, as {@code file.list} and {@code task.output} report it.
 *
 * @param subject the path of a file, or a description of a text
 * @param file the hash of the file that a put sends
 * @param bytes the number of bytes received, while the transfer is open
 * @param carriers the vans and drives to which this node has given the data
 * @param arrived when a carrier brought the data. The status is then {@code done}, although the
 *     task ends only after the next journey
 * @param version the version of the package that an upgrade sends
 * @param text a short description of the transfer's state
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
    String text,
    Optional<List<CarrierRow>> carriers,
    Optional<String> arrived,
    Optional<String> version) {
  /**
   * Why an open transfer makes no progress. The constant names appear in JSON and must not change.
   */
  public enum Obstacle {
    AWAY,
    /** No broker or HTTP link leads to the other machine, or a put for a van avoids a slow one. */
    NARROW,
    METERED,
    /** A link's budget is too small. */
    BUDGET,
    /** The sender does not have the file. */
    GONE,
    /** The machine starts no transfer, because its disk is full. */
    FULL,
    UNKNOWN
  }

  public boolean is(TransferKind kind) {
    return action.equals(kind.action().text());
  }

  /** Whether the transfer fetches a file rather than a text such as a log. */
  public boolean fetchesFile() {
    return is(TransferKind.GET) && subject.startsWith("/");
  }

  public boolean isHeldBy(Obstacle obstacle) {
    return waits.equals(Optional.of(obstacle));
  }
}
