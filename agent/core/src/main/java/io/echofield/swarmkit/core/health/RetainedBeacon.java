package io.echofield.swarmkit.core.health;

import io.echofield.swarmkit.core.time.ClockStep;

/**
 * What a retained beacon promises about a peer from which no live message has come yet.
 *
 * @param freshMillis the age up to which its report counts
 * @param arrivedWallMillis when this node received it
 * @param liveWithinMillis within what time a running peer follows it with a live one; 0 if the link
 *     gives no reason to expect one
 */
record RetainedBeacon(long freshMillis, long arrivedWallMillis, long liveWithinMillis) {
  /** Whether a running peer would have been heard by now. */
  boolean isLiveBeaconOverdue(long lastSeenWallMillis, long nowWallMillis) {
    long quietMillis = nowWallMillis - Math.max(lastSeenWallMillis, arrivedWallMillis);
    return liveWithinMillis > 0
        && quietMillis > Math.max(BeaconInterval.SILENCE_MILLIS_MIN, liveWithinMillis);
  }

  RetainedBeacon adjustedFor(ClockStep step) {
    return new RetainedBeacon(freshMillis, step.adjust(arrivedWallMillis), liveWithinMillis);
  }
}
