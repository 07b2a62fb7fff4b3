package io.echofield.swarmkit.core.health;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.time.ClockStep;

/**
 * What a retained beacon promises about a peer that has not spoken since the link came up.
 *
 * @param link the link that delivered it
 * @param isRare whether the peer renews it so rarely that it counts for the maximum report age
 * @param arrivedWallMillis when this node received it
 * @param liveWithinMillis within what time a running peer follows it with a live one; 0 if the link
 *     gives no reason to expect one
 */
public record RetainedBeacon(
    LinkName link, boolean isRare, long arrivedWallMillis, long liveWithinMillis) {
  /** Whether a running peer would have been heard by now. */
  boolean isLiveBeaconOverdue(long lastSeenWallMillis, long nowWallMillis) {
    long quietMillis = nowWallMillis - Math.max(lastSeenWallMillis, arrivedWallMillis);
    return liveWithinMillis > 0
        && quietMillis > Math.max(BeaconInterval.SILENCE_MILLIS_MIN, liveWithinMillis);
  }

  RetainedBeacon withPauseOfAtLeast(long millis) {
    return liveWithinMillis == 0
        ? this
        : new RetainedBeacon(link, isRare, arrivedWallMillis, Math.max(liveWithinMillis, millis));
  }

  RetainedBeacon adjustedFor(ClockStep step) {
    return new RetainedBeacon(link, isRare, step.adjust(arrivedWallMillis), liveWithinMillis);
  }
}
