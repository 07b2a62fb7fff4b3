package io.echofield.swarmkit.core.health;

import io.echofield.swarmkit.core.id.Author;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Orders and dates the reports that stations have signed for a carrier (N-13). Carriers come in any
 * order, and a station's clock may be wrong. Not thread-safe.
 */
final class CarriedReports {
  /** Reports that are at most this far apart belong to one visit. */
  private static final long VISIT_MILLIS = 15 * 60_000;

  /** A station's clock may be this far ahead and still date its report. */
  private static final long AHEAD_MILLIS_MAX = 60_000;

  /** The newest signed report of each station. */
  private final SortedMap<Author, Peer> signedByAuthor = new TreeMap<>();

  /**
   * Returns a station's record after a signed report; empty if that adds nothing.
   *
   * @param signed its last-seen time is by the station's clock
   * @param memberSinceMillis when the station joined, before which no visit can have been
   */
  Optional<KnownPeer> apply(
      Optional<KnownPeer> known,
      boolean isReachable,
      Peer signed,
      long memberSinceMillis,
      long nowMillis) {
    Optional<Peer> merged = merge(known, signed, memberSinceMillis, nowMillis);
    if (isReachable) {
      KnownPeer before = known.orElseThrow();
      return merged.map(peer -> KnownPeer.of(peer).withRoute(before.via(), before.viaFeed()));
    }
    // The stamp stands still without a link, so it alone cannot tell a later drive from the van.
    Optional<Author> van =
        known
            .filter(one -> !signed.hasNewerStampThan(one.peer()) && isSameVisit(signed, one.peer()))
            .flatMap(KnownPeer::via);
    return merged.map(peer -> absent(peer).withRoute(van, false));
  }

  /**
   * Returns the state of a station whose carried report was stored before a restart. If that has
   * all readings, it stands for the signed one, because the van may still repeat its short one.
   */
  KnownPeer restore(Peer stored) {
    HealthReport report = stored.report().orElseThrow();
    if (report.readings().size() > report.shortened().readings().size()) {
      signedByAuthor.put(stored.author(), stored);
    }
    return absent(stored);
  }

  void resume(CarriedReports earlier) {
    signedByAuthor.putAll(earlier.signedByAuthor);
  }

  /** Returns the state of a visited station. Even a recent visit does not make it reachable. */
  private static KnownPeer absent(Peer station) {
    return KnownPeer.of(station).asSuspect(station.lastSeenWallMillis());
  }

  /**
   * Whether an update marks the known report as carried. A carrier with an uplink may have relayed
   * it unmarked first.
   */
  static boolean addsMarker(Peer update, Peer before) {
    return update.hasCarriedReport()
        && !before.hasCarriedReport()
        && !before.hasNewerStampThan(update)
        && update.reportedMillis() == before.reportedMillis();
  }

  private Optional<Peer> merge(
      Optional<KnownPeer> known, Peer signed, long memberSinceMillis, long nowMillis) {
    Optional<Peer> before = known.map(KnownPeer::peer);
    if (before.isPresent() && !isNewer(signed, before.get(), nowMillis)) {
      Peer relayed = before.get();
      if (!relayed.hasCarriedReport()
          || !isSameVisit(signed, relayed)
          || uptimeSeconds(signed) < uptimeSeconds(signedOfSession(signed).orElse(signed))) {
        return Optional.empty();
      }
      // Readings that an earlier signed report has filled in give way to this one's.
      Peer brief = relayed.withReport(relayed.report().map(HealthReport::shortened));
      Peer unfilled = complete(brief).equals(relayed) ? brief : relayed;
      signedByAuthor.put(signed.author(), signed);
      return Optional.of(complete(unfilled)).filter(after -> !after.equals(relayed));
    }
    signedByAuthor.put(signed.author(), signed);
    long earliest = before.map(Peer::lastSeenWallMillis).orElse(memberSinceMillis);
    long claimed = signed.lastSeenWallMillis();
    boolean isDatedByVan =
        known.filter(one -> one.via().isPresent() && isSameVisit(signed, one.peer())).isPresent();
    long visit;
    if (isBetween(claimed, earliest - VISIT_MILLIS, nowMillis)) {
      visit = Math.max(claimed, earliest);
    } else {
      visit =
          isDatedByVan
              ? earliest
                  + 1_000 * Math.max(0, uptimeSeconds(signed) - uptimeSeconds(before.orElseThrow()))
              : nowMillis;
    }
    return Optional.of(
        new Peer(
            signed.author(),
            signed.name(),
            signed.publicKey(),
            signed.session(),
            before
                .filter(one -> one.session() == signed.session())
                .map(one -> Math.max(one.counter(), signed.counter()))
                .orElse(signed.counter()),
            signed.report().map(HealthReport::markedAsCarried),
            Math.min(visit, nowMillis),
            false,
            signed.version(),
            signed.profile()));
  }

  /** Adds what a van's shortened report lacks from the signed report of the same visit. */
  Peer complete(Peer relayed) {
    Optional<Peer> signed =
        signedOfSession(relayed)
            .filter(one -> relayed.hasCarriedReport() && isSameVisit(one, relayed));
    if (signed.isEmpty()) {
      return relayed;
    }
    HealthReport full = signed.get().report().orElseThrow();
    HealthReport report =
        uptimeSeconds(relayed) <= full.uptimeSeconds()
            ? full.markedAsCarried()
            : relayed
                .report()
                .orElseThrow()
                .completedBy(full)
                .without(one -> isDelivered(one, full));
    return relayed.withReport(Optional.of(report)).withProfile(signed.get().profile());
  }

  /** A station signs its report without the overdue data that the carrier has taken. */
  private static boolean isDelivered(Reading reading, HealthReport signed) {
    return CollectReading.kindOf(reading).equals(Optional.of(CollectReading.LATE))
        && !signed.readings().contains(reading);
  }

  void forget(Author station) {
    signedByAuthor.remove(station);
  }

  private Optional<Peer> signedOfSession(Peer peer) {
    return Optional.ofNullable(signedByAuthor.get(peer.author()))
        .filter(signed -> signed.session() == peer.session());
  }

  private static boolean isNewer(Peer signed, Peer before, long nowMillis) {
    if (signed.session() == before.session()) {
      // The counter would not do: it stands still while a station has no link.
      if (before.isShutDown() || uptimeSeconds(signed) <= uptimeSeconds(before)) {
        return hasStartedSince(signed, before, nowMillis);
      }
      return true;
    }
    return signed.session() > before.session() || hasStartedSince(signed, before, nowMillis);
  }

  /** A station that was restored from a disk image repeats its sessions. */
  private static boolean hasStartedSince(Peer signed, Peer before, long nowMillis) {
    long started = signed.lastSeenWallMillis() - 1_000 * uptimeSeconds(signed);
    return started > before.lastSeenWallMillis() + VISIT_MILLIS
        && isBetween(signed.lastSeenWallMillis(), started, nowMillis);
  }

  private static boolean isSameVisit(Peer one, Peer other) {
    return one.session() == other.session()
        && 1_000 * Math.abs(uptimeSeconds(one) - uptimeSeconds(other)) <= VISIT_MILLIS;
  }

  private static boolean isBetween(long claimedMillis, long earliestMillis, long nowMillis) {
    return earliestMillis <= claimedMillis && claimedMillis <= nowMillis + AHEAD_MILLIS_MAX;
  }

  private static long uptimeSeconds(Peer peer) {
    return peer.report().map(HealthReport::uptimeSeconds).orElse(-1L);
  }
}
