package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.sync.Listening;
import java.util.Optional;

/**
 * Decides what a metered link receives.
 *
 * <p>The link normally receives only the feed. If no node sends one, because all others are of an
 * earlier release or have metered links too, the retained tails bring new entries, and from time to
 * time the node listens to everything until it has caught up. On a slow line that costs nothing it
 * keeps listening, because all tails could fill the line for hours. Not thread-safe.
 */
final class ListeningSender implements MessageSender {
  /**
   * Timeout for a feed to appear. Its sender answers a new member within about 2 s, or later on a
   * slow line.
   */
  static final long FEED_MILLIS = 15_000;

  /** Timeout for the feed's answer to an urgent beacon. */
  static final long ANSWER_MILLIS = 4_000;

  /** Grace period for an overdue feed message. It is short because the connection is reliable. */
  private static final long LATE_MILLIS = 20_000;

  /**
   * Time without new entries after which the node has caught up, once a member is in sync with it.
   */
  static final long CAUGHT_UP_MILLIS = 5_000;

  /** Maximum time to stay subscribed to everything while waiting for a member to be in sync. */
  static final long ALL_MILLIS_MAX = 120_000;

  private final LinkSession link;
  // State of the current connection.
  private Listening listening = Listening.FEED;
  private long sinceMono;
  private boolean agreed;
  private Optional<Author> ahead = Optional.empty();
  private boolean fed;
  private long dueMono = NEVER;
  private long leftFeedMono;
  private long feedBeaconMono = -NEVER;

  ListeningSender(LinkSession link) {
    this.link = link;
  }

  @Override
  public void linkUp(long nowMono) {
    listening = Listening.FEED;
    sinceMono = nowMono;
    fed = false;
    boolean metered = link.limits.metered() && !link.isFeed();
    dueMono = metered ? nowMono + FEED_MILLIS + link.lagMillis() : NEVER;
    if (metered) {
      // Reset the subscriptions of the previous connection.
      link.context.host().listen(link.name, listening);
    }
  }

  /** Whether no feed message has arrived since the link came up. */
  boolean begins() {
    return !fed;
  }

  /** Whether a node sends a feed here. */
  boolean isFed() {
    return fed && listening == Listening.FEED;
  }

  /** Whether no node sends a feed here. */
  boolean unfed() {
    return listening != Listening.FEED;
  }

  /**
   * Records a feed message, and switches to receiving only the feed.
   *
   * @param pauseMillis the time until the next feed message, if announced; otherwise 0
   * @return whether the link was receiving more than the feed until now
   */
  boolean fed(long pauseMillis, long nowMono) {
    boolean turns = listening != Listening.FEED;
    if (dueMono != NEVER) {
      fed = true;
      feedBeaconMono = pauseMillis > 0 ? nowMono : feedBeaconMono;
      turn(Listening.FEED, nowMono);
      dueMono =
          Math.max(
              dueMono,
              nowMono + Math.max(FEED_MILLIS, pauseMillis + LATE_MILLIS) + link.lagMillis());
    }
    return turns;
  }

  /** Notes that a member may hold entries that are missing here. */
  void mayHaveMore(Author member) {
    ahead = Optional.of(member);
  }

  /**
   * Records that a member is in sync with this node. A metered member may simply lack the same
   * entries.
   */
  void agreed(Author member, boolean metered, long nowMono) {

    ahead = ahead.filter(other -> metered && !other.equals(member));
    if (ahead.isPresent()) {
      return;
    }
    agreed = true;
    if (listening == Listening.ALL) {
      dueMono = Math.min(dueMono, Math.max(nowMono, link.lastEntryMono + CAUGHT_UP_MILLIS));
    }
  }

  /**
   * Makes sure that announcements of others arrive in the next seconds: listens to everything for a
   * while, unless the node that sends the feed answers the beacon that is sent now.
   */
  void attend(long nowMono) {
    attend(ANSWER_MILLIS, nowMono);
  }

  /** Listens to everything unless the feed shows soon that it works. */
  void expectFeed(long nowMono) {
    if (listening == Listening.FEED) {
      attend(FEED_MILLIS, nowMono);
    }
  }

  /**
   * Whether everything that peers wrote before the given time has arrived or been announced.
   * Silence is not enough, because the feed may have ended.
   */
  boolean heardUpTo(long mono, long nowMono) {

    return listening == Listening.FEED
        ? feedBeaconMono > mono
        : nowMono - leftFeedMono >= FEED_MILLIS;
  }

  /** Notes that the node that sent the feed is gone: another one takes its place soon, if any. */
  void onFeedEnded(long nowMono) {
    attend(FEED_MILLIS, nowMono);
  }

  private void attend(long waitMillis, long nowMono) {
    if (listening == Listening.FEED) {
      dueMono = Math.min(dueMono, nowMono + waitMillis + link.roundTripLagMillis());
    } else if (listening == Listening.TAILS) {
      dueMono = nowMono;
    }
  }

  @Override
  public long dueMono() {
    return dueMono;
  }

  @Override
  public void perform(long nowMono) {
    boolean receives = nowMono - link.lastEntryMono < CAUGHT_UP_MILLIS;
    boolean patient = !agreed && nowMono - sinceMono < ALL_MILLIS_MAX;
    if (listening != Listening.ALL) {
      turn(Listening.ALL, nowMono);
      agreed = false;
      ahead = Optional.empty();
      dueMono = nowMono + ALL_MILLIS_MAX;
    } else if (link.onFreeSlowLine()) {
      dueMono = nowMono + pauseMillis();
    } else if (receives || patient) {
      dueMono = nowMono + CAUGHT_UP_MILLIS;
    } else {
      turn(Listening.TAILS, nowMono);
      dueMono = nowMono + pauseMillis();
    }
  }

  /** Returns the interval at which the link subscribes to everything if there is no feed. */
  long pauseMillis() {
    return link.context.settings().healthMaxAgeMillis() / 2;
  }

  private void turn(Listening to, long nowMono) {
    if (listening != to) {
      boolean alone = listening == Listening.FEED;
      link.tailFetcher.stop();
      listening = to;
      sinceMono = nowMono;
      link.context.host().listen(link.name, to);
      if (alone) {
        leftFeedMono = nowMono;
        // Without a feed, peers may receive only this node's retained messages.
        link.head.now(nowMono);
        link.tail.now(nowMono);
      }
    }
  }
}
