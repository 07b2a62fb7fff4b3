package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.PeerView;

/**
 * What counts as an incident.
 *
 * @param silentAfterMillis how long a machine is missing or a reading critical before an alert; by
 *     radio it takes about an hour
 * @param expectsShutdowns whether a machine that sent a shutdown notice may always stay away
 * @param settleMillis how long a node waits for records of other nodes after its own start, after a
 *     link came up, and when it can send again
 */
public record IncidentSettings(
    long silentAfterMillis, boolean expectsShutdowns, long settleMillis) {
  /** When a link comes up, records arrive within this time. */
  public static final long SETTLE_MILLIS = 60_000;

  /** Ten minutes, and only planned shutdowns are expected. */
  public static final IncidentSettings USUAL = new IncidentSettings(600_000, false, SETTLE_MILLIS);

  /** Whether a machine has shut down and is expected back, although nobody has said when. */
  public boolean expectsBack(PeerView view) {
    return !expectsShutdowns
        && view.report()
            .filter(HealthReport::isUnplannedStop)
            // A pause without an end covers what people do to the machine meanwhile.
            .filter(last -> last.pauseEndMillis().orElse(0) != Long.MAX_VALUE)
            .isPresent();
  }
}
