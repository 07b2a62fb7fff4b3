package io.echofield.swarmkit.core.health;

/** The state that a node reports of itself, best first. {@code OFFLINE}: it was shut down. */
public enum HealthState {
  OK,
  DEGRADED,
  CRITICAL,
  OFFLINE;

  public HealthState worse(HealthState other) {
    return compareTo(other) >= 0 ? this : other;
  }

  /** The word used in JSON and tables. */
  public String word() {
    return switch (this) {
      case OK -> "ok";
      case DEGRADED -> "degraded";
      case CRITICAL -> "critical";
      case OFFLINE -> "offline";
    };
  }
}
