package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import java.util.List;
import java.util.Optional;

/** Reports the progress of file transfers. */
public interface TransferProgress {
  /**
   * Returns a short progress message; empty unless the task is a running transfer of this node.
   * Confined to the driver thread.
   */
  Optional<String> progress(TaskView task, SwarmNode node);

  /**
   * Describes a transfer that no link can serve now.
   *
   * @param place such as {@code on van-1}; empty unless a van or drive has the data
   * @param sentence where the data is
   * @param nextSteps how to get it moving; empty if a carrier has it
   */
  record Journey(Optional<String> place, String sentence, List<String> nextSteps) {}

  /** Returns the journey of an open transfer of this node. Confined to the driver thread. */
  default Optional<Journey> journey(TaskView task, SwarmNode node) {
    return Optional.empty();
  }

  /**
   * Whether a carrier has brought all that a task fetches, although its machine has not completed
   * the task. Confined to the driver thread.
   */
  default boolean hasArrived(TaskView task) {
    return false;
  }
}
