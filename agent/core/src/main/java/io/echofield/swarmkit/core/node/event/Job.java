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

  /** End the script of a job, which then reports its own end. May be repeated. */
  record Stop(RunAction run) implements Job {}

  /**
   * Run an action, whose start is already durable. At most one job runs in each {@link #lane}.
   *
   * @param resumed whether an earlier session started the action, so that only its result is
   *     awaited
   * @param parallel whether it is a script that runs concurrently with other orders
   */
  record RunAction(
      TaskId task,
      int gen,
      int term,
      ActionName action,
      SortedMap<String, String> parameters,
      boolean dryRun,
      boolean order,
      boolean resumed,
      boolean parallel)
      implements Job {
    /** The term of a run without a task; those of tasks begin with 1. */
    public static final int NO_TASK_TERM = 0;

    public RunAction {
      parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
    }

    /** Returns the name of this job's lane. Jobs in the same lane run sequentially. */
    public String lane() {
      return lane(action, order, parallel);
    }

    /** Returns the lane of a job with these properties. */
    public static String lane(ActionName action, boolean order, boolean parallel) {
      if (!order) {
        return "action";
      }
      return parallel ? "parallel-" + action : "order";
    }

    /**
     * Whether this job runs a script, which can be stopped and outlives a change of the settings.
     */
    public boolean isScript() {
      return order && !action.text().equals("restart") && !action.text().equals("reboot");
    }

    /** Returns the job that awaits this one's result. */
    public RunAction asResumed() {
      return new RunAction(task, gen, term, action, parameters, dryRun, order, true, parallel);
    }

    /** Whether both jobs belong to the same attempt, even if one is resumed. */
    public boolean isSameAttempt(RunAction other) {
      return task.equals(other.task) && gen == other.gen && term == other.term;
    }
  }
}
