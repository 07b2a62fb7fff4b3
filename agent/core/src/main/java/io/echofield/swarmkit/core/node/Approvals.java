package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.context.ExecutionGate;
import java.util.ArrayList;
import java.util.List;

/**
 * Remembers which tasks of other nodes were approved locally. In the ledger, only a task's creator
 * and operators can approve it; this node's owner can also approve it for this node. Local
 * approvals are lost when the process exits. Not thread-safe.
 */
final class Approvals {
  private record Approval(TaskId task, int gen) {
    static Approval of(TaskView task) {
      return new Approval(task.id(), task.gen());
    }
  }

  private final List<Approval> given = new ArrayList<>();

  /** Approves a task for this node. Returns false if it was already approved. */
  boolean give(TaskView task) {
    Approval approval = Approval.of(task);
    return !given.contains(approval) && given.add(approval);
  }

  /** Returns the request, marked as approved if its task was approved locally. */
  ExecutionGate.Asked with(ExecutionGate.Asked asked) {
    return given.contains(Approval.of(asked.task())) ? asked.asApproved() : asked;
  }
}
