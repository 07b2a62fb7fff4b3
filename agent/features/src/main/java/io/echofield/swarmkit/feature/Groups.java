package io.echofield.swarmkit.feature;

import io.echofield.swarmkit.core.id.TaskKey;
import java.util.List;

/** What retention needs to know of groups of tasks. Any thread but the node's. */
public interface Groups {
  /** Returns the tasks of each group in the ledger, its head among them. */
  List<List<TaskKey>> all();
}
