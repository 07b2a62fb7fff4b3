package io.echofield.swarmkit.core.health;

import java.util.Locale;

/** The state that a node reports of itself, best first. {@code OFFLINE}: it was shut down. */
public enum HealthState {
  OK,
  DEGRADED,
  CRITICAL,
  OFFLINE;

  public HealthState worse(HealthState other) {
    return compareTo(other) >= 0 ? this : other;
  }

  /** Returns the name used in JSON and tables. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
