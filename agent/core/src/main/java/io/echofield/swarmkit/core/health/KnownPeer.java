package io.echofield.swarmkit.core.health;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.time.ClockStep;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A peer's stored record together with its in-memory state.
 *
 * @param stateSince when the peer began to report its current state
 * @param suspectSince when the connection of its present session broke; empty if it did not
 * @param via the member that relayed the latest report; empty if it came directly from the peer
 * @param fed whether the peer is tracked through a feed, in which silence means that nothing has
 *     changed
 * @param reportedMillis when its newest health report came
 */
record KnownPeer(
    Peer peer,
    long stateSince,
    OptionalLong suspectSince,
    Optional<Author> via,
    boolean fed,
    long reportedMillis) {
  static KnownPeer of(Peer peer) {
    return new KnownPeer(
        peer,
        peer.heardWallMillis(),
        OptionalLong.empty(),
        Optional.empty(),
        false,
        peer.heardWallMillis());
  }

  KnownPeer from(Optional<Author> member, boolean inFeed) {
    return new KnownPeer(peer, stateSince, suspectSince, member, inFeed, reportedMillis);
  }

  /** Adds a newer message; fields that it leaves out keep their values. */
  KnownPeer with(Peer news, long maxAgeMillis) {
    // A shutdown notice says nothing about the next session.
    Optional<HealthReport> last = Optional.empty();
    if (news.session() == peer.session() || !peer.hasLeft()) {
      last = peer.report();
    }
    Peer merged =
        new Peer(
            news.author(),
            news.name().isEmpty() ? peer.name() : news.name(),
            news.publicKey().isEmpty() ? peer.publicKey() : news.publicKey(),
            news.session(),
            news.counter(),
            news.report().isPresent() ? news.report() : last,
            // A retained beacon without a report has no time.
            news.heardWallMillis() == 0 ? peer.heardWallMillis() : news.heardWallMillis(),
            news.goodbye(),
            news.version().isEmpty() ? peer.version() : news.version(),
            peer.profileAfter(news));
    boolean wasReachable =
        suspectSince.isEmpty() && news.heardWallMillis() - peer.heardWallMillis() <= maxAgeMillis;
    boolean sameState =
        wasReachable
            && merged.goodbye() == peer.goodbye()
            && merged
                .report()
                .map(HealthReport::state)
                .equals(peer.report().map(HealthReport::state));
    long since = sameState ? stateSince : news.heardWallMillis();
    long reported = news.report().isPresent() ? news.heardWallMillis() : reportedMillis;
    return new KnownPeer(merged, since, OptionalLong.empty(), via, fed, reported);
  }

  /** Returns a copy with a new last-seen time. */
  KnownPeer heardAt(long wallMillis) {
    return new KnownPeer(
        peer.heardAt(wallMillis), stateSince, suspectSince, via, fed, reportedMillis);
  }

  /** Returns a copy with the ledger figures of another node that has the same entries. */
  KnownPeer withLedgerOf(HealthReport other) {
    Peer same = peer.reporting(peer.report().map(report -> report.withLedgerOf(other)));
    return new KnownPeer(same, stateSince, suspectSince, via, fed, reportedMillis);
  }

  KnownPeer moved(ClockStep step) {
    OptionalLong suspect =
        suspectSince.isPresent()
            ? OptionalLong.of(step.moved(suspectSince.getAsLong()))
            : suspectSince;
    Peer same = peer.heardAt(step.moved(peer.heardWallMillis()));
    return new KnownPeer(
        same, step.moved(stateSince), suspect, via, fed, step.moved(reportedMillis));
  }

  KnownPeer cleared() {
    return new KnownPeer(peer, stateSince, OptionalLong.empty(), via, fed, reportedMillis);
  }

  KnownPeer suspect(long sinceWallMillis) {
    return new KnownPeer(
        peer, stateSince, OptionalLong.of(sinceWallMillis), via, fed, reportedMillis);
  }
}
