package io.echofield.swarmkit.core.time;

/** Computes how long to wait before the next attempt after several failures in a row. Pure. */
public final class Backoff {
  private static final int DOUBLINGS_MAX = 30;

  private Backoff() {}

  /**
   * Returns the base, doubled for each failure after the first, up to the cap.
   *
   * @param failures attempts in a row that failed; less than 1 counts as 1
   * @param baseMillis 1 or more
   */
  public static long delayMillis(int failures, long baseMillis, long capMillis) {
    int doublings = Math.min(Math.max(failures - 1, 0), DOUBLINGS_MAX);
    return baseMillis > capMillis >> doublings
        ? capMillis
        : Math.min(capMillis, baseMillis << doublings);
  }

  /**
   * Returns the same delay less a random part of up to half of it, so that a thousand nodes do not
   * come back at the same moment.
   *
   * @param chance 0 (inclusive) to 1 (exclusive), evenly distributed
   */
  public static long delayMillis(int failures, long baseMillis, long capMillis, double chance) {
    long whole = delayMillis(failures, baseMillis, capMillis);
    return whole - (long) (chance * (whole / 2.0));
  }
}
