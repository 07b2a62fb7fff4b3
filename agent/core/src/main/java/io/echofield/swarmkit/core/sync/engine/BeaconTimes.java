package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.sync.SyncSettings;
import io.echofield.swarmkit.core.sync.pace.BeaconPace;

/**
 * Computes the beacon intervals for a link that is not a radio, in milliseconds.
 *
 * <p>On a metered link each message costs money, on both sides of it: on the link itself, and in
 * the feed that one node sends for members with such links.
 */
final class BeaconTimes {
  /** Shortest time between two beacons after changes. */
  static final long CHANGE_MILLIS = 1_000;

  /** Maximum interval between full beacons. A low maximum age for health reports shortens it. */
  static final long COMPLETE_MILLIS = 300_000;

  /**
   * Beacon interval on a metered link. Most networks keep an idle connection open for this long.
   */
  static final long METERED_MILLIS = 285_000;

  /**
   * Delay of the first beacon after a digest mismatch on a metered link. The feed's sender answers
   * it.
   */
  static final long METERED_REPAIR_MILLIS = 2_000;

  /**
   * Delay of the first beacon after a digest mismatch on a slow line, where the answer takes
   * longer.
   */
  private static final long SLOW_REPAIR_MILLIS = 20_000;

  private static final int DOUBLINGS_MAX = 10;

  /**
   * Time for batching ledger changes on a metered link. Peers compare ledgers after about a minute.
   */
  static final long METERED_GATHER_MILLIS = 10_000;

  static final long METERED_CHANGE_MILLIS = 60_000;

  /** Interval after an early beacon on a metered link: just under a minute. */
  static final long QUICK_MILLIS = 55_000;

  /** Rate-limit window for urgent beacons on a metered link, in case a state keeps changing. */
  static final long METERED_NEWS_MILLIS = 600_000;

  /** Shortest time between two beacons that are early because of a degraded node. */
  static final long METERED_STATE_MILLIS = 120_000;

  /** Minimum interval between changed health documents on a metered link. */
  static final long METERED_DOCUMENT_MILLIS = 600_000;

  /** Lease renewal interval on a metered link. A lease lasts at least three such intervals. */
  static final long METERED_LEASE_MILLIS = 20_000;

  /** Time for batching ledger changes before the feed announces them. */
  static final long FEED_GATHER_MILLIS = 2_000;

  /** Shortest time between two digests in the feed. */
  static final long FEED_CHANGE_MILLIS = 10_000;

  /**
   * Maximum number of peers up to which a ledger change republishes the health document. All nodes
   * receive each other's documents, so the cost is quadratic.
   */
  private static final int LEDGER_DOCUMENT_PEERS_MAX = 3;

  private final LinkSession link;

  BeaconTimes(LinkSession link) {
    this.link = link;
  }

  private SyncSettings settings() {
    return link.context.settings();
  }

  /** Returns the pause until the next periodic beacon while nothing changes. */
  long pauseMillis() {
    return pauseMillis(true);
  }

  private long pauseMillis(boolean calm) {
    long usual = settings().beaconMillis();
    return switch (link.limits.medium()) {
      case METERED -> Math.max(usual, Math.min(meteredMillis(), staleMillis()));
      case LAN ->
          BeaconPace.millis(
              usual,
              settings().healthMaxAgeMillis(),
              link.groupSize() + 1,
              link.peers.anyEarlier(),
              calm);
      case FOLDER, RADIO -> usual;
    };
  }

  /**
   * Returns the beacon interval of a metered link. A feed uses the shortest interval of its readers
   * if that is longer.
   */
  private long meteredMillis() {
    return link.isFeed()
        ? Math.max(METERED_MILLIS, link.peers.shortestPauseMillis())
        : link.slower * METERED_MILLIS;
  }

  /** Returns the interval after an early beacon. No node is considered lost within a minute. */
  long quickMillis() {
    boolean quick = link.limits.metered() && !link.isFeed();
    return quick ? Math.min(pauseMillis(), QUICK_MILLIS) : pauseMillis(false);
  }

  /** Returns the maximum interval between full beacons. */
  long completeMillis() {
    long age = settings().healthMaxAgeMillis();
    if (link.limits.metered() && link.listening.unfed()) {
      return 0; // Without a feed, metered peers may read only retained beacons.
    }
    return link.limits.metered()
        ? Math.min(link.slower * age * 2 / 3, staleMillis())
        : Math.min(COMPLETE_MILLIS, age / 3);
  }

  /** Returns the minimum interval between two health documents. */
  long documentMillis(boolean news) {
    long age = settings().healthMaxAgeMillis();
    if (link.onFreeSlowLine()) {
      return news ? METERED_CHANGE_MILLIS : METERED_DOCUMENT_MILLIS;
    }
    return switch (link.limits.medium()) {
      case METERED -> link.slower * (news ? METERED_DOCUMENT_MILLIS : 2 * age);
      case LAN ->
          news || settings().everyDocument() ? 0 : Math.min(2 * COMPLETE_MILLIS, age * 2 / 3);
      case FOLDER, RADIO -> 0;
    };
  }

  /** Returns whether a new ledger hash alone renews the health document. */
  boolean documentsFollowLedger() {
    return switch (link.limits.medium()) {
      case METERED -> false;
      case LAN -> settings().everyDocument() || link.groupSize() <= LEDGER_DOCUMENT_PEERS_MAX;
      case FOLDER, RADIO -> true;
    };
  }

  /** Returns slightly less than the report age at which peers consider this node silent. */
  private long staleMillis() {
    return settings().healthMaxAgeMillis() / 15 * 14;
  }

  /** Returns the rate-limit window for urgent beacons. */
  long newsMillis() {
    return link.limits.metered() ? link.slower * METERED_NEWS_MILLIS : 0;
  }

  /** Returns the shortest time between two beacons that are early because of a degraded node. */
  long stateMillis() {
    return link.slower * METERED_STATE_MILLIS;
  }

  /** Returns the beacon interval while this node holds a lease. */
  long leaseMillis() {
    long usual = settings().beaconMillis();
    if (link.onSlowLine()) {
      // A lease lasts for four intervals or more (C-5).
      return Math.max(3 * usual, METERED_LEASE_MILLIS);
    }
    return link.limits.metered() ? Math.max(usual, METERED_LEASE_MILLIS) : usual;
  }

  /**
   * Returns the beacon interval while members hold different entries.
   *
   * @param vain the number of beacons since the mismatch; on a metered link each doubles the
   *     interval
   */
  long repairMillis(int vain) {
    long first = link.onSlowLine() ? SLOW_REPAIR_MILLIS : METERED_REPAIR_MILLIS;
    return link.limits.metered()
        ? Math.min(first << Math.min(vain, DOUBLINGS_MAX), pauseMillis())
        : settings().beaconMillis();
  }

  /** Returns how long to wait for further changes of the entries before a beacon shows them. */
  long gatherMillis() {
    if (link.isFeed()) {
      return FEED_GATHER_MILLIS;
    }
    return link.limits.metered() ? METERED_GATHER_MILLIS : 0;
  }

  /** Returns the shortest time between two beacons after changes. */
  long changeMillis() {
    if (link.isFeed()) {
      return FEED_CHANGE_MILLIS;
    }
    return link.limits.metered() ? METERED_CHANGE_MILLIS : CHANGE_MILLIS;
  }
}
