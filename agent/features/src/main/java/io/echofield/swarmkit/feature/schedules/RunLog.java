package io.echofield.swarmkit.feature.schedules;

import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.Utf8;
import io.echofield.swarmkit.core.ledger.Body;
import java.util.Map;
import java.util.Optional;

/** The current and last run of one schedule, and their tasks in the ledger. Not thread-safe. */
final class RunLog {
  /** Rate limit for a flapping schedule: it records one failure in the ledger per this interval. */
  private static final long FAILURE_INTERVAL_MILLIS = 3_600_000;

  /** Number of failures that may be recorded in a burst. */
  private static final int FAILURE_BURST = 3;

  // All fields are persistent.
  /** The run that was started and has not ended. */
  Optional<TaskId> currentRun;

  /** The task that represents the current run because it is taking long. */
  Optional<TaskId> longRunTask;

  /** The task that requests approval for a run, on machines that require approval. */
  Optional<TaskId> approvalTask;

  /** The failed task that is to be cancelled when the schedule recovers. */
  Optional<TaskId> failureTask;

  long startedMillis;

  /** Start time of the last finished run; -1 if there is none. */
  long lastRunMillis;

  /**
   * The result of the last run. After a failure, the first line is the reason and the rest is the
   * output.
   */
  String result;

  /** Number of consecutive failed runs. */
  long failures;

  /** Number of runs skipped since the last one that ended in time. */
  long skippedRuns;

  /** Typical run duration: a decaying maximum of recent runs. */
  long typicalDurationMillis;

  /** Whether the last run is a task, so that the ledger shows it already. */
  boolean isTask;

  /** The time at which the rate limit for recording failures is fully reset. */
  private long rateLimitResetMillis;

  /** Restores the state that {@link #row} returned. */
  RunLog(Map<?, ?> stored) {
    currentRun = id(stored.get("running"));
    longRunTask = id(stored.get("shown"));
    skippedRuns = ScheduleFile.asLong(stored.get("left_out"), 0);
    typicalDurationMillis = ScheduleFile.asLong(stored.get("usual"), 0);
    approvalTask = id(stored.get("asked"));
    failureTask = id(stored.get("failure"));
    startedMillis = ScheduleFile.asLong(stored.get("started"), 0);
    lastRunMillis = ScheduleFile.asLong(stored.get("last"), -1);
    result = stored.get("result") instanceof String text ? text : "";
    failures = ScheduleFile.asLong(stored.get("failures"), 0);
    isTask = stored.get("is_task") instanceof Boolean flag && flag;
    rateLimitResetMillis = ScheduleFile.asLong(stored.get("limited"), 0);
  }

  private static Optional<TaskId> id(Object stored) {
    return stored instanceof String text && text.matches("[0-9a-f]{32}")
        ? Optional.of(new TaskId(Bytes.ofHex(text)))
        : Optional.empty();
  }

  Row row() {
    return new Row()
        .with("running", currentRun.map(TaskId::toString))
        .with("shown", longRunTask.map(TaskId::toString))
        .with("left_out", skippedRuns)
        .with("usual", typicalDurationMillis)
        .with("asked", approvalTask.map(TaskId::toString))
        .with("failure", failureTask.map(TaskId::toString))
        .with("started", startedMillis)
        .with("last", lastRunMillis)
        .with("result", result)
        .with("failures", failures)
        .with("is_task", isTask)
        .with("limited", rateLimitResetMillis);
  }

  /** Notes the end of a run that began at this time. */
  void recordEnd(long beganMillis, RunResult end, boolean asTask) {
    lastRunMillis = beganMillis;
    result = Utf8.clip(end.text(), Body.REASON_BYTES_MAX + Body.TEXT_BYTES_MAX);
    failures = end.done() ? 0 : failures + 1;
    isTask = asTask;
  }

  /**
   * Whether the schedule is failing, the ledger does not show that yet, and the rate limit allows
   * recording it.
   */
  boolean shouldRecordFailure(long millis) {
    return failures > 0
        && failureTask.isEmpty()
        && rateLimitRemainingMillis(millis) <= (FAILURE_BURST - 1) * FAILURE_INTERVAL_MILLIS;
  }

  /** Records the task that shows the failure. */
  void setFailureTask(TaskId task, long millis) {
    failureTask = Optional.of(task);
    rateLimitResetMillis = millis + rateLimitRemainingMillis(millis) + FAILURE_INTERVAL_MILLIS;
  }

  private long rateLimitRemainingMillis(long millis) {
    long left = rateLimitResetMillis - millis;
    // An impossibly long remainder means that the clock was set back.
    return left < 0 || left > FAILURE_BURST * FAILURE_INTERVAL_MILLIS ? 0 : left;
  }
}
