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

  private final List<Approval> approvals = new ArrayList<>();

  /** Approves a task for this node. Returns false if it was already approved. */
  boolean approve(TaskView task) {
    Approval approval = Approval.of(task);
    return !approvals.contains(approval) && approvals.add(approval);
  }

  /** Returns the request, marked as approved if its task was approved locally. */
  ExecutionGate.Request applyTo(ExecutionGate.Request request) {
    return approvals.contains(Approval.of(request.task())) ? request.asApproved() : request;
  }
}
