package io.echofield.swarmkit.core.time;

/**
 * Computes how long to wait before the next attempt after several failures in a row. Has no side
 * effects.
 */
public final class Backoff {
  private static final int DOUBLINGS_MAX = 30;

  private Backoff() {}

  /**
   * Returns the base, doubled for each failure after the first, up to the cap.
   *
   * @param failures attempts in a row that failed; less than 1 counts as 1
   * @param baseMillis the first delay, at least 1
   */
  public static long delayMillis(int failures, long baseMillis, long capMillis) {
    int doublings = Math.clamp(failures - 1, 0, DOUBLINGS_MAX);
    return baseMillis > capMillis >> doublings
        ? capMillis
        : Math.min(capMillis, baseMillis << doublings);
  }

  /**
   * Returns the backoff delay, reduced by a jitter of up to half so that nodes do not all retry at
   * once.
   *
   * @param random a uniform random number from 0 (inclusive) to 1 (exclusive)
   */
  public static long delayMillis(int failures, long baseMillis, long capMillis, double random) {
    long fullDelay = delayMillis(failures, baseMillis, capMillis);
    return fullDelay - (long) (random * (fullDelay / 2.0));
  }

  /**
   * Returns a delay that grows with the time already spent waiting, for callers that count no
   * attempts.
   *
   * @param divisor how many times shorter than that time the delay is
   */
  public static long afterWaiting(long waitedMillis, int divisor, long minMillis, long capMillis) {
    return Math.max(minMillis, Math.min(capMillis, waitedMillis / divisor));
  }
}
