package io.echofield.swarmkit.lab.swarm;

/**
 * Settings of a virtual swarm.
 *
 * @param seed the random seed, which determines the entire run
 * @param open whether there is no roster
 * @param keys creates and checks signatures
 * @param beaconMillis interval between beacons of a node, 100 or more
 * @param healthMillis interval between health cycles of a node, 100 to 86,400,000
 * @param savesMemory whether to keep no backups and no trace, to save memory with very many nodes
 */
public record VirtualSettings(
    long seed,
    boolean open,
    KeyRing keys,
    long beaconMillis,
    long healthMillis,
    boolean savesMemory) {
  /** Returns settings with toy keys and the intervals of a LAN. */
  public static VirtualSettings withToyKeys(long seed, boolean open) {
    return new VirtualSettings(
        seed, open, ToyKeys.RING, VirtualNode.BEACON_MILLIS, VirtualNode.HEALTH_MILLIS, false);
  }

  /** Returns settings with real keys and the intervals of a LAN. */
  public static VirtualSettings withRealKeys(long seed) {
    return new VirtualSettings(
        seed, false, new RealKeys(), VirtualNode.BEACON_MILLIS, VirtualNode.HEALTH_MILLIS, false);
  }
}
