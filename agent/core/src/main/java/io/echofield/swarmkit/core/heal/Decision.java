package io.echofield.swarmkit.core.heal;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.TaskKey;

/** A ledger change that a remediation rule requires after a health cycle. */
public sealed interface Decision {
  Episode episode();

  /** The rule fires and needs a task. */
  record Begin(Episode episode) implements Decision {}

  /** The action fixed the problem, so the task is done. */
  record Repaired(Episode episode, TaskKey task) implements Decision {}

  /** The action did not fix the problem in time. */
  record Ineffective(Episode episode, TaskKey task, ActionName action) implements Decision {}

  /** The problem went away before the next action. */
  record ProblemGone(Episode episode, TaskKey task) implements Decision {}
}
