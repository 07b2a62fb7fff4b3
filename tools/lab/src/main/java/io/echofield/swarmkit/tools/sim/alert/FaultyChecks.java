package io.echofield.swarmkit.tools.sim.alert;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/** The health checks of a simulated machine, which fail permanently, intermittently or briefly. */
final class FaultyChecks {
  /** The readings that can have long-lasting faults. */
  static final List<String> LASTING_READINGS = List.of("camera_up", "pump_up");

  /** The reading that is critical for a minute at a time. */
  static final String BRIEF_READING = "door_up";

  private static final long MINUTE_MILLIS = 60_000;
  private static final long BRIEF_FAULT_GAP_MILLIS = 40 * MINUTE_MILLIS;

  private final LongSupplier clock;
  private final Map<String, Fault> faults = new HashMap<>();
  private long briefFaultMillis = -BRIEF_FAULT_GAP_MILLIS;

  /**
   * The newest fault of a reading.
   *
   * @param untilMillis when the fault ended; {@code Long.MAX_VALUE} while it is active
   * @param flaps whether the reading is fine in every fourth minute
   */
  record Fault(long sinceMillis, long untilMillis, boolean flaps) {
    boolean isActive() {
      return untilMillis == Long.MAX_VALUE;
    }
  }

  FaultyChecks(LongSupplier clock) {
    this.clock = clock;
  }

  /** Ends the fault of a reading, or begins one. */
  void toggle(String reading, boolean flaps) {
    long now = clock.getAsLong();
    faults.merge(
        reading,
        new Fault(now, Long.MAX_VALUE, flaps),
        (old, next) -> old.isActive() ? new Fault(old.sinceMillis(), now, old.flaps()) : next);
  }

  /** Makes {@link #BRIEF_READING} critical, unless it was critical recently. */
  void failBriefly() {
    long now = clock.getAsLong();
    briefFaultMillis = now - briefFaultMillis >= BRIEF_FAULT_GAP_MILLIS ? now : briefFaultMillis;
  }

  Optional<Fault> fault(String reading) {
    return Optional.ofNullable(faults.get(reading));
  }

  Findings findings() {
    long now = clock.getAsLong();
    List<Reading> readings = new ArrayList<>();
    readings.add(reading(BRIEF_READING, now - briefFaultMillis < MINUTE_MILLIS));
    for (String name : LASTING_READINGS) {
      boolean down =
          fault(name)
              .filter(Fault::isActive)
              .filter(each -> !each.flaps() || (now - each.sinceMillis()) / MINUTE_MILLIS % 4 < 3)
              .isPresent();
      readings.add(reading(name, down));
    }
    return Findings.of(readings);
  }

  private static Reading reading(String name, boolean down) {
    return new Reading(name, down ? 0 : 1_000, down ? HealthState.CRITICAL : HealthState.OK);
  }
}
