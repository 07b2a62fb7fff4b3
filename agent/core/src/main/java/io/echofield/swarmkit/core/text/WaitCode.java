package io.echofield.swarmkit.core.text;

/**
 * Why this node does not start a task now. Such a reason is never stored or sent; its message is in
 * {@code reasons.properties}.
 */
public enum WaitCode implements Reason.Code {
  // Reasons that concern the task.
  WAIT_SAME_ID,
  WAIT_UNVERIFIED,
  WAIT_EARLIER,
  WAIT_EARLIER_UNKNOWN,
  WAIT_TERMS_USED,
  WAIT_FLOOR,
  WAIT_ROSTER,
  WAIT_RESTORED,
  /**
   * This node refuses the task. The field {@code text} has the refusal as the ledger would store
   * it.
   */
  WAIT_REFUSED,
  // Reasons that concern this node.
  WAIT_NO_AGENT,
  WAIT_READ_ONLY,
  WAIT_AT_LIMIT,
  WAIT_NO_MEMBER,
  WAIT_CLOCK,
  WAIT_NODE_PAUSED,
  WAIT_SWARM_PAUSED,
  WAIT_MODE_OFF,
  WAIT_APPROVAL,
  WAIT_OTHER_ACTION,
  WAIT_COMMANDS,
  WAIT_INPUT,
  /**
   * The machine is busy. The field {@code text} says why, in the words that the ledger stores if
   * the root helper refuses for that reason.
   */
  WAIT_MACHINE,
  // Reasons that concern claiming a task.
  WAIT_LABEL,
  WAIT_CATCH_UP,
  WAIT_GATEWAY,
  WAIT_REST_OF_FILE,
  WAIT_FIRST_SYNC,
  WAIT_LINK_BACK,
  WAIT_BUSY,
  WAIT_TURN,
  WAIT_OTHER_CLAIMS,
  WAIT_OTHER_HOLDER,
  WAIT_EXCLUSIVE,
  WAIT_TAKEOVERS_USED,
  // Reasons that concern remediation rules.
  WAIT_TROUBLE_UNSEEN,
  WAIT_CONDITION_GONE,
  WAIT_CONDITION_NEW,
  WAIT_AFTER_FAILURE,
  WAIT_LIMIT,
  WAIT_OTHER_REPAIR,
  WAIT_LAST_CHECK,
  WAIT_OTHERS_UNWELL,
  WAIT_OTHERS_SILENT,
  WAIT_REPAIR_TURN,
  WAIT_PEER_REPAIRS,
  // Reasons why a rule is in dry-run mode. Their messages say what to change.
  DRY_RUN_OF_RULE,
  DRY_RUN_OF_NODE,
  DRY_RUN_UNCONFIRMED
}
