package io.echofield.swarmkit.feature.alerts;

import io.echofield.swarmkit.notice.Alert;

/** Alerts that share a rate limit and a queue at each destination, the most important first. */
enum AlertClass {
  /** Alerts about a machine that is missing, needs help or is back. */
  INCIDENTS,
  /** Texts of rules and tasks, repairs, and tests. */
  OTHERS;

  static AlertClass of(Alert alert) {
    return alert.incident().isEmpty() ? OTHERS : INCIDENTS;
  }
}
