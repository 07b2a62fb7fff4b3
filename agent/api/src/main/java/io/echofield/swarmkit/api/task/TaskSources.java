package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.api.record.RecordTypes;

/**
 * What the calls about tasks use beside the ledger. The sources only supply data: {@link
 * TaskListing} decides which of them a list comes from, and {@link NamedTasks} which of them has
 * the task of an ID. Any thread but the node's.
 */
public interface TaskSources {
  TaskArchive archive();

  TaskGroups groups();

  TransferProgress transfers();

  OrderCommands commands();

  /** Returns the types of records, which say what internal tasks mean. */
  RecordTypes records();

  /** Returns whether this node was removed from its swarm. */
  boolean isRemoved();

  /** Returns whether a node of this name is expected or invited, and its key is still unknown. */
  boolean isAwaited(String name);
}
