package io.echofield.swarmkit.app.nearby;

import java.util.Optional;

/** Decides when a node announces its hub (N-8). Not thread-safe. */
final class AnnouncementSchedule {
  private Optional<HubAnnouncement> last = Optional.empty();
  private long dueMillis = Long.MIN_VALUE;
  private long nextReplyMillis = Long.MIN_VALUE;

  /** Makes the announcement due, because no node on the new network has received it. */
  void onNewAddress() {
    dueMillis = Long.MIN_VALUE;
  }

  /**
   * Makes the announcement due, because the other node may be the one that has to connect. Does so
   * only once per interval, since all hubs of a site appear together.
   */
  void onNewHub(long nowMillis) {
    if (nowMillis >= nextReplyMillis) {
      nextReplyMillis = nowMillis + Neighbours.ANNOUNCE_INTERVAL_MILLIS;
      dueMillis = Long.MIN_VALUE;
    }
  }

  /**
   * Returns whether to send the announcement now, and if so, records it as sent. It is empty while
   * the hub is closed.
   */
  boolean pollDue(Optional<HubAnnouncement> announcement, long nowMillis) {
    boolean due =
        announcement.isPresent() && (!announcement.equals(last) || nowMillis >= dueMillis);
    last = announcement;
    if (due) {
      dueMillis = nowMillis + Neighbours.ANNOUNCE_INTERVAL_MILLIS;
    }
    return due;
  }
}
