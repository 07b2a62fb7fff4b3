package io.echofield.swarmkit.api.rule;

import io.echofield.swarmkit.core.text.Reason;

/**
 * Codes for what a rule is doing or has done. Their messages and fields are in {@code
 * reasons.properties}.
 */
public enum RuleCode implements Reason.Code {
  // The rule has not fired.
  RULE_FLAPS,
  RULE_CALM,
  RULE_COUNTS_TIME,
  RULE_COUNTS_CHECKS,
  RULE_LACKS_TERM,
  RULE_YIELDS,
  // The rule has fired and created a task.
  RULE_FIRED,
  RULE_ASKS,
  RULE_SHARED_TROUBLE,
  RULE_WAITS,
  RULE_AT_LIMIT,
  RULE_AT_ROOTS_LIMIT,
  RULE_ACTS,
  RULE_VERIFIES,
  RULE_REHEARSED,
  RULE_RESTS,
  // Statistics of earlier repairs
  RULE_REPAIRS_OFTEN,
  ACTION_HELPED,
  ACTION_HELPED_ONCE,
  WEEK_WITH_REPAIRS,
  WEEK_WITHOUT_REPAIRS
}
