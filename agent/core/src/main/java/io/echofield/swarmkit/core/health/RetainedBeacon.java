package io.echofield.swarmkit.core.health;

import io.echofield.swarmkit.core.time.ClockStep;
import java.util.Optional;

/**
 * What a retained beacon promises about a peer from which no live message has come yet.
 *
 * @param freshMillis the age up to which its report counts
 * @param next when it arrived, and within what time a running peer follows it with a live one;
 *     empty if the link gives no reason to expect one
 */
record RetainedBeacon(long freshMillis, Optional<BeaconInterval> next) {
  /** Whether a running peer would have been heard by now. */
  boolean isUnconfirmed(long lastSeenWallMillis, long nowWallMillis) {
    return next.filter(interval ->
            interval.isOverdue(nowWallMillis - Math.max(lastSeenWallMillis, interval.wallMillis())))
        .isPresent();
  }

  RetainedBeacon adjustedFor(ClockStep step) {
    return new RetainedBeacon(freshMillis, next.map(interval -> interval.adjustedFor(step)));
  }
}
