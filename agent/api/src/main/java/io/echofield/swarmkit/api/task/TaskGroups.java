package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.core.ledger.TaskSortKey;
import io.echofield.swarmkit.core.ledger.TaskView;
import java.util.Optional;

/** Groups: one ID for the tasks of several machines. Any thread but the node's. */
public interface TaskGroups {
  /** One group, for one answer. A change that is not possible throws {@link CallRefusal}. */
  interface Group {
    TaskShow show();

    TaskWhy.OfGroup why();

    TaskChanged cancel(String reason);

    TaskChanged retry();

    TaskChanged approve();

    TaskChanged reopen();

    /**
     * Returns the arguments of a task for one machine, changed so that it waits for that machine's
     * task of this group.
     */
    Arguments afterOwnTask(Arguments arguments);
  }

  /**
   * Returns the group whose head this task of the ledger is; empty for other tasks.
   *
   * @throws CallRefusal if a part of the group is missing
   */
  Optional<Group> find(TaskView head);

  /** The same for a task of the archive. */
  Optional<Group> find(TaskView head, TaskArchive archive);

  /** Lists the ledger for people: without internal tasks, and with one row for each group. */
  ListPage<TaskRow> page(Optional<TaskSortKey> after, int limit);

  /** Adds a group, unless an earlier call with the same request did. */
  TaskAdded.OfGroup add(Arguments arguments);

  /** Checks what {@link #add} would do. */
  TaskAdded.OfGroup check(Arguments arguments);
}
