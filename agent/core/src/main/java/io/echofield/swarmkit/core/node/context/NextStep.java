package io.echofield.swarmkit.core.node.context;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.text.Reason;

/** What to do next for a due task. */
public sealed interface NextStep {
  /** Nothing to do before the task changes. */
  record Rests() implements NextStep {}

  /** Wait; examined again when anything changes that it may depend on. */
  record Waits(Reason reason) implements NextStep {}

  /** As {@link Waits}, until somebody approves this action. */
  record Asks(Reason reason, ActionName action) implements NextStep {}

  /** As {@link Waits}, and examined again at this time. */
  record WaitsUntil(Reason reason, long mono) implements NextStep {}

  /** Wait for an earlier task that is not done. */
  record Behind(Reason reason, TaskId earlier) implements NextStep {}

  /** Start as soon as no other action runs here; examined again at this time. */
  record WaitsForOtherAction(long mono) implements NextStep {}

  /** Claim it as soon as this node has room for a further claim. */
  record WaitsForClaimLimit(Reason reason) implements NextStep {}

  /** Write a step other than a start. */
  record Writes(Body.Life life) implements NextStep {}

  /** Write the start, and run the action when it is durable. */
  record Starts(Body.Life life, ActionName action, ExecutionGate.Run run) implements NextStep {}
}
