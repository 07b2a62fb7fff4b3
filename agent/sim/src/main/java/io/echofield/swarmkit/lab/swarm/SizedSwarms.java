package io.echofield.swarmkit.lab.swarm;

/** Creates virtual swarms for scenarios of hours or days, whose cost is that of their beacons. */
public final class SizedSwarms {
  private static final long MINUTE_MILLIS = 60_000;

  private SizedSwarms() {}

  /** As many as {@link VirtualSwarm#closed} sends. */
  public static final int BEACONS_MAX = (int) (MINUTE_MILLIS / VirtualNode.BEACON_MILLIS);

  /** Returns a closed swarm with this many beacons, and at most as many health cycles, a minute. */
  public static VirtualSwarm closed(long seed, int beaconsPerMinute) {
    long beaconMillis = MINUTE_MILLIS / beaconsPerMinute;
    long healthMillis = Math.max(beaconMillis, VirtualNode.HEALTH_MILLIS);
    return new VirtualSwarm(
        new VirtualSettings(seed, false, ToyKeys.RING, beaconMillis, healthMillis, false));
  }
}
