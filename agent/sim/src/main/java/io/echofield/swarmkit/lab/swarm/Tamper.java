package io.echofield.swarmkit.lab.swarm;

import io.echofield.swarmkit.core.node.context.NodeParts;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Outcome;

/**
 * Injects faults into a node, to test that a checker detects them: replaces parts, events and
 * outcomes. The core itself has no switch for this.
 */
public interface Tamper {
  /** Injects no faults. */
  Tamper NONE = new Tamper() {};

  /** Returns the parts to give to the core in place of {@code parts}. Called at each start. */
  default NodeParts parts(VirtualNode node, NodeParts parts) {
    return parts;
  }

  /** Returns the event to give to the core in place of {@code event}. */
  default Event event(VirtualNode node, Event event) {
    return event;
  }

  /** Returns the outcome to execute in place of {@code outcome}. */
  default Outcome outcome(VirtualNode node, Event event, Outcome outcome) {
    return outcome;
  }

  /** Whether to send, reply and start jobs before the commit. */
  default boolean actsBeforeCommit(VirtualNode node) {
    return false;
  }
}
