package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.sync.LinkLimits;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides whether this node sends the feed of its link: a single stream with everything that
 * metered members need, replacing the messages of all other nodes.
 *
 * <p>The capable node with the lowest key ID sends the feed. Any other sender continues until that
 * node says that it has begun, so that the readers always have a feed. Not thread-safe.
 */
final class FeedSender implements MessageSender {
  /** Interval between checks of which node should send the feed. */
  static final long CHECK_INTERVAL_MILLIS = 5_000;

  /** Time after a link comes up by which its other nodes have announced themselves. */
  static final long DISCOVERY_MILLIS = 4_000;

  private final LinkSession link;
  // State of the current connection.
  private Optional<LinkSession> feed = Optional.empty();
  private long feedStartMono;
  private long nextCheckMono = NEVER;
  private long discoveryEndMono;

  FeedSender(LinkSession link) {
    this.link = link;
  }

  @Override
  public void linkUp(long nowMono) {
    feed = Optional.empty();
    discoveryEndMono = nowMono + DISCOVERY_MILLIS;
    nextCheckMono = link.canSendFeed() ? discoveryEndMono : NEVER;
  }

  /** Returns the session with the members that read the feed; empty if this node sends none. */
  Optional<LinkSession> feed() {
    return feed;
  }

  /**
   * Schedules a check of which node should send the feed, because a metered member has appeared.
   */
  void scheduleCheck(long nowMono) {
    nextCheckMono =
        link.canSendFeed() ? Math.min(nextCheckMono, Math.max(nowMono, discoveryEndMono)) : NEVER;
  }

  @Override
  public long dueMono() {
    boolean wanted = link.peers.anyNeedsFeed() || link.peers.anySendsFeed() || feed.isPresent();
    return wanted ? nextCheckMono : NEVER;
  }

  @Override
  public void sendDue(long nowMono) {
    nextCheckMono = nowMono + CHECK_INTERVAL_MILLIS;
    SortedMap<Author, Boolean> precedingSenders =
        new TreeMap<>(
            link.peers
                .feedCandidates(link.context.settings().beaconMillis(), nowMono)
                .headMap(link.context.self()));
    precedingSenders.keySet().removeIf(peer -> !link.context.host().isPresumedAlive(peer));
    if (feed.isEmpty()) {
      if (precedingSenders.isEmpty()) {
        startFeed(nowMono);
      }
    } else if (precedingSenders.containsValue(true) || !mayHaveReaders(nowMono)) {
      feed.get().beacon.sendFinalBeacon(nowMono);
      feed = Optional.empty();
      link.beacon.onDigestsChanged(false, nowMono);
    }
  }

  /**
   * Whether the feed may have readers. A recently started feed may have inherited unknown ones from
   * its previous sender.
   */
  private boolean mayHaveReaders(long nowMono) {
    return link.peers.anyNeedsFeed() || nowMono - feedStartMono < link.silenceMillisMax();
  }

  private void startFeed(long nowMono) {
    LinkSession session = link.newFeedSession();
    LinkLimits own = link.limits;
    session.linkUp(
        new LinkLimits(own.frameBytesMax(), false, own.burstBytes()).asMetered(), nowMono);
    feed = Optional.of(session);
    feedStartMono = nowMono;
    link.beacon.onDigestsChanged(false, nowMono); // Announce that this node now sends the feed.
  }
}
