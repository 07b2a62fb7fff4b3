package io.echofield.swarmkit.lab.swarm;

/**
 * Settings of a virtual swarm.
 *
 * @param seed determines everything that happens
 * @param open whether there is no roster
 * @param keys creates and checks signatures
 * @param beaconMillis interval between beacons of a node, 100 or more
 * @param healthMillis interval between health cycles of a node, 100 to 86,400,000
 * @param frugal keeps no backups and no trace: for very many nodes
 */
public record VirtualSettings(
    long seed, boolean open, KeyRing keys, long beaconMillis, long healthMillis, boolean frugal) {
  /** Toy keys and the times of a LAN. */
  public static VirtualSettings toy(long seed, boolean open) {
    return new VirtualSettings(
        seed, open, ToyKeys.RING, VirtualNode.BEACON_MILLIS, VirtualNode.HEALTH_MILLIS, false);
  }

  /** Real keys and the times of a LAN. */
  public static VirtualSettings real(long seed) {
    return new VirtualSettings(
        seed, false, new RealKeys(), VirtualNode.BEACON_MILLIS, VirtualNode.HEALTH_MILLIS, false);
  }
}
