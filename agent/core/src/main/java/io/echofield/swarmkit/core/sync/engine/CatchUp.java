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
  private static final int QUIET_PAUSES = 4;

  /**
   * Required silence in beacon intervals. With more logs than a HEAD lists, each beacon starts
   * another round of requests.
   */
  private static final int QUIET_BEACONS = 2;

  /** The node gives up on announced entries after this many beacon intervals without one. */
  private static final int GIVE_UP_BEACONS = 18;

  private static final long GIVE_UP_MILLIS_MIN = 180_000;

  /** Timeout for announced entries on a radio or slow line, as a multiple of the link's delay. */
  private static final int GIVE_UP_DELAYS = 4;

  /** A radio that is never quiet counts as caught up after this time, if nothing is missing. */
  public static final long RADIO_MILLIS_MAX = 3_600_000;

  /** Number of missing entries from which peers are told not to wait for this node. */
  private static final long FAR_BEHIND_ENTRIES = 256;

  private final LinkSession link;

  // State of the current connection.
  private boolean meeting;
  private boolean behind;
  private boolean farBehind;
  private boolean shownAll;
  private boolean heardLive;
  private boolean compared;
  private long announcedLive;
  private long upMono;
  private long sinceMono;
  private long progressMono;
  private long longestPauseMillis;

  // State that survives a reconnect.
  private long endedMono = -MessageSender.NEVER / 2;

  CatchUp(LinkSession link) {
    this.link = link;
  }

  void linkUp(long nowMono) {
    // A backlog that a lost connection interrupted is still incomplete.
    upMono = nowMono;
    heardLive = false;
    compared = false;
    announcedLive = behind ? announcedLive : 0;
    meet(nowMono);
  }

  /** Begins a reconciliation: until its end, each new entry may be part of a backlog. */
  private void meet(long nowMono) {
    sinceMono = meeting || behind ? sinceMono : nowMono;
    meeting = true;
    shownAll = false;
    progressMono = nowMono;
    longestPauseMillis = 0;
  }

  /** Whether entries have arrived whose successors may still be missing. */
  public boolean behind() {
    return behind;
  }

  /** Whether this node is {@link #behind} by a long backlog. */
  public boolean farBehind() {
    return farBehind;
  }

  /**
   * Whether the first reconciliation on this link is under way, or a later one brings a backlog.
   */
  public boolean unsure() {
    return behind || (meeting && link.up);
  }

  /** Whether a reconciliation with a reachable peer has ended since the link came up. */
  public boolean compared() {
    return compared;
  }

  /** Returns when the link came up. */
  public long upMono() {
    return upMono;
  }

  /** Returns when the current catch-up started. */
  public long sinceMono() {
    return sinceMono;
  }

  /** Returns when the last catch-up ended. */
  public long endedMono() {
    return endedMono;
  }

  /**
   * Records the size of a peer's live set from its beacon, and whether that set equals this node's.
   */
  void beacon(long liveCount, boolean equal, boolean live, long nowMono) {
    if (live && !heardLive) {
      heardLive = true;
      announcedLive = 0; // Discard counts from retained beacons, whose senders may never return.
    }
    if (live || !heardLive) {
      announcedLive = Math.max(announcedLive, liveCount);
    }
    if (live && equal && link.context.ledger().floor().exists()) {
      // Peers announce higher counts until they have pruned the entries that the floor covers.
      announcedLive = liveCount;
    }
    if (live && equal) {
      shownAll = true;
      compared |= !unsure();
    } else if (live && link.limits.radio() && !meeting) {
      meet(nowMono); // On a radio link, missing entries also arrive without a request.
    }
  }

  /** Notes that a reachable peer has listed all of its logs. */
  void listedAll() {
    heardLive = true;
    shownAll = true;
    compared |= !unsure() && !lacks();
  }

  /**
   * Records the arrival of new entries.
   *
   * @param requested whether this node had asked for any
   */
  void arrived(boolean retained, boolean requested, long nowMono) {
    if (retained && !meeting) {
      meet(nowMono);
    } else if (requested && !unsure()) {
      sinceMono = nowMono;
      progressMono = nowMono;
      longestPauseMillis = 0;
    }
    if (!behind || retained || requested || link.limits.radio()) {
      longestPauseMillis = Math.max(longestPauseMillis, nowMono - progressMono);
      progressMono = nowMono;
    }
    behind |= meeting || requested;
  }

  /** Ends the catch-up if the node has what peers announced, or has given up on it. */
  void update(long nowMono) {
    if (unsure() && nowMono >= dueMono()) {
      compared |= heardLive;
      meeting = false;
      behind = false;
      announcedLive = 0;
      endedMono = nowMono;
    }
    farBehind = behind && (farBehind || missingEntries() >= FAR_BEHIND_ENTRIES);
  }

  /** Returns when {@link #update} ends the catch-up, unless something arrives. */
  long dueMono() {
    if (!unsure()) {
      return MessageSender.NEVER;
    } else if (lacks() || !link.up) {
      return progressMono + giveUpMillis();
    } else if (shownAll || !meeting) {
      return progressMono;
    }
    long quietMono = progressMono + Math.min(quietMillis(), giveUpMillis());
    return link.limits.radio() ? Math.min(quietMono, sinceMono + RADIO_MILLIS_MAX) : quietMono;
  }

  /** Whether peers have announced entries that are missing here. */
  public boolean lacks() {
    return missingEntries() > 0;
  }

  private long missingEntries() {
    return Math.max(
        announcedLive - link.context.ledger().live().count(), link.wants.missingEntries(heardLive));
  }

  private long quietMillis() {
    if (link.limits.radio()) {
      return link.delayMillis();
    }
    long rounds = heardLive ? QUIET_BEACONS * link.context.settings().beaconMillis() : 0;
    long first = link.limits.metered() ? ListeningSender.FEED_MILLIS + QUIET_MILLIS : QUIET_MILLIS;
    return Math.max(
        Math.max(first + link.roundTripLagMillis(), rounds), QUIET_PAUSES * longestPauseMillis);
  }

  private long giveUpMillis() {
    long usual = giveUpMillis(link.context.settings());
    return link.limits.radio() || link.onSlowLine()
        ? Math.max(usual, GIVE_UP_DELAYS * link.delayMillis())
        : usual;
  }

  /**
   * Returns how long a node waits for entries or a peer while nothing arrives: 3 min by default.
   */
  public static long giveUpMillis(SyncSettings settings) {
    return Math.max(GIVE_UP_MILLIS_MIN, GIVE_UP_BEACONS * settings.beaconMillis());
  }
}
