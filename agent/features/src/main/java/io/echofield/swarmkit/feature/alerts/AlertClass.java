package io.echofield.swarmkit.feature.alerts;

import io.echofield.swarmkit.notice.Alert;

/**
 * A category of alerts that share a rate limit and a queue at each destination. Declared in order
 * of priority.
 */
enum AlertClass {
  /** Alerts about a machine that is missing, needs help or is back. */
  INCIDENTS,
  /** Notifications from rules and tasks, repair reports, and test alerts. */
  OTHERS;

  static AlertClass of(Alert alert) {
    return alert.incident().isEmpty() ? OTHERS : INCIDENTS;
  }
}
