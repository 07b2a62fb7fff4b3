package io.echofield.swarmkit.feature.schedules;

import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.Utf8;
import io.echofield.swarmkit.core.ledger.Body;
import java.util.Map;
import java.util.Optional;

/**
 * The current and the last run of one schedule, and what the ledger says of them. Not thread-safe.
 */
final class RunLog {
  /** Rate limit for a flapping schedule: it records one failure in the ledger per this interval. */
  private static final long FAILURE_MILLIS = 3_600_000;

  /** Number of failures that may be recorded in a burst. */
  private static final int FAILURES_AT_ONCE = 3;

  // All fields are persistent.
  /** The run that was started and has not ended. */
  Optional<TaskId> running;

  /** The task that represents the current run because it is taking long. */
  Optional<TaskId> shown;

  /** The task that stands for a run, on a machine where runs need approval. */
  Optional<TaskId> asked;

  /** The failed task that is to be cancelled when the schedule recovers. */
  Optional<TaskId> failure;

  long startedMillis;

  /** Start time of the last finished run; -1 if there is none. */
  long lastMillis;

  /** The text of the last run; after a failure the reason, and its output in further lines. */
  String result;

  /** Number of consecutive failed runs. */
  long failures;

  /** Number of runs skipped since the last one that ended in time. */
  long leftOut;

  /** Typical run duration: a decaying maximum of recent runs. */
  long usualMillis;

  /** Whether the last run is a task, so that the ledger shows it already. */
  boolean isTask;

  /** When the rate limit of failures has recovered completely. */
  private long limitedMillis;

  /** Restores the state that {@link #row} returned. */
  RunLog(Map<?, ?> stored) {
    running = id(stored.get("running"));
    shown = id(stored.get("shown"));
    leftOut = ScheduleFile.number(stored.get("left_out"), 0);
    usualMillis = ScheduleFile.number(stored.get("usual"), 0);
    asked = id(stored.get("asked"));
    failure = id(stored.get("failure"));
    startedMillis = ScheduleFile.number(stored.get("started"), 0);
    lastMillis = ScheduleFile.number(stored.get("last"), -1);
    result = stored.get("result") instanceof String text ? text : "";
    failures = ScheduleFile.number(stored.get("failures"), 0);
    isTask = stored.get("is_task") instanceof Boolean flag && flag;
    limitedMillis = ScheduleFile.number(stored.get("limited"), 0);
  }

  private static Optional<TaskId> id(Object stored) {
    return stored instanceof String text && text.matches("[0-9a-f]{32}")
        ? Optional.of(new TaskId(Bytes.ofHex(text)))
        : Optional.empty();
  }

  Row row() {
    return new Row()
        .with("running", running.map(TaskId::toString))
        .with("shown", shown.map(TaskId::toString))
        .with("left_out", leftOut)
        .with("usual", usualMillis)
        .with("asked", asked.map(TaskId::toString))
        .with("failure", failure.map(TaskId::toString))
        .with("started", startedMillis)
        .with("last", lastMillis)
        .with("result", result)
        .with("failures", failures)
        .with("is_task", isTask)
        .with("limited", limitedMillis);
  }

  /** Notes the end of a run that began at this time. */
  void ended(long beganMillis, RunResult end, boolean asTask) {
    lastMillis = beganMillis;
    result = Utf8.clip(end.text(), Body.REASON_BYTES_MAX + Body.TEXT_BYTES_MAX);
    failures = end.done() ? 0 : failures + 1;
    isTask = asTask;
  }

  /**
   * Whether the schedule is failing, the ledger does not show that yet, and the rate limit allows
   * recording it.
   */
  boolean owesFailure(long millis) {
    return failures > 0
        && failure.isEmpty()
        && limitLeft(millis) <= (FAILURES_AT_ONCE - 1) * FAILURE_MILLIS;
  }

  /** Records the task that shows the failure. */
  void failedAs(TaskId task, long millis) {
    failure = Optional.of(task);
    limitedMillis = millis + limitLeft(millis) + FAILURE_MILLIS;
  }

  private long limitLeft(long millis) {
    long left = limitedMillis - millis;
    // An impossibly long remainder means that the clock was set back.
    return left < 0 || left > FAILURES_AT_ONCE * FAILURE_MILLIS ? 0 : left;
  }
}
