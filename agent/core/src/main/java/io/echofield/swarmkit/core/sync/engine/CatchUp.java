package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.sync.SyncSettings;

/**
 * Knows whether this node is catching up on one link: a backlog has begun to arrive, and more of it
 * may follow (C-18). A backlog brings the creation of a task before its end.
 *
 * <p>One thread; times are monotonic milliseconds.
 */
public final class CatchUp {
  /** Shortest silence after which the retained messages, or all answers, are taken to be over. */
  public static final long QUIET_MILLIS = 10_000;

  /** On a slow line the silence must be this many times the longest pause so far. */
  private static final int QUIET_PAUSES = 4;

  /** With more logs than a HEAD names, each beacon begins another round of requests. */
  private static final int QUIET_BEACONS = 2;

  /** The node gives up on announced entries after this many beacon intervals without one. */
  private static final int GIVE_UP_BEACONS = 18;

  private static final long GIVE_UP_MILLIS_MIN = 180_000;

  /** The same by radio and on a slow line, in delays of the link. */
  private static final int GIVE_UP_DELAYS = 4;

  /** A radio that is never quiet counts as caught up after this time, if nothing is missing. */
  public static final long RADIO_MILLIS_MAX = 3_600_000;

  /** With fewer missing entries, peers may as well wait for this node. */
  private static final long FAR_BEHIND_ENTRIES = 256;

  private final LinkSession link;

  // while the link is up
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

  // while the process runs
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

  /** Begins a comparison: until its end, each new entry may be part of a backlog. */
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

  /** Whether the first comparison on this link is under way, or a later one brings a backlog. */
  public boolean unsure() {
    return behind || (meeting && link.up);
  }

  /** Whether a comparison with a reachable peer has ended since the link came up. */
  public boolean compared() {
    return compared;
  }

  /** Returns when the link came up. */
  public long upMono() {
    return upMono;
  }

  /** Returns since when {@link #unsure} holds. */
  public long sinceMono() {
    return sinceMono;
  }

  /** Returns when {@link #unsure} last ended. */
  public long endedMono() {
    return endedMono;
  }

  /** Takes the number of LIVE entries that a peer announces, and whether it holds the same. */
  void beacon(long liveCount, boolean equal, boolean live, long nowMono) {
    if (live && !heardLive) {
      heardLive = true;
      announcedLive = 0; // a retained beacon may be from a node that never returns
    }
    if (live || !heardLive) {
      announcedLive = Math.max(announcedLive, liveCount);
    }
    if (live && equal && link.context.ledger().floor().exists()) {
      announcedLive = liveCount; // peers announce more until they have removed what it forgets
    }
    if (live && equal) {
      shownAll = true;
      compared |= !unsure();
    } else if (live && link.limits.radio() && !meeting) {
      meet(nowMono); // by radio, missing entries also come without a request
    }
  }

  /** Notes that a reachable peer has listed all of its logs. */
  void listedAll() {
    heardLive = true;
    shownAll = true;
    compared |= !unsure() && !lacks();
  }

  /**
   * Notes entries of which some were new.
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

  /** Ends the comparison if the node has what peers announced, or has given up on it. */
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

  /** Returns when {@link #update} ends the comparison, unless something arrives. */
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
