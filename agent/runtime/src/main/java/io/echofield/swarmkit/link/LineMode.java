package io.echofield.swarmkit.link;

import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.core.sync.SlowLine;

/**
 * Tracks whether a link's current connection is in slow mode. The keep-alive and the subscriptions
 * depend on that, so a link reconnects to change it. Thread-safe.
 */
public final class LineMode {
  /** Advice for operators about a slow connection. */
  public static final String ADVICE = "the node keeps trying";

  /** Time needed to send a shutdown notice and its acknowledgement at 1,200 bit/s. */
  private static final long SLOW_GRACE_MILLIS = 15_000;

  private final LineSpeed speed;
  private volatile boolean slow;
  private volatile boolean congested;

  public LineMode(LineSpeed speed) {
    this.speed = speed;
  }

  /** Prefixes the reason for a failed attempt with a note that the connection is slow. */
  public static String explain(String reason, RoundTrip trip) {
    return "the line is slow (round trip " + trip.text() + "), and " + reason;
  }

  /** Sets the mode of a new connection. */
  public void begin(boolean slowLine) {
    slow = slowLine;
    congested = false;
  }

  public boolean isSlow() {
    return slow;
  }

  /** Whether the measured speed no longer matches the mode in which the connection was opened. */
  public boolean isOutdated() {
    return slow != speed.isSlow();
  }

  /** Returns the reason for reconnecting after the speed has changed. */
  public String reconnectReason() {
    return slow ? "the line is fast again; reconnecting" : "the line has become slow; reconnecting";
  }

  /**
   * Returns how long a stopping link may still send, given the grace period for a fast connection.
   */
  public long graceMillis(long fastMillis) {
    return slow && fastMillis > 0 ? Math.max(fastMillis, SLOW_GRACE_MILLIS) : fastMillis;
  }

  /** Returns the link's limits in the current mode, given those for a fast connection. */
  public LinkLimits apply(LinkLimits fast) {
    return slow ? fast.onSlowLine(congested) : fast;
  }

  /**
   * Notifies the node when a slow connection becomes congested or recovers. Call on the link's
   * thread.
   */
  public void onQueueSize(long bytes, LinkEvents node) {
    if (slow && congested != (bytes >= SlowLine.CONGESTED_BYTES)) {
      congested = !congested;
      node.paced();
    }
  }
}
