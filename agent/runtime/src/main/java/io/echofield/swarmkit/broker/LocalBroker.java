package io.echofield.swarmkit.broker;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The MQTT broker that a node may run for itself and the nodes around it.
 *
 * <p>The module {@code broker-embed} implements it, as a supervised child process or inside the
 * node's own process. Without that module the port stays unbound. Any thread may call the methods.
 * They may block for seconds, so the caller keeps them off the thread that owns the node.
 */
public interface LocalBroker {
  /**
   * Starts the broker and returns when its listeners accept connections.
   *
   * @param onChange receives every later change of state, for example when the broker died or
   *     restarted, possibly on the same ports. Called from any thread, but never concurrently
   * @throws BrokerException if the broker cannot start; nothing is left running then
   */
  BrokerEndpoints start(Consumer<BrokerState> onChange) throws BrokerException;

  /**
   * Replaces the accounts that may log in, now and after later starts. May take seconds.
   *
   * <p>The broker disconnects clients whose account was removed, without publishing their wills,
   * and deletes their sessions and the retained messages that no remaining account may write.
   *
   * @throws UnsupportedOperationException if this broker cannot change its accounts
   */
  default void admit(BrokerAccess access) {
    throw new UnsupportedOperationException("this broker cannot change its accounts");
  }

  /**
   * Returns the latest topics on which the running broker has dropped messages of a tool's account,
   * newest first. Does not block.
   */
  default List<String> droppedTopics(String account) {
    return List.of();
  }

  /** Returns the machines that the running broker did not find in the roster. Does not block. */
  default UnknownLogins unknownLogins() {
    return new UnknownLogins();
  }

  /**
   * Returns what a client of the account {@link BrokerAccess#AGENT_ACCOUNT} has missed since the
   * last call; empty if nothing. Does not block.
   */
  default Optional<MissedMessages> takeMissed(String clientId) {
    return Optional.empty();
  }

  /**
   * Holds back further messages at QoS 0 for a client of the agent that is about to disconnect, or
   * has lost its connection. Returns how many were meant for that connection in all, apart from the
   * swarm's own; 0 if that is unknown.
   */
  default long beginLeave(String clientId) {
    return 0;
  }

  /**
   * Disconnects the devices until the next start, and passes their last messages to the agent's
   * subscribers. May take seconds.
   */
  default void disconnectDevices() {}

  /**
   * Stops the broker and returns when its listeners are closed. May be called again; never throws.
   */
  void stop();
}
