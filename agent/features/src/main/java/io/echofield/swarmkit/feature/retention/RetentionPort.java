package io.echofield.swarmkit.feature.retention;

import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Signer;
import java.util.Optional;
import java.util.Set;

/** Port: what only the composition knows. Any thread but the node's. */
public interface RetentionPort {
  /** Returns the authority's key, if this node has it and is a member. */
  Optional<Signer> authority();

  /** Returns what all features need; see {@link Feature#neededTasks}. */
  Set<TaskKey> neededTasks(long afterArrival);
}
