package io.echofield.swarmkit.feature.alerts;

import io.echofield.swarmkit.notice.Notice;

/** Notices that share a rate limit and a queue at each destination, the most important first. */
enum NoticeClass {
  /** Alerts about a machine that is missing, needs help or is back. */
  INCIDENTS,
  /** Texts of rules and tasks, repairs, and tests. */
  OTHERS;

  static NoticeClass of(Notice notice) {
    return notice.incident().isEmpty() ? OTHERS : INCIDENTS;
  }
}
