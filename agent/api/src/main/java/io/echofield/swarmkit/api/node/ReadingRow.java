package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.api.JsonRecords.Inlined;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;

/**
 * A health reading in an API response.
 *
 * @param degraded the threshold for the degraded state; this and {@code critical} are present only
 *     for some of this node's own readings
 * @param unit see {@link Reading#unit}
 */
public record ReadingRow(
    String name,
    BigDecimal value,
    String state,
    Optional<String> reason,
    Optional<BigDecimal> degraded,
    Optional<BigDecimal> critical,
    Optional<String> unit)
    implements Inlined {
  /** Creates the row for a reading. {@code reasons} is keyed by reading name. */
  static ReadingRow of(Reading reading, Map<String, String> reasons) {
    return new ReadingRow(
        reading.name(),
        Reading.number(reading.milli()),
        reading.state().word(),
        Optional.ofNullable(reasons.get(reading.name())),
        Optional.empty(),
        Optional.empty(),
        reading.unit());
  }

  public ReadingRow withLimits(long degradedMilli, long criticalMilli) {
    return new ReadingRow(
        name,
        value,
        state,
        reason,
        Optional.of(Reading.number(degradedMilli)),
        Optional.of(Reading.number(criticalMilli)),
        unit);
  }

  /** Returns the value in thousandths. */
  public long milli() {
    return Math.round(value.doubleValue() * 1_000);
  }

  public boolean isOk() {
    return state.equals(HealthState.OK.word());
  }
}
