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
 * @param isCutOff whether the connection that broke was this node's own
 * @param via the member that relayed the latest report; empty if it came directly from the peer
 * @param viaFeed whether the peer is tracked through a feed, in which silence means that nothing
 *     has changed
 * @param reportedMillis when its newest health report came
 */
record KnownPeer(
    Peer peer,
    long stateSince,
    OptionalLong suspectSince,
    boolean isCutOff,
    Optional<Author> via,
    boolean viaFeed,
    long reportedMillis) {
  static KnownPeer of(Peer peer) {
    return new KnownPeer(
        peer,
        peer.lastSeenWallMillis(),
        OptionalLong.empty(),
        false,
        Optional.empty(),
        false,
        peer.lastSeenWallMillis());
  }

  KnownPeer withRoute(Optional<Author> member, boolean inFeed) {
    return new KnownPeer(peer, stateSince, suspectSince, isCutOff, member, inFeed, reportedMillis);
  }

  /**
   * Returns a copy updated from a newer message. Fields missing from the message keep their values.
   */
  KnownPeer mergedWith(Peer update, long maxAgeMillis) {
    // Do not carry the report of a shutdown notice over to a new session.
    Optional<HealthReport> last = Optional.empty();
    if (update.session() == peer.session() || !peer.isShutDown()) {
      last = peer.report();
    }
    Peer merged =
        new Peer(
            update.author(),
            update.name().isEmpty() ? peer.name() : update.name(),
            update.publicKey().isEmpty() ? peer.publicKey() : update.publicKey(),
            update.session(),
            update.counter(),
            update.report().isPresent() ? update.report() : last,
            // A retained beacon without a report has no timestamp, so keep the previous last-seen
            // time.
            update.lastSeenWallMillis() == 0
                ? peer.lastSeenWallMillis()
                : update.lastSeenWallMillis(),
            update.sentShutdownNotice(),
            update.version().isEmpty() ? peer.version() : update.version(),
            peer.profileAfter(update));
    boolean wasReachable =
        suspectSince.isEmpty()
            && update.lastSeenWallMillis() - peer.lastSeenWallMillis() <= maxAgeMillis;
    boolean sameState =
        wasReachable
            && merged.sentShutdownNotice() == peer.sentShutdownNotice()
            && merged
                .report()
                .map(HealthReport::state)
                .equals(peer.report().map(HealthReport::state));
    long since = sameState ? stateSince : update.lastSeenWallMillis();
    long reported = update.report().isPresent() ? update.lastSeenWallMillis() : reportedMillis;
    return new KnownPeer(merged, since, OptionalLong.empty(), false, via, viaFeed, reported);
  }

  /** Returns a copy with a new last-seen time. */
  KnownPeer withLastSeen(long wallMillis) {
    return new KnownPeer(
        peer.withLastSeen(wallMillis),
        stateSince,
        suspectSince,
        isCutOff,
        via,
        viaFeed,
        reportedMillis);
  }

  /** Returns a copy with the ledger figures of another node that has the same entries. */
  KnownPeer withLedgerOf(HealthReport other) {
    Peer same = peer.withReport(peer.report().map(report -> report.withLedgerOf(other)));
    return new KnownPeer(same, stateSince, suspectSince, isCutOff, via, viaFeed, reportedMillis);
  }

  KnownPeer adjustedFor(ClockStep step) {
    OptionalLong suspect =
        suspectSince.isPresent()
            ? OptionalLong.of(step.adjust(suspectSince.getAsLong()))
            : suspectSince;
    Peer same = peer.withLastSeen(step.adjust(peer.lastSeenWallMillis()));
    return new KnownPeer(
        same,
        step.adjust(stateSince),
        suspect,
        isCutOff,
        via,
        viaFeed,
        step.adjust(reportedMillis));
  }

  KnownPeer withoutSuspicion() {
    return new KnownPeer(
        peer, stateSince, OptionalLong.empty(), false, via, viaFeed, reportedMillis);
  }

  KnownPeer asSuspect(long sinceWallMillis) {
    return new KnownPeer(
        peer, stateSince, OptionalLong.of(sinceWallMillis), false, via, viaFeed, reportedMillis);
  }

  KnownPeer asCutOff(long sinceWallMillis) {
    return new KnownPeer(
        peer, stateSince, OptionalLong.of(sinceWallMillis), true, via, viaFeed, reportedMillis);
  }
}
