package io.echofield.swarmkit.core.health;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.time.ClockStep;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The retained beacons of the peers, and which of these peers are <em>pausing</em>: their turn to
 * speak has not come since the link came up (C-15). Not persisted.
 */
final class RetainedBeacons {
  /** Among up to this many peers, all speak before a broken connection makes them offline. */
  private static final int FEW_PEERS = 10;

  private final long maxAgeMillis;
  private final long reportIntervalMillis;
  private final SortedMap<Author, RetainedBeacon> beaconByPeer = new TreeMap<>();

  // For each link that is up, the peers whose beacons there were recent enough for running nodes.
  private final SortedMap<LinkName, SortedSet<Author>> recentPeersByLink = new TreeMap<>();

  RetainedBeacons(long maxAgeMillis, long reportIntervalMillis) {
    this.maxAgeMillis = maxAgeMillis;
    this.reportIntervalMillis = reportIntervalMillis;
  }

  void resume(RetainedBeacons earlier) {
    beaconByPeer.putAll(earlier.beaconByPeer);
    recentPeersByLink.putAll(earlier.recentPeersByLink);
  }

  void put(Peer peer, RetainedBeacon received) {
    // A metered peer begins with short pauses, and does not retain the beacons that lengthen them.
    RetainedBeacon beacon =
        received.isRare() ? received.withPauseOfAtLeast(reportIntervalMillis) : received;
    beaconByPeer.put(peer.author(), beacon);
    if (!peer.isShutDown() && isRecent(peer, beacon, beacon.arrivedWallMillis())) {
      recentPeersByLink.computeIfAbsent(beacon.link(), _ -> new TreeSet<>()).add(peer.author());
    }
  }

  Optional<RetainedBeacon> of(Author author) {
    return Optional.ofNullable(beaconByPeer.get(author));
  }

  void remove(Author author) {
    beaconByPeer.remove(author);
    recentPeersByLink.values().forEach(peers -> peers.remove(author));
  }

  void onLinkDown(LinkName link) {
    recentPeersByLink.remove(link);
  }

  void onClockStep(ClockStep step) {
    beaconByPeer.replaceAll((_, beacon) -> beacon.adjustedFor(step));
  }

  /** Returns the age up to which the report in a beacon counts. */
  long freshMillis(RetainedBeacon beacon) {
    return beacon.isRare() ? maxAgeMillis : reportIntervalMillis;
  }

  /** Returns a peer's beacon if the peer is pausing. */
  Optional<RetainedBeacon> ifPausing(Peer peer, long nowWallMillis) {
    return of(peer.author())
        .filter(beacon -> nowWallMillis - beacon.arrivedWallMillis() < beacon.liveWithinMillis())
        .filter(beacon -> isRecent(peer, beacon, nowWallMillis))
        .filter(beacon -> {
          SortedSet<Author> peers = recentPeersByLink.get(beacon.link());
          return peers != null
              && peers.contains(peer.author())
              && (beacon.isRare() || peers.size() > FEW_PEERS);
        });
  }

  /** A running peer renews its beacon at its first turn after the report has become old. */
  private boolean isRecent(Peer peer, RetainedBeacon beacon, long nowWallMillis) {
    long ageMillis = nowWallMillis - peer.lastSeenWallMillis();
    return ageMillis <= Math.min(maxAgeMillis, freshMillis(beacon) + beacon.liveWithinMillis());
  }
}
