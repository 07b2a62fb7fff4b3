package io.echofield.swarmkit.core.sync.pace;

import java.util.random.RandomGenerator;

/**
 * Schedules digests with the Trickle algorithm: rarely while members agree, and soon after a
 * mismatch. A digest is suppressed if enough peers sent the same digest.
 *
 * <p>Intervals double from the shortest to the longest while nothing is inconsistent. In each, the
 * digest is due at a random time of the second half; it is dropped if at least {@code k} consistent
 * ones came since the interval began. Source: RFC 6206 section 4.2. Not thread-safe; times are
 * monotonic milliseconds; call {@link #fire} when {@link #dueMono} is reached.
 */
public final class Trickle {
  // Set at construction.
  private final RandomGenerator random;
  private final long shortestMillis;
  private final long longestMillis;
  private final int k;

  // State of the current interval.
  private long intervalMillis;
  private long endMono;
  private long sendMono;
  private boolean sent;
  private int consistentCount;

  /**
   * Begins the first interval, the shortest one.
   *
   * @param shortestMillis length of the shortest interval (Imin), at least 2
   * @param doublings the number of doublings from the shortest to the longest interval (Imax), 0 to
   *     32
   * @param k the number of consistent digests that suppress this node's own, at least 1
   * @throws IllegalArgumentException if outside these ranges
   */
  public Trickle(RandomGenerator random, long shortestMillis, int doublings, int k, long nowMono) {
    if (shortestMillis < 2 || shortestMillis > Integer.MAX_VALUE) {
      throw new IllegalArgumentException(
          "the shortest interval must be 2 to 2^31 - 1 ms but was " + shortestMillis);
    }
    if (doublings < 0 || doublings > Integer.SIZE || k < 1) {
      throw new IllegalArgumentException(
          "doublings must be 0 to 32 and k at least 1 but were " + doublings + " and " + k);
    }
    this.random = random;
    this.shortestMillis = shortestMillis;
    this.longestMillis = shortestMillis << doublings;
    this.k = k;
    begin(shortestMillis, nowMono);
  }

  /** Records an equal digest of another member. */
  public void onConsistent() {
    consistentCount = Math.min(k, consistentCount + 1);
  }

  /**
   * Handles an inconsistency by restarting with the shortest interval, unless that is already the
   * current one.
   */
  public void onInconsistent(long nowMono) {
    if (intervalMillis > shortestMillis) {
      begin(shortestMillis, nowMono);
    }
  }

  /**
   * Returns when to call {@link #fire}: when the digest is due, then at the end of the interval.
   */
  public long dueMono() {
    return sent ? endMono : sendMono;
  }

  /**
   * Returns whether to send the digest now. Does nothing before it is due. After an interval, the
   * next one begins now with twice its length, so intervals missed during a long sleep are skipped.
   */
  public boolean fire(long nowMono) {
    boolean send = !sent && nowMono >= sendMono && consistentCount < k;
    sent |= nowMono >= sendMono;
    if (nowMono >= endMono) {
      begin(Math.min(2 * intervalMillis, longestMillis), nowMono);
    }
    return send;
  }

  /** Returns the length of the current interval. */
  long intervalMillis() {
    return intervalMillis;
  }

  private void begin(long millis, long nowMono) {
    intervalMillis = millis;
    endMono = nowMono + millis;
    sendMono = nowMono + random.nextLong(millis / 2, millis);
    sent = false;
    consistentCount = 0;
  }
}
