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
  /** Called when a node hands a frame to a link, which may lose it. */
  default void onSend(VirtualNode node, VirtualCell cell, Channel channel, int slot, Bytes frame) {}

  /** Called when a frame has reached a node, before it is applied. */
  default void onDelivery(
      VirtualNode node, VirtualCell cell, Channel channel, boolean retained, Bytes frame) {}

  /** Called when a node's process starts. Its store is open, and no event has been applied yet. */
  default void onProcessStart(VirtualNode node) {}

  /** Called when a node's process has ended. Its store remains. */
  default void onProcessEnd(VirtualNode node) {}

  /**
   * Called when the store of a stopped node was replaced by an older copy.
   *
   * @param detectable whether the continuity record outside the store reveals the restore
   */
  default void onRestore(VirtualNode node, boolean detectable) {}

  /** Called when a node has composed an entry, before it is merged. */
  default void onCompose(VirtualNode node, Entry entry) {}

  /** Called when an outcome is durable, before any of it is sent. */
  default void onCommit(VirtualNode node, Event event, Outcome outcome) {}

  /** Called before a job starts. */
  default void onJobStart(VirtualNode node, Job.RunAction job) {}

  /** Called when a command that creates a task was accepted. */
  default void onTaskAccepted(VirtualNode node, TaskId task) {}

  /** Called when the core has thrown an exception, which ends its process. */
  default void onCoreFailure(VirtualNode node, Event event, RuntimeException cause) {}
}
