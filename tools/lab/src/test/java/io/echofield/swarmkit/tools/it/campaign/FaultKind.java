package io.echofield.swarmkit.tools.it.campaign;

/** The kinds of failure by which a campaign is summed up. */
enum FaultKind {
  CANNOT_CONTINUE,
  RAN_TOO_OFTEN,
  RAN_OLD_TEXT,
  RAN_OUT_OF_TURN,
  DONE_WITHOUT_RUN,
  FAILED_WITHOUT_CAUSE,
  ROLL_CHANGED_TEXT,
  ROLL_OUT_OF_TURN,
  STARTED_WITHOUT_CONSENT,
  CANCEL_REFUSED,
  CANCELLED_BUT_RUNS,
  CANCEL_NEVER_ENDS,
  CANCEL_MISSES_TASK,
  ANSWER_CHANGED,
  NOTHING_FORGOTTEN,
  NOT_ENCRYPTED,
  SETTINGS_WAIT,
  BLOCKED_UNTOLD,
  STUCK_UNTOLD,
  FAILURE_UNTOLD,
  FAILURE_TOLD_TWICE,
  STALE_PROBLEM,
  WRONG_FILE,
  LEFT_BEHIND,
  OLDER_PUT_WINS,
  PRIVATE_FILE_EXPOSED,
  FETCHED_FILE_FORGOTTEN,
  MOVED_TRANSFER_STUCK,
  AFTER_GROUP_REFUSED,
  PARTIAL_FILE_LEFT,
  RESULT_LOST_BY_REMOVAL;

  /** Returns false for the known limits, unless the campaign is strict. */
  boolean isChecked() {
    return switch (this) {
      case OLDER_PUT_WINS,
          PRIVATE_FILE_EXPOSED,
          FETCHED_FILE_FORGOTTEN,
          MOVED_TRANSFER_STUCK,
          AFTER_GROUP_REFUSED,
          RESULT_LOST_BY_REMOVAL ->
          Boolean.getBoolean("echofield.operator.strict");
      default -> true;
    };
  }
}
