package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import java.util.Optional;

/** Reports the progress of file transfers. */
public interface TransferProgress {
  /**
   * Returns a short progress message; empty unless the task is a running transfer of this node.
   * Confined to the driver thread.
   */
  Optional<String> progress(TaskView task, SwarmNode node);
}
