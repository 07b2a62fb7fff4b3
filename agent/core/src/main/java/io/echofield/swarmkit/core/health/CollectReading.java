package io.echofield.swarmkit.core.health;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * The readings that report a problem of {@code collect}, the most fundamental first. Each is named
 * after its source, and exists only while the problem does. It is critical, so that it causes an
 * alert, and always 1, so that it adds no traffic while it lasts.
 */
public enum CollectReading {
  NO_BASE("_no_base", "needs a closed swarm"),
  NOT_MOUNTED("_not_mounted", "is not mounted"),
  NO_FOLDER("_no_folder", "cannot be opened"),
  NO_BROKER("_no_broker", "cannot reach its broker"),
  HUNG("_disk_hung", "has a hung disk"),
  NOT_RECORDED("_unrecorded", "cannot save its state"),
  RECEIVER_FULL("_dir_full", "has no disk space"),
  RECEIVER_FAILED("_dir_failed", "cannot be written"),
  NOT_PUBLISHED("_unpublished", "messages cannot be published"),
  NOT_STORED("_not_stored", "messages cannot be stored"),
  LITTLE_ROOM("_little_room", "messages have little room left"),
  REFUSED("_set_aside", "messages were refused"),
  DROPPED("_msgs_lost", "has dropped messages"),
  SPOOL_FULL("_spool_full", "has a nearly full spool"),
  DISK_FULL("_no_space", "has a full disk"),
  QUOTA("_over_quota", "has reached the quota"),
  UNREADABLE("_unreadable", "has unreadable files"),
  UNSENDABLE("_unsendable", "has files that cannot be sent"),
  UNDELETABLE("_undeletable", "cannot delete files"),
  LATE("_data_late", "has overdue data"),
  SILENT("_no_new_data", "has no new data");

  /** The name that the receiver's readings have in place of a source's. */
  public static final String RECEIVER = "collected";

  private static final long VALUE_MILLI = 1_000;

  private final String ending;
  private final String text;

  CollectReading(String ending, String text) {
    this.ending = ending;
    this.text = text;
  }

  /** Returns the kind of a reading; empty if it is not about {@code collect}. */
  public static Optional<CollectReading> kindOf(Reading reading) {
    return reading.state() == HealthState.CRITICAL && reading.milli() == VALUE_MILLI
        ? Stream.of(values()).filter(kind -> reading.name().endsWith(kind.ending)).findFirst()
        : Optional.empty();
  }

  /** Returns the reading of a source. */
  public Reading of(String source) {
    return new Reading(source.replace('-', '_') + ending, VALUE_MILLI, HealthState.CRITICAL);
  }

  /** Returns the source of a reading of this kind. */
  public String source(Reading reading) {
    return reading.name().substring(0, reading.name().length() - ending.length()).replace('_', '-');
  }

  public boolean isOfReceiver() {
    return this == RECEIVER_FULL
        || this == RECEIVER_FAILED
        || this == NOT_PUBLISHED
        || this == NOT_STORED
        || this == LITTLE_ROOM
        || this == REFUSED;
  }

  /** Returns the problem as words that follow the name of the source. */
  public String text() {
    return text;
  }
}
