package io.echofield.swarmkit.core.sync;

import io.echofield.swarmkit.core.id.LinkName;
import java.util.List;

/**
 * Settings of the sync engine. Times are monotonic milliseconds.
 *
 * @param beaconMillis longest time between two beacons on a LAN link that is up
 * @param healthMaxAgeMillis silence after which a peer is no longer reachable
 * @param liveOnly whether this node stores only the live set: it neither compares nor answers
 *     HEADS, and is in sync if LIVE is equal
 * @param publishEveryCheck whether links that are not metered get the health document after each
 *     health check, even if nothing changed
 * @param linksWithoutDocuments the links that are configured to carry no readable documents
 */
public record SyncSettings(
    long beaconMillis,
    long healthMaxAgeMillis,
    boolean liveOnly,
    boolean publishEveryCheck,
    List<LinkName> linksWithoutDocuments) {
  /** Creates the settings of a node that allows documents on all links. */
  public SyncSettings(
      long beaconMillis, long healthMaxAgeMillis, boolean liveOnly, boolean publishEveryCheck) {
    this(beaconMillis, healthMaxAgeMillis, liveOnly, publishEveryCheck, List.of());
  }

  public SyncSettings {
    linksWithoutDocuments = List.copyOf(linksWithoutDocuments);
    if (beaconMillis < 100 || healthMaxAgeMillis < 1_000) {
      throw new IllegalArgumentException("beacon interval must be >= 0.1 s and max age >= 1 s");
    }
  }

  /** Whether peers are forbidden to publish this node's health. */
  public boolean confidential() {
    return !linksWithoutDocuments.isEmpty();
  }
}
