package io.echofield.swarmkit.api.problem;

import io.echofield.swarmkit.core.text.Reason;

/** Codes of the messages that accompany problems. The texts are in {@code problems.properties}. */
public enum Phrase implements Reason.Code {
  // Details of a problem
  READING_CAUSE,
  REPAIR_DUE,
  REPAIR_RUNS,
  REPAIR_IS_NEXT,
  REPAIR_ASKS,
  REPAIR_IN_VAIN,
  REPAIR_FAILED,
  REPAIR_REFUSED,
  FIRST_FAILED_RUN,
  CONSENT_MISSING,
  SAME_PROBLEM,
  SAME_AGAIN,
  START_UNKNOWN,
  LAST_LINK,
  UNWATCHED,
  LAST_REPORT,
  KNOWN,

  // Advice that replaces a problem's default advice
  CLEAN,
  BRING_ANOTHER_DRIVE,
  APPROVE,
  APPROVE_ORDER,
  APPROVE_THERE,
  GROUP_FAILED,

  // Expected absences of machines
  AWAY_UNTIL,
  AWAY_ANNOUNCED,
  AWAY_LONG,
  AWAY_LONG_MANY,
  NO_NEWS,

  // Headlines of the overview
  NEEDS_YOU,
  ALONE,
  ALONE_AND_WELL,
  ALONE_AND_RECOVERING,
  ALONE_AND_KNOWN,
  BOTH_WELL,
  ALL_WELL,
  WERE_WELL,
  SOME_WELL,
  NOTHING_NEEDS_YOU,
  NO_OPERATOR,
  NO_ANSWERS
}
