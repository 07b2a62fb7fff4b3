package io.echofield.swarmkit.feature.schedules;

import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.core.text.WaitCode;
import java.util.Optional;
import java.util.OptionalLong;

/** A schedule with its state, which says when it is late. One thread. */
final class KeptSchedule {
  /** A run becomes a task at twice its usual length, within these bounds. */
  private static final long SHOWN_MILLIS_MIN = 10_000;

  private static final long SHOWN_MILLIS_MAX = 5 * 60_000;

  /** Runs that are dropped in a shorter delay are no problem: a schedule may be due each second. */
  private static final long DELAY_MILLIS_MIN = 20_000;

  /** A script without a timeout has recovered when it has run this long. */
  private static final long STEADY_MILLIS = 60_000;

  final ScheduledAction schedule;
  final DueTimes times;
  final RunLog log;
  Optional<Reason> waits = Optional.empty();

  /** Whether the current run makes up for a time of day. */
  boolean makesUp;

  /** Whether a due time has passed during the current run. */
  boolean overlapped;

  /** The due time that last waited for another job. */
  private OptionalLong queuedMillis = OptionalLong.empty();

  /** Since when it waits for another job, or its run lasts, as far as this process has seen. */
  private long sinceMono;

  /** Whether the current run has lasted so long that it cost another one. */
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
    return !schedule.when().at().isEmpty();
  }

  /**
   * Returns the time that gives a due run its place. An interval keeps its place while it waits, or
   * a slower one could starve it.
   */
  long placeMillis(long clockMillis, long mono) {
    long due = times.due().orElseThrow().millis();
    return hasTimeOfDay() ? due : Math.min(due, clockMillis - queuedFor(mono));
  }

  /** Notes why the due run waits. If another job still runs at the next due time, it is dropped. */
  void waitsFor(Reason reason, long mono) {
    long due = times.due().orElseThrow().millis();
    if (queuedMillis.isEmpty()) {
      sinceMono = mono;
    } else if (queuedMillis.getAsLong() != due && mono - sinceMono >= DELAY_MILLIS_MIN) {
      log.leftOut++;
    }
    waits = Optional.of(reason);
    queuedMillis =
        reason.is(WaitCode.WAIT_OTHER_ACTION) ? OptionalLong.of(due) : OptionalLong.empty();
  }

  /** Returns how long it has waited for other jobs, in milliseconds. */
  long queuedFor(long mono) {
    return queuedMillis.isPresent() && times.due().isPresent() ? mono - sinceMono : 0;
  }

  /** Drops the due run. That is no problem if a person or a power cut has held it up. */
  void drop(long mono, boolean endless) {
    overran = !endless && log.running.isPresent() && mono - sinceMono >= DELAY_MILLIS_MIN;
    if (overran
        || queuedMillis.isPresent()
        || waits.filter(why -> why.is(WaitCode.WAIT_MACHINE)).isPresent()) {
      log.leftOut++;
    }
    queuedMillis = OptionalLong.empty();
    waits = Optional.empty();
    times.settle();
  }

  void started(long mono) {
    queuedMillis = OptionalLong.empty();
    waits = Optional.empty();
    sinceMono = mono;
  }

  /** Whether the current run should be a task by now. */
  boolean lastsLong(long mono) {
    return mono - sinceMono
        >= Math.max(SHOWN_MILLIS_MIN, Math.min(2 * log.usualMillis, SHOWN_MILLIS_MAX));
  }

  /** Ends the problems of a script without a timeout that keeps running; returns whether it did. */
  boolean recoverIfSteady(long mono) {
    if (log.failures + log.leftOut == 0 || mono - sinceMono < STEADY_MILLIS) {
      return false;
    }
    log.ended(log.startedMillis, new RunResult(true, ""), true);
    log.leftOut = 0;
    return true;
  }

  /** Ends the current run. One that was cancelled is neither a success nor a failure. */
  void ended(RunResult result, boolean cancelled, long mono) {
    if (!cancelled) {
      log.ended(log.startedMillis, result, log.shown.isPresent());
      log.usualMillis = Math.max(mono - sinceMono, log.usualMillis * 7 / 8);
    }
    log.leftOut = overran && !cancelled ? log.leftOut : 0;
    overran = false;
    overlapped = false;
    log.running = Optional.empty();
    log.shown = Optional.empty();
  }
}
