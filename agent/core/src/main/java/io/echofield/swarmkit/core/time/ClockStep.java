package io.echofield.swarmkit.core.time;

/**
 * A jump of the wall clock. Timestamps taken before the jump must be shifted by the same amount.
 *
 * @param fromWallMillis the first reading of this process, before the step
 * @param untilWallMillis the last reading before the step
 * @param stepMillis how far the clock was set forward; negative if it was set back
 */
public record ClockStep(long fromWallMillis, long untilWallMillis, long stepMillis) {
  /** Smallest clock step that is handled. Smaller ones do not affect texts such as "5 min ago". */
  public static final long STEP_MILLIS_MIN = 60_000;

  /** Moves a time that was read before the step; times from other clocks stay unchanged. */
  public long adjust(long wallMillis) {
    return wallMillis >= fromWallMillis && wallMillis <= untilWallMillis
        ? wallMillis + stepMillis
        : wallMillis;
  }
}
