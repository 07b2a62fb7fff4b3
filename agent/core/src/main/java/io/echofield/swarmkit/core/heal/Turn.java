package io.echofield.swarmkit.core.heal;

import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import java.util.List;

/** What a node announces about its disruptive actions; later values take precedence. */
public enum Turn {
  NONE,
  /** It wants to run one, and waits whether another node comes first. */
  WANTS,
  /** It runs one, or checks whether it helped. */
  ACTS;

  /** Name of the reading that carries the turn, which older programs show and forward. */
  public static final String READING = "repair_turn";

  /** Returns the reading for a health report; none for {@link #NONE}. */
  public List<Reading> readings() {
    return this == NONE
        ? List.of()
        : List.of(new Reading(READING, this == ACTS ? 2_000 : 1_000, HealthState.DEGRADED));
  }

  /** Returns what a report announces. */
  public static Turn of(HealthReport report) {
    return report
        .reading(READING)
        .map(reading -> reading.milli() >= 2_000 ? ACTS : WANTS)
        .orElse(NONE);
  }
}
