package io.echofield.swarmkit.core.health;

import java.util.Locale;

/**
 * A peer's state as seen by this node. The first three constants mirror the peer's self-reported
 * health.
 */
public enum PeerState {
  OK,
  DEGRADED,
  CRITICAL,
  /** The peer was shut down, or its connection broke and it has missed three beacons since. */
  OFFLINE,
  /** The peer's connection broke, or it has been silent for unusually long. */
  SUSPECT,
  /** The peer's last health report is too old, or there never was one. */
  SILENT;

  /** Whether the peer appears to be running and reachable. */
  public boolean isReachable() {
    return compareTo(OFFLINE) < 0;
  }

  /** Returns the name used in JSON and tables. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  static PeerState of(HealthState reported) {
    return switch (reported) {
      case OK -> OK;
      case DEGRADED -> DEGRADED;
      case CRITICAL -> CRITICAL;
      case OFFLINE -> OFFLINE;
    };
  }
}
