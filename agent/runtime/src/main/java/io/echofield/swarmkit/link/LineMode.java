package io.echofield.swarmkit.link;

import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.core.sync.SlowLine;

/**
 * Whether a link treats the line of its current connection as slow. The keep-alive and the
 * subscriptions depend on that, so a link reconnects to change it. Any thread.
 */
public final class LineMode {
  /** What an operator can do about a slow line. */
  public static final String ADVICE =
      "the node keeps trying; if the other end runs EchoField 0.2.0 or earlier, upgrade it";

  /** The time for a shutdown notice and its acknowledgement at 1,200 bit/s. */
  private static final long SLOW_GRACE_MILLIS = 15_000;

  private final LineSpeed speed;
  private volatile boolean slow;
  private volatile boolean congested;

  public LineMode(LineSpeed speed) {
    this.speed = speed;
  }

  /** Adds to the reason for a failed attempt that the line is slow. */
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

  /** Whether the line has changed since the connection began. */
  public boolean isOutdated() {
    return slow != speed.isSlow();
  }

  /** Returns why an outdated connection ends. */
  public String change() {
    return slow ? "the line is fast again; reconnecting" : "the line has become slow; reconnecting";
  }

  /** Returns how long a link that stops may still send, given that time on a fast line. */
  public long graceMillis(long fastMillis) {
    return slow && fastMillis > 0 ? Math.max(fastMillis, SLOW_GRACE_MILLIS) : fastMillis;
  }

  /** Returns the limits of the link, given those on a fast line. */
  public LinkLimits apply(LinkLimits fast) {
    return slow ? fast.onSlowLine(congested) : fast;
  }

  /** Tells the node when a slow line becomes congested, or has room again. The link's thread. */
  public void queued(long bytes, LinkEvents node) {
    if (slow && congested != (bytes >= SlowLine.CONGESTED_BYTES)) {
      congested = !congested;
      node.paced();
    }
  }
}
