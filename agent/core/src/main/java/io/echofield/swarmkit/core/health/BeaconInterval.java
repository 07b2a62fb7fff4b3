package io.echofield.swarmkit.core.health;

import io.echofield.swarmkit.core.time.ClockStep;
import java.util.Collections;
import java.util.List;

/**
 * How often a peer sends something, from which follows when its silence is suspicious.
 *
 * @param wallMillis when it was last reachable
 * @param pauses intervals between its last messages, the newest first; 0 if there were fewer
 * @param radio whether the last message came by radio, where long silences are normal
 * @param promisedMillis time within which the next message comes; 0 if the peer does not say
 */
record BeaconInterval(long wallMillis, List<Long> pauses, boolean radio, long promisedMillis) {
  /** No peer becomes suspect earlier, because machines are busy at times. */
  private static final long QUIET_MILLIS_MIN = 60_000;

  /** How many times its usual interval a peer may be silent. */
  private static final long PAUSES = 6;

  /** Of three intervals the median is usual: a beacon may be early, and an outage may be over. */
  private static final int REMEMBERED = 3;

  private static final long PAUSE_MILLIS_MAX = 600_000;

  BeaconInterval(long wallMillis, boolean radio, long promisedMillis) {
    this(wallMillis, Collections.nCopies(REMEMBERED, 0L), radio, promisedMillis);
  }

  /** Adds a message of the peer itself. */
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
    // Of fewer intervals the longest applies.
    int place = pauses.contains(0L) ? REMEMBERED - 1 : REMEMBERED / 2;
    long usual = pauses.stream().sorted().skip(place).findFirst().orElseThrow();
    return !radio && quietMillis > Math.max(QUIET_MILLIS_MIN, PAUSES * usual);
  }
}
