package io.echofield.swarmkit.feature.history;

import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;

/**
 * One reading during a {@link Sample}.
 *
 * @param low the minimum value, in thousandths like {@code mean} and {@code high}
 * @param looks the number of cycles, at least 1
 * @param state the worst state
 * @param badFromMillis when the reading was first unhealthy, relative to the start of the sample; 0
 *     if it never was
 * @param badToMillis when the reading was last unhealthy, relative to the start of the sample
 */
record ReadingSummary(
    String name,
    long low,
    long mean,
    long high,
    int looks,
    HealthState state,
    long badFromMillis,
    long badToMillis) {

  static ReadingSummary of(Reading reading) {
    long milli = reading.milli();
    return new ReadingSummary(reading.name(), milli, milli, milli, 1, reading.state(), 0, 0);
  }

  boolean isBad() {
    return state != HealthState.OK;
  }

  /**
   * Joins this reading with that of a later sample.
   *
   * @param laterMillis how much later the other one's sample begins
   */
  ReadingSummary and(ReadingSummary other, long laterMillis) {
    int all = looks + other.looks;
    // Update the mean incrementally, because a sum of large values may overflow.
    long middle = mean + Math.round((other.mean - (double) mean) * other.looks / all);
    long badFrom = isBad() ? badFromMillis : other.badFromMillis + laterMillis;
    long badTo = other.isBad() ? other.badToMillis + laterMillis : badToMillis;
    boolean bad = isBad() || other.isBad();
    return new ReadingSummary(
        name,
        Math.min(low, other.low),
        middle,
        Math.max(high, other.high),
        all,
        state.worse(other.state),
        bad ? badFrom : 0,
        bad ? badTo : 0);
  }
}
