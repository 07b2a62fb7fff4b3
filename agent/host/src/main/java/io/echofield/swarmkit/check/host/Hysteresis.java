package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.core.health.HealthState;

/**
 * Classifies successive values of one reading. A bad reading becomes better only after it has
 * passed the threshold by a tenth of the distance between both thresholds, so that a value close to
 * a threshold does not change its state in every cycle.
 */
final class Hysteresis {
  static final int MARGIN_DIVISOR = 10;

  private final Limit limit;
  private final boolean badWhenHigh;

  /** The previous state. Volatile, because successive runs of a check use different threads. */
  private volatile HealthState lastState = HealthState.OK;

  private Hysteresis(Limit limit, boolean badWhenHigh) {
    this.limit = limit;
    this.badWhenHigh = badWhenHigh;
  }

  /** Returns a hysteresis for readings that are bad when high. */
  static Hysteresis high(Limit limit) {
    return new Hysteresis(limit, true);
  }

  /** Returns a hysteresis for readings that are bad when low. */
  static Hysteresis low(Limit limit) {
    return new Hysteresis(limit, false);
  }

  HealthState classify(long milli) {
    long margin = Math.abs(limit.criticalMilli() - limit.degradedMilli()) / MARGIN_DIVISOR;
    HealthState now = state(milli);
    HealthState withMargin = state(badWhenHigh ? milli + margin : milli - margin);
    HealthState kept = withMargin.compareTo(lastState) < 0 ? withMargin : lastState;
    lastState = now.worse(kept);
    return lastState;
  }

  private HealthState state(long milli) {
    return badWhenHigh ? limit.classifyHigh(milli) : limit.classifyLow(milli);
  }
}
