package io.echofield.swarmkit.lab.swarm;

import io.echofield.swarmkit.core.node.context.NodeParts;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Outcome;

/**
 * Plants faults around a node, to test that a checker detects them: replaces parts, events and
 * outcomes. The core itself has no switch for this.
 */
public interface Tamper {
  /** Plants no faults. */
  Tamper NONE = new Tamper() {};

  /** Returns the parts that the core gets instead, at each start. */
  default NodeParts parts(VirtualNode node, NodeParts parts) {
    return parts;
  }

  /** Returns the event that the core receives instead. */
  default Event event(VirtualNode node, Event event) {
    return event;
  }

  /** Returns the outcome that is carried out instead. */
  default Outcome outcome(VirtualNode node, Event event, Outcome outcome) {
    return outcome;
  }

  /** Whether to send, reply and start jobs before the commit. */
  default boolean hasty(VirtualNode node) {
    return false;
  }
}
