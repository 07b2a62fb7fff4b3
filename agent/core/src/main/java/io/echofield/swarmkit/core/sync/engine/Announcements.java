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
  private static final long FEED_CHANGE_DELAY_MILLIS = 1_000;

  private final SessionTable links;

  Announcements(SessionTable links) {
    this.links = links;
  }

  /** Sends a status soon on every radio: this node's state changed, or a member vanished. */
  public void scheduleStatus(long nowMono) {
    links
        .activeSessions()
        .filter(link -> link.limits.radio())
        .forEach(link -> link.status.onChanged(nowMono));
  }

  /**
   * Schedules a beacon on every link except radios. Call when this node's state changed, or when a
   * broken link may make members consider it lost.
   */
  public void scheduleBeacon(long nowMono) {
    links
        .activeSessions()
        .filter(link -> !link.limits.radio())
        .forEach(link -> link.beacon.scheduleUrgent(nowMono));
  }

  /** The most significant change in a health report. */
  public enum HealthChange {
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
  public void onHealthReport(HealthChange change, long nowMono) {
    if (change == HealthChange.STATE || change == HealthChange.TURN) {
      scheduleStatus(nowMono);
      scheduleBeacon(nowMono);
      if (change == HealthChange.TURN) {
        links
            .activeSessions()
            .filter(link -> link.limits.metered())
            .forEach(link -> {
              link.beacon.scheduleNow(nowMono);
              link.listening.ensureReceiving(nowMono);
            });
      }
      links.feedSessions().forEach(feed -> feed.beacon.scheduleNow(nowMono));
      return;
    }
    for (LinkSession link : links.values()) {
      if (link.up && !link.limits.radio()) {
        if (change != HealthChange.NONE && !link.limits.metered()) {
          link.beacon.scheduleNow(nowMono);
        } else if (change == HealthChange.DEGRADED) {
          link.beacon.onStateChanged(nowMono);
        } else {
          link.beacon.onNewReadings(nowMono);
        }
      }
    }
    if (change == HealthChange.DEGRADED) {
      links.feedSessions().forEach(feed -> feed.beacon.onStateChanged(nowMono));
    }
  }

  /**
   * Schedules a beacon on one link, to relay reports about nodes that its members may be unable to
   * reach.
   */
  public void scheduleBeacon(LinkName name, long nowMono) {
    links.getIfUp(name).ifPresent(link -> link.beacon.onDigestsChanged(false, nowMono));
  }

  /** Schedules a beacon in a link's feed to report an urgent change of a peer. */
  public void scheduleFeedBeacon(LinkName name, long nowMono) {
    links
        .getIfUp(name)
        .ifPresent(link ->
            link.feedSender
                .feed()
                .ifPresent(feed -> feed.beacon.scheduleUrgent(nowMono + FEED_CHANGE_DELAY_MILLIS)));
  }

  /** Sends a beacon in the feed of a link within minutes: a node became degraded or recovered. */
  public void scheduleFeedStateUpdate(LinkName name, long nowMono) {
    links
        .feedSessions()
        .filter(feed -> feed.name.equals(name))
        .forEach(feed -> feed.beacon.onStateChanged(nowMono));
  }

  /** Sends this node's profile soon, on the links that carry profiles. */
  public void onProfileChanged(long nowMono) {
    links.values().forEach(link -> link.beacon.includeProfile(nowMono));
    scheduleBeacon(nowMono);
  }

  /** Announces on all links that this node is stopping. */
  public void sendShutdownNotice(long nowMono) {
    for (LinkSession link : links.values()) {
      if (link.up) {
        link.share.endPause();
        link.status.scheduleNow(nowMono);
        link.beacon.includeProfile(nowMono); // This beacon stays retained until the next start.
        link.beacon.scheduleNow(nowMono);
        if (link.usesRetention()) {
          // The HEAD message shows later readers whether they need the tail.
          link.head.scheduleNow(nowMono);
        }
        link.tail.scheduleNow(nowMono);
      }
      link.feedSender.feed().ifPresent(feed -> feed.beacon.scheduleNow(nowMono));
    }
  }
}
