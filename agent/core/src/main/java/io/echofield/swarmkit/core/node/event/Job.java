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

  /** Stops a job's script. The job then reports its completion as usual. Idempotent. */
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
    /** The term number used for a run without a task. Task terms start at 1. */
    public static final int NO_TASK_TERM = 0;

    public RunAction {
      parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
    }

    /** Returns the name of this job's lane. Jobs in the same lane run sequentially. */
    public String lane() {
      return lane(action, order, parallel);
    }

    /** Returns the lane of a job with these properties. Jobs in the same lane run one at a time. */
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

    /** Returns a copy that only waits for the result of the already started action. */
    public RunAction asResumed() {
      return new RunAction(task, gen, term, action, parameters, dryRun, order, true, parallel);
    }

    /** Whether both jobs belong to the same attempt, even if one is resumed. */
    public boolean isSameAttempt(RunAction other) {
      return task.equals(other.task) && gen == other.gen && term == other.term;
    }
  }
}
