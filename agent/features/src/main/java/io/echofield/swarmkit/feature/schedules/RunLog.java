package io.echofield.swarmkit.feature.schedules;

import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.Utf8;
import io.echofield.swarmkit.core.ledger.Body;
import java.util.Map;
import java.util.Optional;

/** The current and the last run of one schedule, and what the ledger says of them. One thread. */
final class RunLog {
  /** A schedule that keeps failing and recovering writes one failure in this time. */
  private static final long FAILURE_MILLIS = 3_600_000;

  /** So many failures may follow each other sooner. */
  private static final int FAILURES_AT_ONCE = 3;

  // all durable
  /** The run that was started and has not ended. */
  Optional<TaskId> running;

  /** The task that this run got because it lasts long. */
  Optional<TaskId> shown;

  /** The task that stands for a run, on a machine where runs need approval. */
  Optional<TaskId> asked;

  /** The failed task that is to be cancelled when the schedule recovers. */
  Optional<TaskId> failure;

  long startedMillis;

  /** When the last run that has ended began; -1 before the first. */
  long lastMillis;

  /** The text of the last run; after a failure the reason, and its output in further lines. */
  String result;

  /** Runs in a row that have failed. */
  long failures;

  /** Runs that were dropped since the last one that ended in time. */
  long leftOut;

  /** How long the longer ones of the recent runs took. */
  long usualMillis;

  /** Whether the last run is a task, so that the ledger shows it already. */
  boolean isTask;

  /** When the rate limit of failures has recovered completely. */
  private long limitedMillis;

  /** Continues from what {@link #row} returned. */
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
   * Whether the schedule fails, the ledger does not say so, and the rate limit allows to write it.
   */
  boolean owesFailure(long millis) {
    return failures > 0
        && failure.isEmpty()
        && limitLeft(millis) <= (FAILURES_AT_ONCE - 1) * FAILURE_MILLIS;
  }

  /** Notes the task that shows the failure. */
  void failedAs(TaskId task, long millis) {
    failure = Optional.of(task);
    limitedMillis = millis + limitLeft(millis) + FAILURE_MILLIS;
  }

  private long limitLeft(long millis) {
    long left = limitedMillis - millis;
    // More than is possible: the clock went back.
    return left < 0 || left > FAILURES_AT_ONCE * FAILURE_MILLIS ? 0 : left;
  }
}
