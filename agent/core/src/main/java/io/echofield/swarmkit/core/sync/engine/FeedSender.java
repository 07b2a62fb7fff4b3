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
  static final long LOOK_MILLIS = 5_000;

  /** Time after a link comes up by which its other nodes have announced themselves. */
  static final long MEET_MILLIS = 4_000;

  private final LinkSession link;
  // State of the current connection.
  private Optional<LinkSession> feed = Optional.empty();
  private long begunMono;
  private long lookMono = NEVER;
  private long meetMono;

  FeedSender(LinkSession link) {
    this.link = link;
  }

  @Override
  public void linkUp(long nowMono) {
    feed = Optional.empty();
    meetMono = nowMono + MEET_MILLIS;
    lookMono = link.feeds() ? meetMono : NEVER;
  }

  /** Returns the session with the members that read the feed; empty if this node sends none. */
  Optional<LinkSession> feed() {
    return feed;
  }

  /**
   * Schedules a check of which node should send the feed, because a metered member has appeared.
   */
  void look(long nowMono) {
    lookMono = link.feeds() ? Math.min(lookMono, Math.max(nowMono, meetMono)) : NEVER;
  }

  @Override
  public long dueMono() {
    boolean wanted = link.peers.anyNeedsFeed() || link.peers.anySendsFeed() || feed.isPresent();
    return wanted ? lookMono : NEVER;
  }

  @Override
  public void perform(long nowMono) {
    lookMono = nowMono + LOOK_MILLIS;
    SortedMap<Author, Boolean> before =
        new TreeMap<>(
            link.peers
                .feeders(link.context.settings().beaconMillis(), nowMono)
                .headMap(link.context.self()));
    before.keySet().removeIf(peer -> !link.context.host().isSound(peer));
    if (feed.isEmpty()) {
      if (before.isEmpty()) {
        begin(nowMono);
      }
    } else if (before.containsValue(true) || !isRead(nowMono)) {
      feed.get().beacon.last(nowMono);
      feed = Optional.empty();
      link.beacon.changed(false, nowMono);
    }
  }

  /**
   * Whether the feed may have readers. A recently started feed may have inherited unknown ones from
   * its previous sender.
   */
  private boolean isRead(long nowMono) {
    return link.peers.anyNeedsFeed() || nowMono - begunMono < link.silenceMillisMax();
  }

  private void begin(long nowMono) {
    LinkSession begun = link.asFeed();
    LinkLimits own = link.limits;
    begun.linkUp(new LinkLimits(own.frameBytesMax(), false, own.burstBytes()).asMetered(), nowMono);
    feed = Optional.of(begun);
    begunMono = nowMono;
    link.beacon.changed(false, nowMono); // Announce that this node now sends the feed.
  }
}
