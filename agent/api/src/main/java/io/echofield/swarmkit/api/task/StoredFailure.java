package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.order.RemoteCommands;
import io.echofield.swarmkit.core.text.FailureText;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.remedy.ScriptEnd;
import io.echofield.swarmkit.remedy.UpgradeConsent;

/** Why an attempt failed: the codes that select the advice for a stored {@link FailureText}. */
enum StoredFailure implements Reason.Code {
  // Permanent failures: another attempt cannot succeed.
  FAILED_PARAMETER_MISSING,
  FAILED_PARAMETER_INVALID,
  FAILED_PARAMETER_UNKNOWN,
  FAILED_TOO_LATE,
  FAILED_OPEN_SWARM,
  FAILED_STALE_EPOCH,
  FAILED_NO_MEMBER,
  // Retryable failures: another attempt can succeed, perhaps after a configuration change.
  FAILED_UNSUPPORTED,
  /** The unsupported action is the order {@code upgrade}. */
  FAILED_NO_UPGRADES,
  /** The unsupported action runs a command. */
  FAILED_NO_COMMANDS,
  /** The target considered the task expired, although it is not by its creator's clock. */
  FAILED_CLOCK_AHEAD,
  FAILED_BY_SETTING,
  FAILED_NO_ORDERS,
  FAILED_NO_SERVICE,
  FAILED_BAD_SCRIPT,
  FAILED_SCRIPT_LATE,
  /** A command was killed after its timeout. */
  FAILED_COMMAND_LATE,
  FAILED_SCRIPT,
  FAILED_LIMIT,
  FAILED_FOLDER,
  FAILED_NO_OPERATOR,
  FAILED_OTHERWISE;

  /** Classifies a stored failure text, with more specific codes for commands and upgrades. */
  static Reason classify(ActionName action, String storedText, boolean isExpired) {
    Reason kind = classify(storedText, isExpired);
    if (action.equals(RemoteCommands.ACTION)) {
      if (kind.is(FAILED_UNSUPPORTED)) {
        return FAILED_NO_COMMANDS.reason();
      }
      return kind.is(FAILED_SCRIPT_LATE) ? FAILED_COMMAND_LATE.reason() : kind;
    }
    return kind.is(FAILED_UNSUPPORTED) && action.equals(UpgradeConsent.ACTION)
        ? FAILED_NO_UPGRADES.reason()
        : kind;
  }

  /**
   * Classifies a stored failure text. {@code isExpired} is true if the task's latest start time has
   * passed.
   */
  static Reason classify(String storedText, boolean isExpired) {
    FailureText pattern = FailureText.read(storedText);
    StoredFailure code = code(pattern.kind(), storedText);
    if (code != FAILED_OTHERWISE && !pattern.subject().isEmpty()) {
      return code.reason().with("parameter", pattern.subject());
    }
    return (isExpired ? FAILED_TOO_LATE : code).reason();
  }

  private static StoredFailure code(FailureText.Kind kind, String storedText) {
    if (ScriptEnd.isKilled(storedText)) {
      return FAILED_SCRIPT_LATE;
    } else if (ScriptEnd.isEnded(storedText)) {
      return FAILED_SCRIPT;
    }
    return switch (kind) {
      case PARAMETER_MISSING -> FAILED_PARAMETER_MISSING;
      case PARAMETER_NOT_LISTED, PARAMETER_INVALID -> FAILED_PARAMETER_INVALID;
      case PARAMETER_UNDECLARED, PARAMETER_REFUSED -> FAILED_PARAMETER_UNKNOWN;
      case EXPIRED -> FAILED_TOO_LATE;
      case OPEN_SWARM -> FAILED_OPEN_SWARM;
      case STALE_EPOCH -> FAILED_STALE_EPOCH;
      case NO_MEMBER -> FAILED_NO_MEMBER;
      case UNSUPPORTED -> FAILED_UNSUPPORTED;
      case BY_SETTING -> FAILED_BY_SETTING;
      case NO_ORDERS -> FAILED_NO_ORDERS;
      case NO_SERVICE -> FAILED_NO_SERVICE;
      case BAD_SCRIPT -> FAILED_BAD_SCRIPT;
      case LIMIT -> FAILED_LIMIT;
      case NO_OPERATOR -> FAILED_NO_OPERATOR;
      case NOT_CLEANED -> FAILED_FOLDER;
      case NOT_COVERED, INTERRUPTED, OTHER -> FAILED_OTHERWISE;
    };
  }

  /** Returns whether only a new task can succeed after this failure. */
  static boolean needsNewTask(Reason reason) {
    return reason.code() instanceof StoredFailure kind && kind.compareTo(FAILED_UNSUPPORTED) < 0;
  }
}
