package io.echofield.swarmkit.core.node.event;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.TaskId;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Work that may block. It starts when the outcome's writes are durable, and its end is reported as
 * an event.
 */
public sealed interface Job {
  /** Run all health checks. */
  record RunChecks() implements Job {}

  /**
   * Run an action, whose start is already durable. At most one order and one other action run.
   *
   * @param resumed whether an earlier session started the action, so that only its result is
   *     awaited
   */
  record RunRemedy(
      TaskId task,
      int gen,
      int term,
      ActionName action,
      SortedMap<String, String> parameters,
      boolean dryRun,
      boolean order,
      boolean resumed)
      implements Job {
    /** The term of a run without a task; those of tasks begin with 1. */
    public static final int NO_TASK = 0;

    public RunRemedy {
      parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
    }

    /** Start an action. */
    public RunRemedy(
        TaskId task,
        int gen,
        int term,
        ActionName action,
        SortedMap<String, String> parameters,
        boolean dryRun,
        boolean order) {
      this(task, gen, term, action, parameters, dryRun, order, false);
    }
  }
}
