package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import java.util.Optional;

/** Says how far transfers have come. */
public interface TransferProgress {
  /**
   * Returns a few words; empty unless the task is a running transfer of this node. On the node's
   * thread.
   */
  Optional<String> progress(TaskView task, SwarmNode node);
}
