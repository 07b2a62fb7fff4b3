package io.echofield.swarmkit.feature;

import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** What retention needs to know of groups of tasks. Any thread but the node's. */
public interface Groups {
  // Why retention cancels a task. Its group keeps the outcome that it had before.
  String EXPIRED = "cannot start: it has expired";
  String REMOVED = "cannot start: its machine was removed";
  String BLOCKED = "cannot start: the task before it did not succeed";

  /** Returns the tasks of each group in the ledger, its head among them. */
  List<List<TaskKey>> all();

  /**
   * Answers {@code task.show} or {@code why.task}; empty if the group cannot be read.
   *
   * @param archive returns the entries of tasks, and of the parts of groups archived with them
   */
  Optional<Row> archived(
      String call,
      TaskKey head,
      Function<Collection<TaskKey>, Map<TaskKey, List<StoredEntry>>> archive);
}
