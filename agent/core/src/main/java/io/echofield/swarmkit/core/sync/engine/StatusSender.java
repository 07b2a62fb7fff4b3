package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.SyncHost;

/**
 * Sends the status beacon, with health and leases, on a radio link. It has its own timer and is
 * never suppressed. Not thread-safe.
 */
final class StatusSender implements MessageSender {
  /**
   * Interval between status messages while nothing changes. Leases must last four times as long.
   */
  static final long STATUS_MILLIS = 900_000;

  /** Minimum interval between status messages triggered by changes. */
  static final long CHANGE_MILLIS = 60_000;

  /**
   * How long the first status waits for the first health report, since the next status comes much
   * later.
   */
  static final long FIRST_HEALTH_MILLIS = 10_000;

  private final LinkSession link;
  private long dueMono = NEVER;
  private long lastSentMono = -NEVER / 2;

  StatusSender(LinkSession link) {
    this.link = link;
  }

  @Override
  public void linkUp(long nowMono) {
    long wait = link.context.host().hasHealthReport() ? 0 : FIRST_HEALTH_MILLIS;
    dueMono = link.limits.radio() ? nowMono + wait : NEVER;
  }

  /** Sends a status soon: health changed, a member disappeared, or a peer is new. */
  void onChanged(long nowMono) {
    if (link.limits.radio()) {
      dueMono = Math.min(dueMono, Math.max(nowMono, lastSentMono + CHANGE_MILLIS));
    }
  }

  /** Sends a status now. */
  void scheduleNow(long nowMono) {
    if (link.limits.radio()) {
      dueMono = nowMono;
    }
  }

  @Override
  public long dueMono() {
    return dueMono;
  }

  @Override
  public void sendDue(long nowMono) {
    Message.Stamp stamp = link.context.sessions().nextStamp();
    Message.Beacon status =
        link.buildBeacon(stamp, SyncHost.BeaconForm.STATUS)
            .with(
                new Message.Beacon.LinkUsage(
                    0, Message.Beacon.FeedRole.NONE, link.context.host().traits(link.name)));
    link.onOwnBeacon(stamp);
    boolean signed = status.goodbye() || !status.leases().isEmpty();
    link.sendBeacon(status, signed, nowMono);
    lastSentMono = nowMono;
    // Add jitter, or radio nodes that start together would keep colliding.
    long jitter = link.limits.onAir() ? link.context.random().nextLong(CHANGE_MILLIS) : 0;
    dueMono = nowMono + STATUS_MILLIS - jitter;
  }
}
