package io.echofield.swarmkit.lab.swarm;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.node.event.Outcome;
import io.echofield.swarmkit.core.sync.Channel;

/**
 * Observes a virtual swarm in the order of events; must change nothing. Called on the swarm's
 * thread.
 */
public interface SwarmWatcher {
  /** A node hands a frame to a link, which may lose it. */
  default void sent(VirtualNode node, VirtualCell cell, Channel channel, int slot, Bytes frame) {}

  /** A frame reached a node and is about to be applied. */
  default void delivered(
      VirtualNode node, VirtualCell cell, Channel channel, boolean retained, Bytes frame) {}

  /** A process starts; its store is open, and nothing is applied yet. */
  default void began(VirtualNode node) {}

  /** A process ended; its store remains. */
  default void ended(VirtualNode node) {}

  /**
   * The node's store was replaced by an older copy while the node was stopped.
   *
   * @param shown whether the record outside the store reveals it
   */
  default void restored(VirtualNode node, boolean shown) {}

  /** The node composed an entry of its own; it is not merged yet. */
  default void composed(VirtualNode node, Entry entry) {}

  /** An outcome is durable, and nothing of it was sent yet. */
  default void committed(VirtualNode node, Event event, Outcome outcome) {}

  /** A job is about to start. */
  default void started(VirtualNode node, Job.RunRemedy job) {}

  /** A command that creates a task was accepted. */
  default void acknowledged(VirtualNode node, TaskId task) {}

  /** The core threw an exception: its process ends. */
  default void fell(VirtualNode node, Event event, RuntimeException why) {}
}
