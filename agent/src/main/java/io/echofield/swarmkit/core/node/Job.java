package io.echofield.swarmkit.core.node;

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

  /** Run an action, whose start is already durable. At most one order and one other action run. */
  record RunRemedy(
      TaskId task,
      int gen,
      int term,
      ActionName action,
      SortedMap<String, String> parameters,
      boolean dryRun,
      boolean order)
      implements Job {
    public RunRemedy {
      parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
    }
  }
}
