package io.echofield.swarmkit.core.time;

/** Checks readings of a wall clock, in milliseconds since 1970. */
public final class WallTime {
  /** 2026-01-01T00:00:00Z, before the first version of this program. */
  private static final long EARLIEST_MILLIS = 1_767_225_600_000L;

  private WallTime() {}

  /**
   * Whether a time is plausible. One before {@link #EARLIEST_MILLIS} means that the clock was not
   * set.
   */
  public static boolean isPlausible(long wallMillis) {
    return wallMillis >= EARLIEST_MILLIS;
  }
}
