package io.echofield.swarmkit.core.heal;

import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import java.util.List;

/** A node's announced intent to run a disruptive action. Later constants take precedence. */
public enum Turn {
  NONE,
  /**
   * The node wants to run a disruptive action, and waits to see whether another node has priority.
   */
  WANTS,
  /** The node is running a disruptive action or verifying its effect. */
  ACTS;

  /** Name of the reading that carries the turn. Nodes forward it like any other reading. */
  public static final String READING = "repair_turn";

  /** Returns the reading for a health report; none for {@link #NONE}. */
  public List<Reading> readings() {
    if (this == NONE) {
      return List.of();
    }
    return List.of(new Reading(READING, this == ACTS ? 2_000 : 1_000, HealthState.DEGRADED));
  }

  /** Returns the turn that a health report announces. */
  public static Turn of(HealthReport report) {
    return report
        .reading(READING)
        .map(reading -> reading.milli() >= 2_000 ? ACTS : WANTS)
        .orElse(NONE);
  }
}
