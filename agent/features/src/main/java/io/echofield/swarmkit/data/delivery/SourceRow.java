package io.echofield.swarmkit.data.delivery;

import io.echofield.swarmkit.data.cargo.CarrierRow;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A source of {@code collect}, as {@code file.list} reports it.
 *
 * @param waitingFiles empty, like the bytes, if this node has no report of the source
 * @param waitingMessages in place of the files, for a source with topics
 * @param droppedMessages how many the source has dropped, or the base's broker has refused
 * @param lostFiles the files of all losses that are not provisional, also after {@code ack}
 * @param oldestAgeS empty if nothing waits
 * @param asOf the time of the source's last report, if the numbers may have changed since
 * @param waits why the data does not move, such as {@code no_route}
 * @param problems the codes of its problems
 * @param carriers the vans and drives to which this node has given data of its own source
 * @param carried whether the latest news of the source came by a van or drive
 * @param removed whether the station is no longer a member, so that its waiting data stays away
 * @param text its state in a few words
 * @param home only on a running base, once it has counted its folder
 * @param completeUntil all that the source had before this time is at home, or is counted as lost
 * @param fullAt when the source's disk or spool will be full, unless a carrier comes; an estimate
 * @param diskFreeBytes the free space on the disk of the source's folder, at the last visit
 */
public record SourceRow(
    String node,
    String source,
    Optional<Long> waitingFiles,
    Optional<Long> waitingMessages,
    Optional<Long> droppedMessages,
    Optional<Long> lostFiles,
    Optional<List<Loss>> losses,
    Optional<Long> waitingBytes,
    Optional<Long> oldestAgeS,
    Optional<String> lastArrival,
    Optional<String> asOf,
    Optional<String> waits,
    List<String> problems,
    String text,
    Optional<List<CarrierRow>> carriers,
    Optional<Boolean> carried,
    Optional<Boolean> removed,
    Optional<Home> home,
    Optional<String> completeUntil,
    Optional<String> fullAt,
    Optional<Long> diskFreeBytes) {
  /** The value of {@code waits} while a source gets no messages from its broker. */
  public static final String NOT_SUBSCRIBED = "not_subscribed";

  private static final String NOT_REPORTED = "not_reported";

  /**
   * Files that are neither on the station nor in the base's folder.
   *
   * @param cause {@code deleted}, {@code restored} or {@code former_disk}
   * @param files for a source with topics, the number of messages
   * @param earliest the earliest of their modification times
   * @param provisional whether the station's next receipt may show that the base has them
   */
  public record Loss(
      String cause,
      long files,
      String earliest,
      String latest,
      Optional<Boolean> estimated,
      Optional<Boolean> provisional) {}

  /**
   * The source's files in the base's folder.
   *
   * @param earliest the date of the oldest file, in UTC
   * @param counted when the base counted them
   */
  public record Home(
      long files,
      long bytes,
      Optional<String> earliest,
      Optional<String> latest,
      String counted,
      Days days) {}

  /**
   * The files of each day from the date {@code first} to that of the count, by their own dates.
   *
   * @param moved how many more have arrived, but are no longer in the folder
   */
  public record Days(
      String first, List<Long> files, List<Long> bytes, Optional<List<Long>> moved) {}

  /** Returns the row of a shared source whose station has not been heard since it was shared. */
  public static SourceRow notReported(SourceKey key) {
    return new SourceRow(
        key.station(),
        key.source(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.of(NOT_REPORTED),
        List.of(),
        "shared, but has not reported yet",
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  public SourceRow withHome(
      Optional<Home> counted, Optional<String> until, Optional<String> full, Optional<Long> free) {
    return new SourceRow(
        node,
        source,
        waitingFiles,
        waitingMessages,
        droppedMessages,
        lostFiles,
        losses,
        waitingBytes,
        oldestAgeS,
        lastArrival,
        asOf,
        waits,
        problems,
        text,
        carriers,
        carried,
        removed,
        counted,
        until,
        full,
        free);
  }

  public boolean isRemoved() {
    return removed.orElse(false);
  }

  /** Whether the source may have data that its row does not count. */
  public boolean isInDoubt() {
    return waits.filter(Set.of("out_of_step", NOT_REPORTED, NOT_SUBSCRIBED)::contains).isPresent();
  }

  /** Returns the number of waiting files or messages, if it is known. */
  public Optional<Long> waiting() {
    return waitingFiles.or(this::waitingMessages);
  }

  /** Whether nothing waits and nothing is wrong. */
  public boolean isIdle() {
    return problems.isEmpty() && losses.isEmpty() && !isInDoubt() && waiting().orElse(0L) == 0;
  }
}
