package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.LinkName;

/**
 * Decides how soon each link sends news about the node itself: its health, its profile, its end.
 * One thread.
 */
public final class Announcements {
  /** Several nodes often change together. */
  private static final long FEED_NEWS_MILLIS = 1_000;

  private final SessionTable links;

  Announcements(SessionTable links) {
    this.links = links;
  }

  /** Sends a status soon on every radio: this node's state changed, or a member vanished. */
  public void statusSoon(long nowMono) {
    links.up().filter(link -> link.limits.radio()).forEach(link -> link.status.changed(nowMono));
  }

  /**
   * Sends a beacon soon on every other link: this node's state changed, or one of its links broke,
   * so that members may take it for gone.
   */
  public void beaconSoon(long nowMono) {
    links.up().filter(link -> !link.limits.radio()).forEach(link -> link.beacon.news(nowMono));
  }

  /** What is new in a health report. */
  public enum HealthNews {
    /** Nothing but numbers. */
    NONE,
    /** The state of a reading. */
    READING,
    /** Whether the node is degraded. */
    DEGRADED,
    /** Whether the node is critical, or people work on the machine. */
    STATE,
    /** Whether it wants to repair something or does so: others wait for it. */
    TURN
  }

  /** Announces a new health report. */
  public void healthReported(HealthNews news, long nowMono) {
    if (news == HealthNews.STATE || news == HealthNews.TURN) {
      statusSoon(nowMono);
      beaconSoon(nowMono);
      if (news == HealthNews.TURN) {
        links
            .up()
            .filter(link -> link.limits.metered())
            .forEach(
                link -> {
                  link.beacon.now(nowMono);
                  link.listening.attend(nowMono);
                });
      }
      links.feeds().forEach(feed -> feed.beacon.now(nowMono));
      return;
    }
    for (LinkSession link : links.values()) {
      if (link.up && !link.limits.radio()) {
        if (news != HealthNews.NONE && !link.limits.metered()) {
          link.beacon.now(nowMono);
        } else if (news == HealthNews.DEGRADED) {
          link.beacon.stateChanged(nowMono);
        } else {
          link.beacon.newHealth(nowMono);
        }
      }
    }
    if (news == HealthNews.DEGRADED) {
      links.feeds().forEach(feed -> feed.beacon.stateChanged(nowMono));
    }
  }

  /** Sends a beacon soon on one link, whose members may not hear the nodes that it reports. */
  public void beaconSoon(LinkName name, long nowMono) {
    links.ifUp(name).ifPresent(link -> link.beacon.changed(false, nowMono));
  }

  /** Sends a beacon soon in the feed of a link: its readers do not know something about others. */
  public void feedSoon(LinkName name, long nowMono) {
    links
        .ifUp(name)
        .ifPresent(
            link ->
                link.feeder.feed().ifPresent(feed -> feed.beacon.news(nowMono + FEED_NEWS_MILLIS)));
  }

  /** Sends a beacon in the feed of a link within minutes: a node became degraded or recovered. */
  public void feedState(LinkName name, long nowMono) {
    links
        .feeds()
        .filter(feed -> feed.name.equals(name))
        .forEach(feed -> feed.beacon.stateChanged(nowMono));
  }

  /** Sends this node's profile soon, on the links that carry profiles. */
  public void profileChanged(long nowMono) {
    links.values().forEach(link -> link.beacon.introduce(nowMono));
    beaconSoon(nowMono);
  }

  /** Announces on all links that this node is stopping. */
  public void sendShutdownNotice(long nowMono) {
    for (LinkSession link : links.values()) {
      if (link.up) {
        link.share.hurry();
        link.status.now(nowMono);
        link.beacon.introduce(nowMono); // retained until the next start
        link.beacon.now(nowMono);
        if (link.retains()) {
          link.head.now(nowMono); // shows later readers whether they need the tail
        }
        link.tail.now(nowMono);
      }
      link.feeder.feed().ifPresent(feed -> feed.beacon.now(nowMono));
    }
  }
}
