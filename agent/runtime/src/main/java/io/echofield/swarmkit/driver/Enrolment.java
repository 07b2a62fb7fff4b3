package io.echofield.swarmkit.driver;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;

/**
 * Receives enrolment messages from machines that do not know the swarm's key.
 *
 * <p>Called on any thread; never blocks for long and never throws. Anyone on the link can send any
 * number of such messages.
 */
public interface Enrolment {
  /**
   * Handles an enrolment message. {@code message} is the complete payload, including its first 4
   * bytes.
   */
  void onMessage(LinkName link, Bytes message);

  /** Returns whether this node is waiting for an enrolment message. */
  default boolean isAwaitingMessage() {
    return false;
  }
}
