package io.echofield.swarmkit.core.health;

import io.echofield.swarmkit.core.id.Author;
import java.util.List;
import java.util.Optional;

/**
 * How this node sees a peer, and why.
 *
 * @param label its name; with the beginning of its key where two keys use one name: {@code node-a
 *     (key 1a2b..)}
 * @param reason one phrase for operators
 * @param sinceWallMillis since when, by this node's wall clock
 * @param author its key ID; empty if only the configuration names it
 * @param peer its record; empty if it never sent anything
 * @param via the member that sent the newest report on it; empty if the peer did so itself
 * @param fed whether that member reports every change at once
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
    boolean fed,
    long reportedWallMillis) {
  /** The view of a peer on which nobody reports every change. */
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
        peer.map(Peer::heardWallMillis).orElse(0L));
  }

  /** Returns a copy whose state began at another time. */
  public PeerView since(long wallMillis) {
    return new PeerView(
        label, state, reason, wallMillis, author, peer, via, fed, reportedWallMillis);
  }

  /** Returns the newest health report of the peer. */
  public Optional<HealthReport> report() {
    return peer.flatMap(Peer::report);
  }

  /** Returns the readings of that report; none without one. */
  public List<Reading> readings() {
    return report().map(HealthReport::readings).orElse(List.of());
  }
}
