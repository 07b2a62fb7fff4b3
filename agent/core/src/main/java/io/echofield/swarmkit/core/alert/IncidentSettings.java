package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.PeerView;

/**
 * Settings that determine when a problem becomes an incident.
 *
 * @param silentAfterMillis how long a machine is missing or a reading critical before an alert; by
 *     radio it takes about an hour
 * @param expectsShutdowns whether every clean shutdown is treated as planned and raises no alert
 * @param settleMillis how long a node waits for records of other nodes after its own start, after a
 *     link came up, and when it can send again
 */
public record IncidentSettings(
    long silentAfterMillis, boolean expectsShutdowns, long settleMillis) {
  /** When a link comes up, records arrive within this time. */
  public static final long SETTLE_MILLIS = 60_000;

  /** The defaults: alert after ten minutes, including for unplanned shutdowns. */
  public static final IncidentSettings DEFAULT =
      new IncidentSettings(600_000, false, SETTLE_MILLIS);

  /** Whether a machine had an unplanned shutdown and is therefore expected back. */
  public boolean expectsBack(PeerView view) {
    return !expectsShutdowns
        && view.report()
            .filter(HealthReport::isUnplannedStop)
            // A shutdown during an indefinite pause is part of the maintenance.
            .filter(last -> last.pauseEndMillis().orElse(0) != Long.MAX_VALUE)
            .isPresent();
  }
}
