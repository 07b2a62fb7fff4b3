package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.sync.Listening;
import java.util.Optional;

/**
 * Chooses which channels a metered link subscribes to.
 *
 * <p>The link normally receives only the feed. If no node sends one, for example because all others
 * have metered links too, the retained tails bring new entries, and from time to time the node
 * listens to everything until it has caught up. On a slow line that costs nothing it keeps
 * listening, because all tails could fill the line for hours. Not thread-safe.
 */
final class ListeningSender implements MessageSender {
  /**
   * Timeout for a feed to appear. Its sender answers a new member within about 2 s, or later on a
   * slow line.
   */
  static final long FEED_TIMEOUT_MILLIS = 15_000;

  /** Timeout for the feed's answer to an urgent beacon. */
  static final long ANSWER_TIMEOUT_MILLIS = 4_000;

  /** Grace period for an overdue feed message. It is short because the connection is reliable. */
  private static final long FEED_GRACE_MILLIS = 20_000;

  /**
   * Quiet period after which this node counts as caught up, provided that a member is in sync with
   * it.
   */
  static final long CAUGHT_UP_MILLIS = 5_000;

  /** Maximum time to stay subscribed to everything while waiting for a member to be in sync. */
  static final long LISTEN_ALL_MILLIS_MAX = 120_000;

  private final LinkSession link;
  // State of the current connection.
  private Listening mode = Listening.FEED;
  private long modeStartMono;
  private boolean inSync;
  private Optional<Author> peerAhead = Optional.empty();
  private boolean feedSeen;
  private long dueMono = NEVER;
  private long leftFeedMono;
  private long feedBeaconMono = -NEVER;

  ListeningSender(LinkSession link) {
    this.link = link;
  }

  @Override
  public void linkUp(long nowMono) {
    mode = Listening.FEED;
    modeStartMono = nowMono;
    feedSeen = false;
    boolean metered = link.limits.metered() && !link.isFeed();
    dueMono = metered ? nowMono + FEED_TIMEOUT_MILLIS + link.lagMillis() : NEVER;
    if (metered) {
      // Reset the subscriptions of the previous connection.
      link.context.host().listen(link.name, mode);
    }
  }

  /** Whether no feed message has arrived since the link came up. */
  boolean awaitsFirstFeedMessage() {
    return !feedSeen;
  }

  /** Whether a node sends a feed on this link. */
  boolean readsFeed() {
    return feedSeen && mode == Listening.FEED;
  }

  /** Whether no node sends a feed on this link. */
  boolean hasNoFeed() {
    return mode != Listening.FEED;
  }

  /**
   * Records a feed message, and switches to receiving only the feed.
   *
   * @param pauseMillis the time until the next feed message, if announced; otherwise 0
   * @return whether the link was receiving more than the feed until now
   */
  boolean onFeedMessage(long pauseMillis, long nowMono) {
    boolean switches = mode != Listening.FEED;
    if (dueMono != NEVER) {
      feedSeen = true;
      feedBeaconMono = pauseMillis > 0 ? nowMono : feedBeaconMono;
      switchTo(Listening.FEED, nowMono);
      dueMono =
          Math.max(
              dueMono,
              nowMono
                  + Math.max(FEED_TIMEOUT_MILLIS, pauseMillis + FEED_GRACE_MILLIS)
                  + link.lagMillis());
    }
    return switches;
  }

  /** Records that a member may hold entries that are missing here. */
  void onPeerAhead(Author member) {
    peerAhead = Optional.of(member);
  }

  /**
   * Records that a member is in sync with this node. A metered member may simply lack the same
   * entries.
   */
  void onPeerInSync(Author member, boolean metered, long nowMono) {

    peerAhead = peerAhead.filter(other -> metered && !other.equals(member));
    if (peerAhead.isPresent()) {
      return;
    }
    inSync = true;
    if (mode == Listening.ALL) {
      dueMono = Math.min(dueMono, Math.max(nowMono, link.lastEntryMono + CAUGHT_UP_MILLIS));
    }
  }

  /**
   * Ensures that peers' announcements arrive within seconds. Temporarily subscribes to all channels
   * unless the feed's sender answers the current beacon.
   */
  void ensureReceiving(long nowMono) {
    ensureReceiving(ANSWER_TIMEOUT_MILLIS, nowMono);
  }

  /** Subscribes to all channels unless a feed message arrives soon. */
  void expectFeed(long nowMono) {
    if (mode == Listening.FEED) {
      ensureReceiving(FEED_TIMEOUT_MILLIS, nowMono);
    }
  }

  /**
   * Whether everything that peers wrote before the given time has arrived or been announced.
   * Silence is not enough, because the feed may have ended.
   */
  boolean hasReceivedUpTo(long mono, long nowMono) {

    return mode == Listening.FEED
        ? feedBeaconMono > mono
        : nowMono - leftFeedMono >= FEED_TIMEOUT_MILLIS;
  }

  /**
   * Handles the loss of the feed's sender. Another capable node, if there is one, takes over soon.
   */
  void onFeedEnded(long nowMono) {
    ensureReceiving(FEED_TIMEOUT_MILLIS, nowMono);
  }

  private void ensureReceiving(long waitMillis, long nowMono) {
    if (mode == Listening.FEED) {
      dueMono = Math.min(dueMono, nowMono + waitMillis + link.roundTripLagMillis());
    } else if (mode == Listening.TAILS) {
      dueMono = nowMono;
    }
  }

  @Override
  public long dueMono() {
    return dueMono;
  }

  @Override
  public void sendDue(long nowMono) {
    boolean receives = nowMono - link.lastEntryMono < CAUGHT_UP_MILLIS;
    boolean awaitsSync = !inSync && nowMono - modeStartMono < LISTEN_ALL_MILLIS_MAX;
    if (mode != Listening.ALL) {
      switchTo(Listening.ALL, nowMono);
      inSync = false;
      peerAhead = Optional.empty();
      dueMono = nowMono + LISTEN_ALL_MILLIS_MAX;
    } else if (link.onFreeSlowLine()) {
      dueMono = nowMono + pollIntervalMillis();
    } else if (receives || awaitsSync) {
      dueMono = nowMono + CAUGHT_UP_MILLIS;
    } else {
      switchTo(Listening.TAILS, nowMono);
      dueMono = nowMono + pollIntervalMillis();
    }
  }

  /** Returns the interval at which the link subscribes to everything if there is no feed. */
  long pollIntervalMillis() {
    return link.context.settings().healthMaxAgeMillis() / 2;
  }

  private void switchTo(Listening newMode, long nowMono) {
    if (mode != newMode) {
      boolean leavesFeed = mode == Listening.FEED;
      link.tailFetcher.stop();
      mode = newMode;
      modeStartMono = nowMono;
      link.context.host().listen(link.name, newMode);
      if (leavesFeed) {
        leftFeedMono = nowMono;
        // Without a feed, peers may receive only this node's retained messages.
        link.head.scheduleNow(nowMono);
        link.tail.scheduleNow(nowMono);
      }
    }
  }
}
