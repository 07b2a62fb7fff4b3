package io.echofield.swarmkit.core.health;

import io.echofield.swarmkit.core.id.Author;
import java.util.List;
import java.util.Optional;

/**
 * A peer's state as seen by this node, with the reason for that state.
 *
 * @param label its name; with the beginning of its key where two keys use one name: {@code node-a
 *     (key 1a2b..)}
 * @param reason a short explanation of the state, for operators
 * @param sinceWallMillis when the state began, by this node's wall clock
 * @param author its key ID; empty if only the configuration names it
 * @param peer its record; empty if it never sent anything
 * @param via the member that relayed the latest report; empty if it came directly from the peer
 * @param viaFeed whether the peer is tracked through a feed, which reports every change immediately
 * @param reportedWallMillis when its newest health report came
 */
public record PeerView(
    String label,
    PeerState state,
    String reason,
    long sinceWallMillis,
    Optional<Author> author,
    Optional<Peer> peer,
    Optional<Author> via,
    boolean viaFeed,
    long reportedWallMillis) {
  /** Creates the view of a peer that is not tracked through a feed. */
  public PeerView(
      String label,
      PeerState state,
      String reason,
      long sinceWallMillis,
      Optional<Peer> peer,
      Optional<Author> via) {
    this(
        label,
        state,
        reason,
        sinceWallMillis,
        peer.map(Peer::author),
        peer,
        via,
        false,
        peer.map(Peer::lastSeenWallMillis).orElse(0L));
  }

  /** Returns a copy whose state began at another time. */
  public PeerView withSince(long wallMillis) {
    return new PeerView(
        label, state, reason, wallMillis, author, peer, via, viaFeed, reportedWallMillis);
  }

  /** Returns when the peer was last seen, or else when it joined. */
  public long lastSeenWallMillis() {
    return peer.map(Peer::lastSeenWallMillis).orElse(sinceWallMillis);
  }

  /** Returns the newest health report of the peer. */
  public Optional<HealthReport> report() {
    return peer.flatMap(Peer::report);
  }

  /** Returns the readings of the peer's latest report; empty if there is no report. */
  public List<Reading> readings() {
    return report().map(HealthReport::readings).orElse(List.of());
  }

  /** Whether the peer is out of reach, and a carrier brought its newest report. */
  public boolean isCarried() {
    return !state.isReachable() && peer.filter(Peer::hasCarriedReport).isPresent();
  }
}
