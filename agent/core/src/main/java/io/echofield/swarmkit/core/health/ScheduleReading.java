package io.echofield.swarmkit.core.health;

import java.util.Optional;

/**
 * The readings that report a schedule's state. Each is named after the schedule, with underscores
 * and a suffix.
 */
public enum ScheduleReading {
  /** Start time of the last finished run, in epoch seconds; absent until a run has finished. */
  LAST_RUN("_last_run"),
  /** When the next run is due, in seconds since 1970; 0 while the machine's clock is not set. */
  NEXT_RUN("_next_run"),
  /**
   * Number of consecutive failed runs. The reading is degraded, and is omitted after a successful
   * run.
   */
  FAILURES("_bad_runs"),
  /**
   * Number of runs skipped because another job was running; 0 if a run is only much delayed. Rated
   * degraded; absent if neither happened.
   */
  SKIPPED("_left_out");

  /** Maximum length of a schedule's name, which leaves room for the suffix in a reading's name. */
  public static final int NAME_CHARACTERS_MAX = 23;

  private final String suffix;

  ScheduleReading(String suffix) {
    this.suffix = suffix;
  }

  /** Returns the reading of a schedule. */
  public Reading of(String schedule, long value) {
    HealthState state = this == FAILURES || this == SKIPPED ? HealthState.DEGRADED : HealthState.OK;
    return new Reading(schedule.replace('-', '_') + suffix, value * 1_000, state);
  }

  /** Returns the name of the schedule, if a reading is of this kind. */
  public Optional<String> schedule(Reading reading) {
    String name = reading.name();
    return name.endsWith(suffix)
        ? Optional.of(name.substring(0, name.length() - suffix.length()).replace('_', '-'))
        : Optional.empty();
  }

  /** Whether a reading is the timestamp of a run rather than a measurement. */
  public static boolean isTime(Reading reading) {
    return reading.name().endsWith(LAST_RUN.suffix) || reading.name().endsWith(NEXT_RUN.suffix);
  }
}
