package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;

/**
 * The degraded and critical thresholds of a reading, in thousandths of its unit. Both are
 * inclusive.
 */
public record Limit(long degradedMilli, long criticalMilli) {
  /** Returns thresholds given in whole units. */
  public static Limit of(long degraded, long critical) {
    return new Limit(degraded * 1_000, critical * 1_000);
  }

  /** Classifies a reading that is bad when high. */
  HealthState classifyHigh(long milli) {
    if (milli >= criticalMilli) {
      return HealthState.CRITICAL;
    }
    return milli >= degradedMilli ? HealthState.DEGRADED : HealthState.OK;
  }

  /** Classifies a reading that is bad when low. */
  HealthState classifyLow(long milli) {
    if (milli <= criticalMilli) {
      return HealthState.CRITICAL;
    }
    return milli <= degradedMilli ? HealthState.DEGRADED : HealthState.OK;
  }

  String text() {
    return "degraded "
        + Reading.decimal(degradedMilli)
        + ", critical "
        + Reading.decimal(criticalMilli);
  }
}
