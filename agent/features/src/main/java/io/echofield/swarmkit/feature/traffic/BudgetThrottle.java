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
   * Maximum slowdown factor. A larger one saves little, because the connection's own overhead stays
   * the same.
   */
  static final int SLOWEST = 4;

  /** A forecast may exceed the rest of the budget by this much before the link slows down. */
  private static final double TOLERANCE = 1.1;

  /**
   * Fraction of the remaining budget that the forecast must leave unused before the link speeds up.
   */
  private static final double RESERVE = 0.2;

  private BudgetThrottle() {}

  /**
   * Returns the factor by which to lengthen the intervals; 1 means no slowdown.
   *
   * @param slower the current slowdown factor
   * @param leftBytes the remaining budget for the month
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
