package io.echofield.swarmkit.feature.group;

import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.id.Utf8;
import io.echofield.swarmkit.core.ledger.Body;

/**
 * Formats and recognises the reasons with which a replaced roll and its tasks are cancelled (G-3).
 */
final class ReplacedRoll {
  private static final String REPLACED = "replaced by ";
  private static final String FAILED = "replaced after it failed: ";

  private ReplacedRoll() {}

  static String reason(TaskKey successor) {
    return REPLACED + successor.brief();
  }

  static boolean isReason(String reason) {
    return reason.startsWith(REPLACED);
  }

  /** Returns the reason for a task that had already failed. */
  static String failureReason(String failure) {
    return Utf8.clip(FAILED + failure, Body.REASON_BYTES_MAX);
  }

  static boolean isFailureReason(String reason) {
    return reason.startsWith(FAILED);
  }
}
