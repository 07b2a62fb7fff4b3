package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.sync.SyncSettings;

/**
 * Tracks whether this node is catching up on one link: a backlog has started to arrive and more may
 * follow (C-18). This matters because a backlog delivers a task's creation before its result.
 *
 * <p>Not thread-safe; times are monotonic milliseconds.
 */
public final class CatchUp {
  /** Minimum silence after which all retained messages or answers are assumed to have arrived. */
  public static final long QUIET_MILLIS = 10_000;

  /**
   * Required silence as a multiple of the longest gap between arrivals so far, to allow for slow
   * lines.
   */
  private static final int QUIET_GAP_FACTOR = 4;

  /**
   * Required silence in beacon intervals. With more logs than a HEAD lists, each beacon starts
   * another round of requests.
   */
  private static final int QUIET_BEACONS = 2;

  /**
   * Number of beacon intervals without a new entry after which the node stops waiting for announced
   * entries.
   */
  private static final int GIVE_UP_BEACONS = 18;

  private static final long GIVE_UP_MILLIS_MIN = 180_000;

  /** Timeout for announced entries on a radio or slow line, as a multiple of the link's delay. */
  private static final int GIVE_UP_DELAYS = 4;

  /**
   * Maximum catch-up time on a constantly busy radio link, provided that no entries are missing.
   */
  public static final long RADIO_MILLIS_MAX = 3_600_000;

  /** Number of missing entries from which peers are told not to wait for this node. */
  private static final long FAR_BEHIND_ENTRIES = 256;

  private final LinkSession link;

  // State of the current connection.
  private boolean reconciling;
  private boolean isBehind;
  private boolean farBehind;
  private boolean peerListedAll;
  private boolean hasLivePeer;
  private boolean hasReconciled;
  private long announcedLiveCount;
  private long upMono;
  private long startMono;
  private long progressMono;
  private long longestPauseMillis;

  // State that survives a reconnect.
  private long endedMono = -MessageSender.NEVER / 2;

  CatchUp(LinkSession link) {
    this.link = link;
  }

  void linkUp(long nowMono) {
    // If the connection was lost while a backlog was arriving, the node is still behind.
    upMono = nowMono;
    hasLivePeer = false;
    hasReconciled = false;
    announcedLiveCount = isBehind ? announcedLiveCount : 0;
    startReconciliation(nowMono);
  }

  /** Begins a reconciliation: until its end, each new entry may be part of a backlog. */
  private void startReconciliation(long nowMono) {
    startMono = reconciling || isBehind ? startMono : nowMono;
    reconciling = true;
    peerListedAll = false;
    progressMono = nowMono;
    longestPauseMillis = 0;
  }

  /** Whether this node has received part of a backlog and may still lack the rest. */
  public boolean isBehind() {
    return isBehind;
  }

  /** Whether this node is {@link #isBehind} by a long backlog. */
  public boolean isFarBehind() {
    return farBehind;
  }

  /** Whether the link's initial reconciliation is in progress, or a backlog is still arriving. */
  public boolean isInProgress() {
    return isBehind || (reconciling && link.up);
  }

  /** Whether a reconciliation with a reachable peer has ended since the link came up. */
  public boolean hasReconciled() {
    return hasReconciled;
  }

  /** Returns when the link came up. */
  public long upMono() {
    return upMono;
  }

  /** Returns when the current catch-up started. */
  public long startMono() {
    return startMono;
  }

  /** Returns when the last catch-up ended. */
  public long endedMono() {
    return endedMono;
  }

  /**
   * Records the size of a peer's live set from its beacon, and whether that set equals this node's.
   */
  void onBeacon(long liveCount, boolean equal, boolean live, long nowMono) {
    if (live && !hasLivePeer) {
      hasLivePeer = true;
      announcedLiveCount =
          0; // Discard counts from retained beacons, whose senders may never return.
    }
    if (live || !hasLivePeer) {
      announcedLiveCount = Math.max(announcedLiveCount, liveCount);
    }
    if (live && equal && link.context.ledger().floor().exists()) {
      // Peers announce higher counts until they have pruned the entries that the floor covers.
      announcedLiveCount = liveCount;
    }
    if (live && equal) {
      peerListedAll = true;
      hasReconciled |= !isInProgress();
    } else if (live && link.limits.radio() && !reconciling) {
      startReconciliation(
          nowMono); // On a radio link, missing entries also arrive without a request.
    }
  }

  /** Records that a reachable peer has listed all of its logs. */
  void onAllLogsListed() {
    hasLivePeer = true;
    peerListedAll = true;
    hasReconciled |= !isInProgress() && !hasMissingEntries();
  }

  /**
   * Records the arrival of new entries.
   *
   * @param requested whether this node had asked for any
   */
  void onEntriesArrived(boolean retained, boolean requested, long nowMono) {
    if (retained && !reconciling) {
      startReconciliation(nowMono);
    } else if (requested && !isInProgress()) {
      startMono = nowMono;
      progressMono = nowMono;
      longestPauseMillis = 0;
    }
    if (!isBehind || retained || requested || link.limits.radio()) {
      longestPauseMillis = Math.max(longestPauseMillis, nowMono - progressMono);
      progressMono = nowMono;
    }
    isBehind |= reconciling || requested;
  }

  /** Ends the catch-up once all announced entries have arrived or the wait has timed out. */
  void update(long nowMono) {
    if (isInProgress() && nowMono >= dueMono()) {
      hasReconciled |= hasLivePeer;
      reconciling = false;
      isBehind = false;
      announcedLiveCount = 0;
      endedMono = nowMono;
    }
    farBehind = isBehind && (farBehind || missingEntries() >= FAR_BEHIND_ENTRIES);
  }

  /** Returns when {@link #update} ends the catch-up, unless something arrives. */
  long dueMono() {
    if (!isInProgress()) {
      return MessageSender.NEVER;
    } else if (hasMissingEntries() || !link.up) {
      return progressMono + giveUpMillis();
    } else if (peerListedAll || !reconciling) {
      return progressMono;
    }
    long quietMono = progressMono + Math.min(quietMillis(), giveUpMillis());
    return link.limits.radio() ? Math.min(quietMono, startMono + RADIO_MILLIS_MAX) : quietMono;
  }

  /** Whether peers have announced entries that are missing here. */
  public boolean hasMissingEntries() {
    return missingEntries() > 0;
  }

  private long missingEntries() {
    return Math.max(
        announcedLiveCount - link.context.ledger().live().count(),
        link.wants.missingEntries(hasLivePeer));
  }

  private long quietMillis() {
    if (link.limits.radio()) {
      return link.delayMillis();
    }
    long rounds = hasLivePeer ? QUIET_BEACONS * link.context.settings().beaconMillis() : 0;
    long first =
        link.limits.metered() ? ListeningSender.FEED_TIMEOUT_MILLIS + QUIET_MILLIS : QUIET_MILLIS;
    return Math.max(
        Math.max(first + link.roundTripLagMillis(), rounds), QUIET_GAP_FACTOR * longestPauseMillis);
  }

  private long giveUpMillis() {
    long base = giveUpMillis(link.context.settings());
    return link.limits.radio() || link.onSlowLine()
        ? Math.max(base, GIVE_UP_DELAYS * link.delayMillis())
        : base;
  }

  /**
   * Returns how long a node waits for entries or a peer while nothing arrives: 3 min by default.
   */
  public static long giveUpMillis(SyncSettings settings) {
    return Math.max(GIVE_UP_MILLIS_MIN, GIVE_UP_BEACONS * settings.beaconMillis());
  }
}
