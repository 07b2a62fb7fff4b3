package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.core.health.Comparison;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import java.util.Comparator;
import java.util.List;

/** The limits of a sensor's value, which may be bad when it is low, high or either. */
public record SensorLimits(List<Threshold> thresholds) {
  public static final SensorLimits NONE = new SensorLimits(List.of());

  public SensorLimits {
    thresholds = List.copyOf(thresholds);
  }

  /** A value has {@code state} if its comparison with {@code milli} holds. */
  public record Threshold(HealthState state, Comparison comparison, long milli) {
    public boolean isLow() {
      return comparison == Comparison.LESS || comparison == Comparison.LESS_OR_EQUAL;
    }

    /** Returns a text such as {@code critical below 10}. */
    public String text() {
      String words =
          switch (comparison) {
            case LESS -> " below ";
            case LESS_OR_EQUAL -> " at or below ";
            case GREATER -> " above ";
            case GREATER_OR_EQUAL -> " at or above ";
          };
      return state.word() + words + Reading.decimal(milli);
    }
  }

  /**
   * Returns the thresholds that a value has crossed, the worst first.
   *
   * @param before the result for the previous value; these stay crossed within the margin of a
   *     {@link Hysteresis}
   */
  List<Threshold> crossedBy(long milli, List<Threshold> before) {
    return thresholds.stream()
        .filter(one ->
            one.comparison().holds(milli, before.contains(one) ? recoveryMilli(one) : one.milli()))
        .sorted(Comparator.comparing(Threshold::state).reversed())
        .toList();
  }

  private long recoveryMilli(Threshold crossed) {
    long distance =
        thresholds.stream()
            .filter(other -> other.isLow() == crossed.isLow())
            .mapToLong(other -> Math.abs(other.milli() - crossed.milli()))
            .max()
            .orElseThrow();
    return crossed.milli() + (crossed.isLow() ? distance : -distance) / Hysteresis.MARGIN_DIVISOR;
  }
}
