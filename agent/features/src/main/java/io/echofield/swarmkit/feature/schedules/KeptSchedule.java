package io.echofield.swarmkit.feature.schedules;

import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.core.text.WaitCode;
import java.util.Optional;
import java.util.OptionalLong;

/** A schedule and its runtime state, including delayed and skipped runs. Not thread-safe. */
final class KeptSchedule {
  /**
   * Minimum duration before a run is recorded as a task. That normally happens at twice its typical
   * duration.
   */
  private static final long LONG_RUN_MILLIS_MIN = 10_000;

  private static final long LONG_RUN_MILLIS_MAX = 5 * 60_000;

  /**
   * Minimum delay for which a dropped run is reported as skipped. A schedule may be due every
   * second.
   */
  private static final long DELAY_MILLIS_MIN = 20_000;

  /** Running time after which a script without a timeout is considered to have recovered. */
  private static final long STEADY_MILLIS = 60_000;

  final ScheduledAction schedule;
  final DueTimes times;
  final RunLog log;
  Optional<Reason> waitReason = Optional.empty();

  /** Whether the current run is catching up on a missed time of day. */
  boolean catchingUp;

  /** Whether a due time has passed during the current run. */
  boolean overlapped;

  /** The due time of the last run that had to wait for another job. */
  private OptionalLong queuedDueMillis = OptionalLong.empty();

  /** Monotonic time at which the current wait or run began, as far as this process has seen. */
  private long sinceMono;

  /** Whether the current run has lasted so long that another run was skipped. */
  private boolean overran;

  KeptSchedule(ScheduledAction schedule, DueTimes times, RunLog log, long mono) {
    this.schedule = schedule;
    this.times = times;
    this.log = log;
    this.sinceMono = mono;
  }

  Row row() {
    return times.row().with("runs", log.row());
  }

  boolean hasTimeOfDay() {
    return !schedule.when().timesOfDay().isEmpty();
  }

  /**
   * Returns the time that determines a due run's position in the queue. An interval schedule keeps
   * its position while it waits, or a slower one could starve it.
   */
  long queueOrderMillis(long clockMillis, long mono) {
    long due = times.due().orElseThrow().millis();
    return hasTimeOfDay() ? due : Math.min(due, clockMillis - queueTimeMillis(mono));
  }

  /**
   * Records why the due run is waiting. The run is dropped if another job is still running at the
   * next due time.
   */
  void recordWait(Reason reason, long mono) {
    long due = times.due().orElseThrow().millis();
    if (queuedDueMillis.isEmpty()) {
      sinceMono = mono;
    } else if (queuedDueMillis.getAsLong() != due && mono - sinceMono >= DELAY_MILLIS_MIN) {
      log.skippedRuns++;
    }
    waitReason = Optional.of(reason);
    queuedDueMillis =
        reason.is(WaitCode.WAIT_OTHER_ACTION) ? OptionalLong.of(due) : OptionalLong.empty();
  }

  /** Returns how long the due run has waited for other jobs, in milliseconds. */
  long queueTimeMillis(long mono) {
    return queuedDueMillis.isPresent() && times.due().isPresent() ? mono - sinceMono : 0;
  }

  /** Drops the due run. It is not reported as skipped if a user or a power cut delayed it. */
  void drop(long mono, boolean endless) {
    overran = !endless && log.currentRun.isPresent() && mono - sinceMono >= DELAY_MILLIS_MIN;
    if (overran
        || queuedDueMillis.isPresent()
        || waitReason.filter(why -> why.is(WaitCode.WAIT_MACHINE)).isPresent()) {
      log.skippedRuns++;
    }
    queuedDueMillis = OptionalLong.empty();
    waitReason = Optional.empty();
    times.markHandled();
  }

  void onStarted(long mono) {
    queuedDueMillis = OptionalLong.empty();
    waitReason = Optional.empty();
    sinceMono = mono;
  }

  /** Whether the current run has lasted long enough to be recorded as a task. */
  boolean isLongRunning(long mono) {
    return mono - sinceMono
        >= Math.clamp(2 * log.typicalDurationMillis, LONG_RUN_MILLIS_MIN, LONG_RUN_MILLIS_MAX);
  }

  /**
   * Clears the failure and skip counts once a script without a timeout has been running steadily.
   * Returns whether they were cleared.
   */
  boolean recoverIfSteady(long mono) {
    if (log.failures + log.skippedRuns == 0 || mono - sinceMono < STEADY_MILLIS) {
      return false;
    }
    log.recordEnd(log.startedMillis, new RunResult(true, ""), true);
    log.skippedRuns = 0;
    return true;
  }

  /** Ends the current run. A cancelled run is neither a success nor a failure. */
  void onEnded(RunResult result, boolean cancelled, long mono) {
    if (!cancelled) {
      log.recordEnd(log.startedMillis, result, log.longRunTask.isPresent());
      log.typicalDurationMillis = Math.max(mono - sinceMono, log.typicalDurationMillis * 7 / 8);
    }
    log.skippedRuns = overran && !cancelled ? log.skippedRuns : 0;
    overran = false;
    overlapped = false;
    log.currentRun = Optional.empty();
    log.longRunTask = Optional.empty();
  }
}
