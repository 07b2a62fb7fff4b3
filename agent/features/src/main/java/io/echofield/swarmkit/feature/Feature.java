package io.echofield.swarmkit.feature;

import io.echofield.swarmkit.api.call.Call;
import io.echofield.swarmkit.api.node.NodeStatus;
import io.echofield.swarmkit.api.record.RecordType;
import io.echofield.swarmkit.core.text.Reason;
import java.util.List;
import java.util.Optional;

/**
 * A part of a node beside its core. A {@link FeatureModule} binds it. It lives as long as the node:
 * an agent that changes its swarm creates another one.
 *
 * <p>Commands that open the store of a stopped node create the features too, for their calls. So
 * the constructor must be quick and start nothing.
 */
public interface Feature extends AutoCloseable {
  /**
   * Starts its work, once the store is open. Threads and connections are only for a node that
   * {@linkplain FeatureContext#isLive runs}.
   *
   * @throws CallRefusal if the node must not start
   */
  default void start() {}

  /** Returns the calls that it answers. Called once. */
  default List<Call> calls() {
    return List.of();
  }

  /**
   * Returns what is wrong now, each with a {@code ProblemKind}. Any thread but the node's; quick.
   */
  default List<Reason> problems() {
    return List.of();
  }

  /**
   * Returns a record with the fields that it adds to an answer of the core, such as {@link
   * NodeStatus}. It does not see what other features add, and no two may add the same field.
   */
  default Optional<Record> addition(Record answer) {
    return Optional.empty();
  }

  /** Returns a step that the owner should take some time, which {@code status} lists. */
  default Optional<NodeStatus.Suggestion> suggestion() {
    return Optional.empty();
  }

  /** Returns the types of the records that it stores in the ledger. Called once. */
  default List<RecordType<?>> records() {
    return List.of();
  }

  /** Ends its work while the node and its links still run. Also called if it never started. */
  default void stop() {}

  /** Releases what it needed until the node and its links had stopped. */
  @Override
  default void close() {}
}
