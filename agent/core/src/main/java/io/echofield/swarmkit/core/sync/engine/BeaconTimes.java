package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.sync.SyncSettings;
import io.echofield.swarmkit.core.sync.pace.BeaconPace;
import io.echofield.swarmkit.core.time.Backoff;

/**
 * Computes the beacon intervals for a link that is not a radio, in milliseconds.
 *
 * <p>Messages cost money in two places: on a metered link itself, and in the feed sent to members
 * with metered links.
 */
final class BeaconTimes {
  /** Minimum interval between beacons triggered by changes. */
  static final long CHANGE_MILLIS = 1_000;

  /** Maximum interval between full beacons. A low maximum age for health reports shortens it. */
  static final long FULL_BEACON_MILLIS = 300_000;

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

  private static final int REPAIR_FACTOR_MAX = 1_024;

  /**
   * Time for batching ledger changes on a metered link. Peers compare ledgers after about a minute.
   */
  static final long METERED_BATCH_MILLIS = 10_000;

  static final long METERED_CHANGE_MILLIS = 60_000;

  /** Interval after an early beacon on a metered link: just under a minute. */
  static final long SHORT_INTERVAL_MILLIS = 55_000;

  /** Rate-limit window for urgent beacons on a metered link, in case a state keeps changing. */
  static final long METERED_URGENT_WINDOW_MILLIS = 600_000;

  /** Minimum interval between extra beacons triggered by a degraded node. */
  static final long METERED_STATE_MILLIS = 120_000;

  /** Minimum interval between changed health documents on a metered link. */
  static final long METERED_DOCUMENT_MILLIS = 600_000;

  /** Lease renewal interval on a metered link. A lease lasts at least three such intervals. */
  static final long METERED_LEASE_MILLIS = 20_000;

  /** Time for batching ledger changes before the feed announces them. */
  static final long FEED_BATCH_MILLIS = 2_000;

  /** Minimum interval between digests in the feed. */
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
  long intervalMillis() {
    return intervalMillis(true);
  }

  private long intervalMillis(boolean idle) {
    long configured = settings().beaconMillis();
    return switch (link.limits.medium()) {
      case METERED -> Math.max(configured, Math.min(meteredMillis(), staleMillis()));
      case LAN ->
          BeaconPace.millis(
              configured, settings().healthMaxAgeMillis(), link.groupSize() + 1, idle);
      case FOLDER, RADIO -> configured;
    };
  }

  /**
   * Returns the beacon interval of a metered link. A feed uses the shortest interval of its readers
   * if that is longer.
   */
  private long meteredMillis() {
    return link.isFeed()
        ? Math.max(METERED_MILLIS, link.peers.shortestIntervalMillis())
        : link.intervalFactor * METERED_MILLIS;
  }

  /** Returns the interval after an early beacon. No node is considered lost within a minute. */
  long shortIntervalMillis() {
    boolean quick = link.limits.metered() && !link.isFeed();
    return quick ? Math.min(intervalMillis(), SHORT_INTERVAL_MILLIS) : intervalMillis(false);
  }

  /** Returns the maximum interval between full beacons. */
  long fullBeaconMillis() {
    long age = settings().healthMaxAgeMillis();
    if (link.limits.metered() && link.listening.hasNoFeed()) {
      return 0; // Without a feed, metered peers may read only retained beacons.
    }
    return link.limits.metered()
        ? Math.min(link.intervalFactor * age * 2 / 3, staleMillis())
        : Math.min(FULL_BEACON_MILLIS, age / 3);
  }

  /** Returns the minimum interval between two health documents. */
  long documentMillis(boolean changed) {
    long age = settings().healthMaxAgeMillis();
    if (link.onFreeSlowLine()) {
      return changed ? METERED_CHANGE_MILLIS : METERED_DOCUMENT_MILLIS;
    }
    return switch (link.limits.medium()) {
      case METERED -> link.intervalFactor * (changed ? METERED_DOCUMENT_MILLIS : 2 * age);
      case LAN ->
          changed || settings().publishEveryCheck()
              ? 0
              : Math.min(2 * FULL_BEACON_MILLIS, age * 2 / 3);
      case FOLDER, RADIO -> 0;
    };
  }

  /** Returns whether the health document is republished when only the ledger hash has changed. */
  boolean documentsFollowLedger() {
    return switch (link.limits.medium()) {
      case METERED -> false;
      case LAN -> settings().publishEveryCheck() || link.groupSize() <= LEDGER_DOCUMENT_PEERS_MAX;
      case FOLDER, RADIO -> true;
    };
  }

  /** Returns slightly less than the report age at which peers consider this node silent. */
  private long staleMillis() {
    return settings().healthMaxAgeMillis() / 15 * 14;
  }

  /** Returns the rate-limit window for urgent beacons. */
  long urgentWindowMillis() {
    return link.limits.metered() ? link.intervalFactor * METERED_URGENT_WINDOW_MILLIS : 0;
  }

  /** Returns the minimum interval between extra beacons triggered by a degraded node. */
  long stateChangeMillis() {
    return link.intervalFactor * METERED_STATE_MILLIS;
  }

  /** Returns the beacon interval while this node holds a lease. */
  long leaseRenewalMillis() {
    long configured = settings().beaconMillis();
    if (link.onSlowLine()) {
      // A lease lasts for four intervals or more (C-5).
      return Math.max(3 * configured, METERED_LEASE_MILLIS);
    }
    return link.limits.metered() ? Math.max(configured, METERED_LEASE_MILLIS) : configured;
  }

  /**
   * Returns the beacon interval while members hold different entries.
   *
   * @param attempts the number of beacons since the mismatch; on a metered link each doubles the
   *     interval
   */
  long repairMillis(int attempts) {
    long first = link.onSlowLine() ? SLOW_REPAIR_MILLIS : METERED_REPAIR_MILLIS;
    return link.limits.metered()
        ? Backoff.delayMillis(
            attempts + 1, first, Math.min(REPAIR_FACTOR_MAX * first, intervalMillis()))
        : settings().beaconMillis();
  }

  /** Returns how long ledger changes are batched before a beacon announces them. */
  long batchMillis() {
    if (link.isFeed()) {
      return FEED_BATCH_MILLIS;
    }
    return link.limits.metered() ? METERED_BATCH_MILLIS : 0;
  }

  /** Returns the minimum interval between beacons triggered by changes. */
  long changeMillis() {
    if (link.isFeed()) {
      return FEED_CHANGE_MILLIS;
    }
    return link.limits.metered() ? METERED_CHANGE_MILLIS : CHANGE_MILLIS;
  }
}
