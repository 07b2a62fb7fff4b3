package io.echofield.swarmkit.feature.history;

import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;

/**
 * One reading during a {@link Sample}.
 *
 * @param low the minimum value, in thousandths like {@code mean} and {@code high}
 * @param cycleCount the number of cycles, at least 1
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
    int cycleCount,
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
   * @param offsetMillis the start of the other sample, relative to the start of this sample
   */
  ReadingSummary merge(ReadingSummary other, long offsetMillis) {
    int all = cycleCount + other.cycleCount;
    // Update the mean incrementally, because a sum of large values may overflow.
    long middle = mean + Math.round((other.mean - (double) mean) * other.cycleCount / all);
    long badFrom = isBad() ? badFromMillis : other.badFromMillis + offsetMillis;
    long badTo = other.isBad() ? other.badToMillis + offsetMillis : badToMillis;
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
