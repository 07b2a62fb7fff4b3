package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.context.ExecutionGate;
import java.util.ArrayList;
import java.util.List;

/**
 * Remembers which tasks of others this node's owner approved. In the ledger only the task's creator
 * and operators can approve it; on this node its owner can, too. The approvals end with the
 * process. One thread.
 */
final class Approvals {
  private record Approval(TaskId task, int gen) {
    static Approval of(TaskView task) {
      return new Approval(task.id(), task.gen());
    }
  }

  private final List<Approval> given = new ArrayList<>();

  /** Approves a task for this node; false if it was approved already. */
  boolean give(TaskView task) {
    Approval approval = Approval.of(task);
    return !given.contains(approval) && given.add(approval);
  }

  /** Returns the question with this node's approval added, if there is one. */
  ExecutionGate.Asked with(ExecutionGate.Asked asked) {
    return given.contains(Approval.of(asked.task())) ? asked.asApproved() : asked;
  }
}
