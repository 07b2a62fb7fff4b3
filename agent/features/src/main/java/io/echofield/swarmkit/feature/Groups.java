package io.echofield.swarmkit.feature;

import io.echofield.swarmkit.core.id.TaskKey;
import java.util.List;

/** Gives retention access to task groups. Must not be called on the driver thread. */
public interface Groups {
  /** Returns the tasks of each group in the ledger, including the group's head task. */
  List<List<TaskKey>> all();
}
