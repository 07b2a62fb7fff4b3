package io.echofield.swarmkit.feature.traffic;

/**
 * Decides how much a link with a budget slows down, so that the budget lasts until the end of the
 * month.
 *
 * <p>Only the periodic messages become rarer; tasks are sent as always. So the forecast is the
 * worst case, and a link returns to its usual rate step by step.
 */
final class BudgetThrottle {
  /**
   * The intervals are at most this many times as long: more saves little, since the connection
   * itself costs as much as ever.
   */
  static final int SLOWEST = 4;

  /** A forecast may exceed the rest of the budget by this much before the link slows down. */
  private static final double TOLERANCE = 1.1;

  /** A forecast must leave this share of the rest unused before the link becomes faster. */
  private static final double RESERVE = 0.2;

  private BudgetThrottle() {}

  /**
   * Returns how many times as long the intervals should be, 1 = as usual.
   *
   * @param slower what it is now
   * @param leftBytes of the month's budget
   * @param forecastBytes what the link would transfer until the end of the month with the usual
   *     intervals
   */
  static int next(int slower, long leftBytes, double forecastBytes) {
    if (leftBytes <= 0) {
      return SLOWEST;
    }
    if (slower < SLOWEST && forecastBytes / slower > leftBytes * TOLERANCE) {
      return (int) Math.min(SLOWEST, Math.max(slower + 1, Math.ceil(forecastBytes / leftBytes)));
    }
    if (slower > 1 && forecastBytes / (slower - 1) < leftBytes * (1 - RESERVE)) {
      return slower - 1;
    }
    return slower;
  }
}
