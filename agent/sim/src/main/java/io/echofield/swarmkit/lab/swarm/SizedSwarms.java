package io.echofield.swarmkit.lab.swarm;

/**
 * Creates virtual swarms with a given beacon rate. Beacons dominate the cost of scenarios that last
 * hours or days.
 */
public final class SizedSwarms {
  private static final long MINUTE_MILLIS = 60_000;

  private SizedSwarms() {}

  /** The number of beacons per minute in a swarm from {@link VirtualSwarm#closed}. */
  public static final int BEACONS_MAX = (int) (MINUTE_MILLIS / VirtualNode.BEACON_MILLIS);

  /**
   * Returns a closed swarm with this many beacons per minute, and at most as many health cycles.
   */
  public static VirtualSwarm closed(long seed, int beaconsPerMinute) {
    long beaconMillis = MINUTE_MILLIS / beaconsPerMinute;
    long healthMillis = Math.max(beaconMillis, VirtualNode.HEALTH_MILLIS);
    return new VirtualSwarm(
        new VirtualSettings(seed, false, ToyKeys.RING, beaconMillis, healthMillis, false));
  }
}
