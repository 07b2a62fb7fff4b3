package io.echofield.swarmkit.driver;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;

/**
 * Port: takes messages from machines that do not know the swarm's key.
 *
 * <p>Called on any thread; never blocks for long and never throws. Anyone on the link can send any
 * number of such messages.
 */
public interface Enrolment {
  /** {@code message}: the whole payload, including its first 4 bytes. */
  void received(LinkName link, Bytes message);

  /** Returns whether this node waits for such a message. */
  default boolean isAwaited() {
    return false;
  }
}
