package io.echofield.swarmkit.core.health;

import io.echofield.swarmkit.core.time.ClockStep;
import java.util.Collections;
import java.util.List;

/**
 * The intervals between a peer's messages, which determine when its silence is suspicious.
 *
 * @param wallMillis when the peer was last reachable
 * @param pauses intervals between its last messages, the newest first; 0 if there were fewer
 * @param radio whether the last message came by radio, where long silences are normal
 * @param promisedMillis the peer's announced maximum time until its next message; 0 if it announces
 *     none
 */
record BeaconInterval(long wallMillis, List<Long> pauses, boolean radio, long promisedMillis) {
  /** Minimum silence before a peer becomes suspect, which allows for busy machines. */
  private static final long QUIET_MILLIS_MIN = 60_000;

  /** How many times its usual interval a peer may be silent. */
  private static final long PAUSES = 6;

  /** Number of intervals kept. The median of three ignores one early beacon or one outage. */
  private static final int REMEMBERED = 3;

  private static final long PAUSE_MILLIS_MAX = 600_000;

  BeaconInterval(long wallMillis, boolean radio, long promisedMillis) {
    this(wallMillis, Collections.nCopies(REMEMBERED, 0L), radio, promisedMillis);
  }

  /** Returns the intervals updated with a message received directly from the peer. */
  BeaconInterval next(long nowWallMillis, boolean byRadio, long promise) {
    long pause = Math.min(Math.abs(nowWallMillis - wallMillis), PAUSE_MILLIS_MAX);
    return pause == 0
        ? new BeaconInterval(wallMillis, pauses, radio, promise)
        : new BeaconInterval(
            nowWallMillis, List.of(pause, pauses.get(0), pauses.get(1)), byRadio, promise);
  }

  BeaconInterval moved(ClockStep step) {
    return new BeaconInterval(step.moved(wallMillis), pauses, radio, promisedMillis);
  }

  /** Returns the longest silence after which the peer's next message may still be in transit. */
  long patienceMillis() {
    return HealthBoard.patienceMillis(promisedMillis);
  }

  /** Whether the next message should have come, although the peer is not suspect yet. */
  boolean isOverdue(long quietMillis) {
    long pause = promisedMillis > 0 ? promisedMillis : Collections.max(pauses);
    return !radio && quietMillis > Math.max(QUIET_MILLIS_MIN, pause);
  }

  /** Whether a silence of this length is longer than usual. */
  boolean isBrokenBy(long quietMillis) {
    if (promisedMillis > 0) {
      return !radio && quietMillis > Math.max(QUIET_MILLIS_MIN, patienceMillis());
    }
    // With fewer than three intervals, use the longest instead of the median.
    int place = pauses.contains(0L) ? REMEMBERED - 1 : REMEMBERED / 2;
    long usual = pauses.stream().sorted().skip(place).findFirst().orElseThrow();
    return !radio && quietMillis > Math.max(QUIET_MILLIS_MIN, PAUSES * usual);
  }
}
