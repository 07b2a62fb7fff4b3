package io.echofield.swarmkit.core.health;

import java.util.Optional;

/** The readings by which a machine reports a schedule: its name with underscores, and an ending. */
public enum ScheduleReading {
  /** When the last run that has ended began, in seconds since 1970; missing before the first. */
  LAST_RUN("_last_run"),
  /** When the next run is due, in seconds since 1970; 0 while the machine's clock is not set. */
  NEXT_RUN("_next_run"),
  /** How many runs in a row have failed; degraded, and missing after a run that succeeded. */
  FAILURES("_bad_runs"),
  /**
   * How many runs were dropped because another job ran; 0 if one only waits long. Degraded, and
   * otherwise missing.
   */
  LEFT_OUT("_left_out");

  /** Leaves room for an ending. */
  public static final int NAME_CHARACTERS_MAX = 23;

  private final String ending;

  ScheduleReading(String ending) {
    this.ending = ending;
  }

  /** Returns the reading of a schedule. */
  public Reading of(String schedule, long value) {
    HealthState state =
        this == FAILURES || this == LEFT_OUT ? HealthState.DEGRADED : HealthState.OK;
    return new Reading(schedule.replace('-', '_') + ending, value * 1_000, state);
  }

  /** Returns the name of the schedule, if a reading is of this kind. */
  public Optional<String> schedule(Reading reading) {
    String name = reading.name();
    return name.endsWith(ending)
        ? Optional.of(name.substring(0, name.length() - ending.length()).replace('_', '-'))
        : Optional.empty();
  }

  /** Whether a reading is the time of a run, and so no measurement. */
  public static boolean isTime(Reading reading) {
    return reading.name().endsWith(LAST_RUN.ending) || reading.name().endsWith(NEXT_RUN.ending);
  }
}
