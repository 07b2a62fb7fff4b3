package io.echofield.swarmkit.core.sync;

/**
 * Times of the sync engine, in monotonic milliseconds, and what a node stores.
 *
 * @param beaconMillis longest time between two beacons on a LAN link that is up
 * @param healthMaxAgeMillis silence after which a peer is no longer reachable
 * @param liveOnly whether this node stores only the live set: it neither compares nor answers
 *     HEADS, and is in sync if LIVE is equal
 * @param everyDocument whether links that are not metered get the health document after each health
 *     check, even without news
 */
public record SyncSettings(
    long beaconMillis, long healthMaxAgeMillis, boolean liveOnly, boolean everyDocument) {
  public SyncSettings {
    if (beaconMillis < 100 || healthMaxAgeMillis < 1_000) {
      throw new IllegalArgumentException("beacon interval must be >= 0.1 s and max age >= 1 s");
    }
  }
}
