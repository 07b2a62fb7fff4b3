package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.LinkName;

/**
 * Decides how soon each link announces this node's health changes, profile changes and shutdown.
 * Not thread-safe.
 */
public final class Announcements {
  /**
   * Delay before a change is announced in the feed, because several nodes often change together.
   */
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
   * Schedules a beacon on every link except radios. Call when this node's state changed, or when a
   * broken link may make members consider it lost.
   */
  public void beaconSoon(long nowMono) {
    links.up().filter(link -> !link.limits.radio()).forEach(link -> link.beacon.news(nowMono));
  }

  /** The most significant change in a health report. */
  public enum HealthNews {
    /** Only values changed, but no state. */
    NONE,
    /** The state of a reading changed. */
    READING,
    /** The node became degraded or recovered from that. */
    DEGRADED,
    /** The node entered or left the critical state, or its pause changed. */
    STATE,
    /** The node requested, took or released the repair turn, which peers wait for. */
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

  /** Schedules a beacon in a link's feed to report an urgent change of a peer. */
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
        link.beacon.introduce(nowMono); // This beacon stays retained until the next start.
        link.beacon.now(nowMono);
        if (link.retains()) {
          // The HEAD message shows later readers whether they need the tail.
          link.head.now(nowMono);
        }
        link.tail.now(nowMono);
      }
      link.feeder.feed().ifPresent(feed -> feed.beacon.now(nowMono));
    }
  }
}
