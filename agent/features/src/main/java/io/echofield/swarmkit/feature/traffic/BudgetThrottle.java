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
  static final int SLOWDOWN_MAX = 4;

  /** Factor by which the forecast may exceed the remaining budget before the link is throttled. */
  private static final double TOLERANCE = 1.1;

  /**
   * Fraction of the remaining budget that the forecast must leave unused before the link speeds up.
   */
  private static final double RESERVE = 0.2;

  private BudgetThrottle() {}

  /**
   * Returns the factor by which to lengthen the intervals; 1 means no slowdown.
   *
   * @param slowdown the current slowdown factor
   * @param remainingBytes the remaining budget for the month
   * @param forecastBytes what the link would transfer until the end of the month with the usual
   *     intervals
   */
  static int nextSlowdown(int slowdown, long remainingBytes, double forecastBytes) {
    if (remainingBytes <= 0) {
      return SLOWDOWN_MAX;
    }
    if (slowdown < SLOWDOWN_MAX && forecastBytes / slowdown > remainingBytes * TOLERANCE) {
      return (int)
          Math.min(SLOWDOWN_MAX, Math.max(slowdown + 1, Math.ceil(forecastBytes / remainingBytes)));
    }
    if (slowdown > 1 && forecastBytes / (slowdown - 1) < remainingBytes * (1 - RESERVE)) {
      return slowdown - 1;
    }
    return slowdown;
  }
}
