package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.sync.LinkLimits;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides whether this node sends the feed of its link: all that members with metered links need,
 * in place of what everybody else sends there.
 *
 * <p>Of the nodes that can, the one with the lowest key ID does. Any other one continues until that
 * node says that it has begun, so that the readers always have a feed. One thread.
 */
final class FeedSender implements MessageSender {
  /** How often to look whether another node should do it. */
  static final long LOOK_MILLIS = 5_000;

  /** By then the other nodes on a link have introduced themselves. */
  static final long MEET_MILLIS = 4_000;

  private final LinkSession link;
  // while the link is up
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

  /** Looks soon: a member with a metered link is new. */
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

  /** Whether anybody reads the feed; one that another node sent before may have readers. */
  private boolean isRead(long nowMono) {
    return link.peers.anyNeedsFeed() || nowMono - begunMono < link.silenceMillisMax();
  }

  private void begin(long nowMono) {
    LinkSession begun = link.asFeed();
    LinkLimits own = link.limits;
    begun.linkUp(new LinkLimits(own.frameBytesMax(), false, own.burstBytes()).asMetered(), nowMono);
    feed = Optional.of(begun);
    begunMono = nowMono;
    link.beacon.changed(false, nowMono); // it says so
  }
}
