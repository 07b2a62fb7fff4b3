package io.echofield.swarmkit.feature;

import io.echofield.swarmkit.core.id.TaskKey;
import java.util.List;

/** What retention needs to know of groups of tasks. Any thread but the node's. */
public interface Groups {
  // Why retention cancels a task. Its group keeps the outcome that it had before.
  String EXPIRED = "cannot start: it has expired";
  String REMOVED = "cannot start: its machine was removed";
  String BLOCKED = "cannot start: the task before it did not succeed";

  /** Returns the tasks of each group in the ledger, its head among them. */
  List<List<TaskKey>> all();
}
