package io.echofield.swarmkit.lab.swarm;

import io.echofield.swarmkit.testing.Sizes;

/** Creates virtual swarms for scenarios of hours or days, whose cost is that of their beacons. */
public final class SizedSwarms {
  private static final long MINUTE_MILLIS = 60_000;

  private SizedSwarms() {}

  /**
   * Returns a closed swarm with one beacon and one health cycle a minute. At full size it equals
   * {@link VirtualSwarm#closed}.
   */
  public static VirtualSwarm closed(long seed) {
    int full = (int) (MINUTE_MILLIS / VirtualNode.BEACON_MILLIS);
    long beaconMillis = MINUTE_MILLIS / Sizes.of("beacons-per-minute", 1, full);
    long healthMillis = Math.max(beaconMillis, VirtualNode.HEALTH_MILLIS);
    return new VirtualSwarm(
        new VirtualSettings(seed, false, ToyKeys.RING, beaconMillis, healthMillis, false));
  }
}
