package io.echofield.swarmkit.core.node.context;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.text.Reason;

/** What to do next for a due task. */
public sealed interface NextStep {
  /** Nothing to do before the task changes. */
  record Idle() implements NextStep {}

  /** The task waits, and is re-examined when anything that it may depend on changes. */
  record Waits(Reason reason) implements NextStep {}

  /** The task waits until this action is approved. */
  record WaitsForApproval(Reason reason, ActionName action) implements NextStep {}

  /** The task waits, and is re-examined at the given time at the latest. */
  record WaitsUntil(Reason reason, long mono) implements NextStep {}

  /** Wait for an earlier task that is not done. */
  record WaitsForPrerequisite(Reason reason, TaskId prerequisite) implements NextStep {}

  /**
   * The task starts once no other action is running, and is re-examined at the given time at the
   * latest.
   */
  record WaitsForOtherAction(long mono) implements NextStep {}

  /** The task is claimed once this node can take another claim. */
  record WaitsForClaimLimit(Reason reason) implements NextStep {}

  /** Write a lifecycle entry other than a start. */
  record Writes(Body.Life life) implements NextStep {}

  /** Records the task's start, and runs the action once that entry is durable. */
  record Starts(Body.Life life, ActionName action, ExecutionGate.Run run) implements NextStep {}
}
