package io.echofield.swarmkit.feature;

import io.echofield.swarmkit.api.call.Call;
import io.echofield.swarmkit.api.node.NodeStatus;
import io.echofield.swarmkit.api.record.RecordType;
import io.echofield.swarmkit.core.text.Reason;
import java.util.List;
import java.util.Optional;

/**
 * A node component outside the core, bound by a {@link FeatureModule}. It lives as long as the
 * node: an agent that changes its swarm creates a new instance.
 *
 * <p>Commands that open a stopped node's store also create the features, in order to use their API
 * calls. The constructor must therefore be fast and start nothing.
 */
public interface Feature extends AutoCloseable {
  /**
   * Starts the feature once the store is open. It may start threads and open connections only if
   * the node {@linkplain FeatureContext#isLive is running}.
   *
   * @throws CallRefusal if the node must not start
   */
  default void start() {}

  /** Returns the API calls that this feature handles. Called once. */
  default List<Call> calls() {
    return List.of();
  }

  /**
   * Returns the current problems, each with a {@code ProblemKind}. Must be fast. Never called on
   * the driver thread.
   */
  default List<Reason> problems() {
    return List.of();
  }

  /**
   * Returns the fields that this feature adds to a core API response, such as {@link NodeStatus}. A
   * feature does not see the fields of other features, and no two may add the same field.
   */
  default Optional<Record> extraFields(Record answer) {
    return Optional.empty();
  }

  /** Returns a non-urgent suggestion for the user, which {@code status} lists. */
  default Optional<NodeStatus.Suggestion> suggestion() {
    return Optional.empty();
  }

  /** Returns the types of the records that this feature stores in the ledger. Called once. */
  default List<RecordType<?>> records() {
    return List.of();
  }

  /**
   * Stops the feature while the node and its links are still running. Also called if it never
   * started.
   */
  default void stop() {}

  /** Releases the remaining resources after the node and its links have stopped. */
  @Override
  default void close() {}
}
