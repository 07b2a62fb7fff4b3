package io.echofield.swarmkit.core.heal;

import io.echofield.swarmkit.core.time.Spans;

/**
 * How often an action may run within a period.
 *
 * @param times maximum number of runs per period; 0 or more
 * @param millis length of the period
 */
public record Allowance(int times, long millis) {
  public Allowance {
    if (times < 0 || millis < 1) {
      throw new IllegalArgumentException(
          "invalid rate limit: " + times + " in " + Spans.exact(millis));
    }
  }

  /** Returns the limit as text, such as {@code 3 in 10m}. */
  public String text() {
    return times + " in " + Spans.text(millis);
  }
}
