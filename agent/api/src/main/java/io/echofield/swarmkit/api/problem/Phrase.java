package io.echofield.swarmkit.api.problem;

import io.echofield.swarmkit.core.text.Reason;

/** What is said beside problems. {@code problems.properties} has the words. */
public enum Phrase implements Reason.Code {
  // details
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

  // advice in place of a problem's own
  CLEAN,
  APPROVE,
  APPROVE_ORDER,
  APPROVE_THERE,
  GROUP_FAILED,

  // absences
  AWAY_UNTIL,
  AWAY_ANNOUNCED,
  AWAY_LONG,
  AWAY_LONG_MANY,
  NO_NEWS,

  // the headline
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
