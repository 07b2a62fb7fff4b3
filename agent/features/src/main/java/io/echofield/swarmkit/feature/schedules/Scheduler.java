package io.echofield.swarmkit.feature.schedules;

import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.core.health.ScheduleReading;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.TaskSteps;
import io.echofield.swarmkit.core.node.BlockingJobs;
import io.echofield.swarmkit.core.node.ScheduleNote;
import io.echofield.swarmkit.core.node.context.ExecutionGate;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.core.text.WaitCode;
import io.echofield.swarmkit.core.time.WallTime;
import io.echofield.swarmkit.machine.FileErrors;
import java.io.IOException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one machine's schedules. It persists each due run before starting it, and records the first
 * failure and the recovery in the ledger. The caller supplies the time.
 *
 * <p>One thread at a time, except for {@link #onActionEnded} and the getters.
 */
final class Scheduler {
  private static final Logger LOG = LoggerFactory.getLogger(Scheduler.class);

  /**
   * Delay after which a run is late and becomes a catch-up run. A late restart is skipped, because
   * its time was chosen deliberately.
   */
  private static final long LATE_AFTER_MILLIS = 15 * 60_000;

  /** Interval at which the substitute clock is saved while the wall clock is not set. */
  private static final long CLOCK_SAVE_INTERVAL_MILLIS = 10 * 60_000;

  /** Persists the scheduler's state. */
  interface Store {
    Map<?, ?> read();

    /** Writes the state, blocking until it is durable. */
    void write(Map<String, Object> state) throws IOException;
  }

  /** The result of a run or task on this machine. A {@code resumed} one may have ended long ago. */
  record Completion(
      TaskId id,
      ActionName action,
      Map<String, String> parameters,
      RunResult result,
      boolean resumed) {}

  // Set at construction.
  private final NodeId machine;
  private final Supplier<ZoneId> zone;
  private final Store store;
  private final ScheduleRuns runs;

  // Persistent state.
  private final List<KeptSchedule> activeSchedules = new ArrayList<>();

  /** By name: the stored state of schedules that are no longer configured. */
  private final Map<String, Map<?, ?>> removedStateByName = new TreeMap<>();

  /**
   * The wall-clock time. While the clock is not set, this is its last valid value plus the node's
   * running time since then.
   */
  private long clockMillis;

  // In-memory state.
  private List<ScheduledAction> configured = List.of();
  private final Queue<Completion> completions = new ConcurrentLinkedQueue<>();
  private Now now;
  private long storedClockMillis;
  private boolean dirty;
  private boolean resumed;
  private boolean closed;
  private volatile List<ScheduleStatus> statuses = List.of();
  private volatile Optional<String> storeError = Optional.empty();

  /** Loads the stored state without starting any run. */
  Scheduler(
      NodeId machine,
      Supplier<ZoneId> zone,
      Store store,
      ScheduleRuns runs,
      List<ScheduledAction> schedules,
      Now now) {
    this.machine = machine;
    this.zone = zone;
    this.store = store;
    this.runs = runs;
    this.now = now;
    Map<?, ?> stored = store.read();
    clockMillis = ScheduleFile.asLong(stored.get("clock"), 0);
    storedClockMillis = clockMillis;
    ScheduleFile.asMap(stored.get("schedules"))
        .forEach((name, row) -> removedStateByName.put(name.toString(), ScheduleFile.asMap(row)));
    refresh(schedules, now);
    publish();
  }

  List<ScheduleStatus> statuses() {
    return statuses;
  }

  /** Returns the error that prevents saving the state, and therefore starting runs. */
  Optional<String> storeError() {
    return storeError;
  }

  /** Whether the store has schedules that were removed while the node was stopped. */
  boolean hasRemoved() {
    return !removedStateByName.isEmpty();
  }

  /** Receives the result of any action on this node. */
  void onActionEnded(Completion completion) {
    if (!statuses.isEmpty()) {
      completions.add(completion);
    }
  }

  /** Processes results and starts due runs. Call about once a second. */
  void tick(List<ScheduledAction> schedules, Now time) {
    refresh(schedules, time);
    if (!resumed) {
      failInterruptedRuns();
      resumed = true;
    }
    // Collect the settled tasks before processing results, so that a settled task without a result
    // is known to be cancelled.
    List<KeptSchedule> settled =
        activeSchedules.stream()
            .filter(one -> one.log.approvalTask.filter(task -> !runs.isOpen(task)).isPresent())
            .toList();
    drainCompletions();
    settled.forEach(one -> one.log.approvalTask = Optional.empty());
    dirty |= !settled.isEmpty();
    startDueRuns();
    activeSchedules.forEach(this::updateLedger);
    dirty |=
        removedStateByName.entrySet().removeIf(one -> cleanUpRemoved(one.getKey(), one.getValue()));
    if (dirty) {
      var _ = save();
    }
    publish();
  }

  /** Stores the runs that have ended since the last {@link #tick}. */
  void close() {
    closed = true;
    drainCompletions();
    if (dirty) {
      var _ = save();
    }
  }

  private void refresh(List<ScheduledAction> schedules, Now time) {
    if (WallTime.isPlausible(time.wallMillis())) {
      clockMillis = time.wallMillis();
    } else {
      clockMillis += time.monoMillis() - now.monoMillis();
      dirty |=
          !activeSchedules.isEmpty()
              && Math.abs(clockMillis - storedClockMillis) >= CLOCK_SAVE_INTERVAL_MILLIS;
    }
    now = time;
    if (!schedules.equals(configured)) {
      configure(schedules);
    }
    ZoneId current = zone.get();
    for (KeptSchedule one : activeSchedules) {
      dirty |= one.times.changeZone(current);
      dirty |=
          one.schedule.when().atBoot()
              ? one.times.updateForBoot(runs::currentBoot, clockMillis, now.monoMillis())
              : hasClock(one) && one.times.update(clockMillis, now.monoMillis());
    }
  }

  private boolean hasClock(KeptSchedule one) {
    return !one.schedule.when().needsClock() || WallTime.isPlausible(now.wallMillis());
  }

  private void configure(List<ScheduledAction> schedules) {
    Map<ScheduledAction, KeptSchedule> before = new HashMap<>();
    for (KeptSchedule one : activeSchedules) {
      before.put(one.schedule, one);
      removedStateByName.put(one.schedule.name(), one.row());
    }
    activeSchedules.clear();
    for (ScheduledAction schedule : schedules) {
      Map<?, ?> stored = ScheduleFile.asMap(removedStateByName.remove(schedule.name()));
      activeSchedules.add(
          before.containsKey(schedule)
              ? before.get(schedule)
              : new KeptSchedule(
                  schedule,
                  new DueTimes(schedule.when(), zone.get(), machine, stored),
                  new RunLog(ScheduleFile.asMap(stored.get("runs"))),
                  now.monoMillis()));
    }
    configured = schedules;
    resumed = false;
  }

  /**
   * Cancels the failure and approval tasks of a removed schedule. Returns false if that must be
   * retried.
   */
  private boolean cleanUpRemoved(String name, Map<?, ?> stored) {
    RunLog log = new RunLog(ScheduleFile.asMap(stored.get("runs")));
    // The removed schedule's script is still running, so give it a task that operators can cancel.
    log.currentRun.ifPresent(
        run -> runs.addTaskForRun(run, ScheduleNote.text(name, "removed", false)));
    return Stream.concat(log.failureTask.stream(), log.approvalTask.stream())
        .allMatch(task -> runs.cancel(task, "its schedule was removed"));
  }

  /** Marks the runs that died with an earlier process as failed. */
  private void failInterruptedRuns() {
    List<KeptSchedule> over =
        activeSchedules.stream()
            .filter(one -> one.log.currentRun.filter(run -> !runs.isRunning(run)).isPresent())
            .toList();
    drainCompletions();
    over.stream()
        .filter(one -> one.log.currentRun.isPresent())
        .forEach(one -> finish(one, new RunResult(false, TaskSteps.INTERRUPTED)));
  }

  private void drainCompletions() {
    for (Completion completion = completions.peek();
        completion != null;
        completion = completions.peek()) {
      for (KeptSchedule one : activeSchedules) {
        applyCompletion(one, completion);
      }
      completions
          .remove(); // Remove the result last, so that it is retried if a call to the node throws.
    }
  }

  private void applyCompletion(KeptSchedule one, Completion completion) {
    RunLog log = one.log;
    Optional<TaskId> id = Optional.of(completion.id());
    if (log.currentRun.equals(id)) {
      finish(one, completion.result());
    } else if (log.approvalTask.equals(id)
        || (log.failures > 0 && completion.result().done() && isSameAction(one, completion))) {
      // A successful manual run also clears the failure, so a user who fixed the script need not
      // wait for the next run.
      log.recordEnd(now.wallMillis(), completion.result(), true);
      if (!completion.result().done() && log.failureTask.isEmpty()) {
        log.setFailureTask(completion.id(), clockMillis);
      }
      log.approvalTask = log.approvalTask.filter(task -> !task.equals(completion.id()));
      dirty = true;
    }
  }

  private static boolean isSameAction(KeptSchedule one, Completion completion) {
    return !completion.resumed()
        && one.schedule.action().equals(completion.action())
        && completion.parameters().entrySet().containsAll(one.schedule.parameters().entrySet());
  }

  private void finish(KeptSchedule one, RunResult result) {
    Optional<TaskId> failed = result.done() ? Optional.empty() : one.log.longRunTask;
    if (closed && failed.isPresent()) {
      return; // The node has stopped, so the task can be inspected only after the next start.
    }
    boolean cancelled = failed.filter(runs::isCancelled).isPresent();
    one.onEnded(result, cancelled, now.monoMillis());
    if (runs.hasNoTimeout(one.schedule)) {
      // Reset the typical duration, so that the next run soon becomes a task.
      one.log.typicalDurationMillis = 0;
    }
    if (failed.isPresent() && !cancelled && one.log.failureTask.isEmpty()) {
      one.log.setFailureTask(failed.get(), clockMillis);
    } else if (failed.isPresent() && !cancelled) {
      var _ = runs.cancel(failed.get(), "it failed, like an earlier run of its schedule");
    }
    dirty = true;
  }

  /**
   * Starts the due runs in the order of their times, so that catch-up runs leave the machine as
   * they would have on time: the lights go on before they go off.
   */
  private void startDueRuns() {
    long mono = now.monoMillis();
    activeSchedules.stream().filter(this::isDue).forEach(this::dropIfLate);
    List<KeptSchedule> due =
        activeSchedules.stream()
            .filter(this::isDue)
            .sorted(Comparator.comparingLong(one -> one.queueOrderMillis(clockMillis, mono)))
            .toList();
    // The spread of catch-up runs must not delay a run that is on time.
    boolean hasOnTimeRun =
        due.stream().anyMatch(one -> one.hasTimeOfDay() && !one.times.due().orElseThrow().missed());
    List<KeptSchedule> waiting = new ArrayList<>();
    for (KeptSchedule one : due) {
      if (mono >= one.times.due().orElseThrow().fromMono()
          || (hasOnTimeRun && one.hasTimeOfDay())) {
        ExecutionGate.Verdict verdict = runs.checkStart(one.schedule);
        boolean yields =
            verdict instanceof ExecutionGate.Run && one.hasTimeOfDay() && mustYield(one, waiting);
        applyVerdict(
            one, yields ? new ExecutionGate.Wait(WaitCode.WAIT_OTHER_ACTION.reason()) : verdict);
      }
      if (one.hasTimeOfDay() && isDue(one)) {
        waiting.add(one);
      }
    }
  }

  /** Whether a run that is ready must wait for a run scheduled at an earlier time of day. */
  private boolean mustYield(KeptSchedule one, List<KeptSchedule> earlier) {
    if (isLate(one)) {
      // Runs that are not parallel wait for each other anyway.
      return earlier.stream().anyMatch(other -> !runs.isRestart(other.schedule))
          || activeSchedules.stream()
              .anyMatch(other ->
                  other.catchingUp
                      && other.log.currentRun.isPresent()
                      && (one.schedule.parallel() || other.schedule.parallel()));
    }
    // An earlier run may just have become able to start. A parallel cron schedule starts on time
    // regardless.
    return !(one.schedule.when().cron().isPresent() && one.schedule.parallel())
        && earlier.stream()
            .anyMatch(other -> runs.checkStart(other.schedule) instanceof ExecutionGate.Run);
  }

  private boolean isDue(KeptSchedule one) {
    // Wait for the result of the previous boot's run, which the root helper may not have reported
    // yet.
    boolean ofLastBoot = one.schedule.when().atBoot() && one.log.currentRun.isPresent();
    return one.times.due().isPresent() && hasClock(one) && !ofLastBoot;
  }

  private boolean isLate(KeptSchedule one) {
    return one.times
        .due()
        .filter(due -> due.missed() || clockMillis - due.millis() > LATE_AFTER_MILLIS)
        .isPresent();
  }

  /** Skips a run if the previous one has not ended, or if it is late and must not be caught up. */
  private void dropIfLate(KeptSchedule one) {
    boolean overlaps = one.log.currentRun.isPresent() || one.log.approvalTask.isPresent();
    if (overlaps || (isLate(one) && (!one.schedule.catchUp() || runs.isRestart(one.schedule)))) {
      if (!overlaps || !one.overlapped) {
        LOG.info(
            "schedule={} run=left-out reason=\"{}\"",
            one.schedule.name(),
            overlaps
                ? "the previous run has not ended"
                : "this schedule does not catch up on missed runs");
      }
      one.overlapped = overlaps;
      one.drop(now.monoMillis(), runs.hasNoTimeout(one.schedule));
      dirty |= !overlaps; // An overlap is saved when the previous run ends.
    }
  }

  private void applyVerdict(KeptSchedule one, ExecutionGate.Verdict verdict) {
    switch (verdict) {
      case ExecutionGate.Refuse refusal -> {
        one.times.markHandled();
        one.log.startedMillis = now.wallMillis();
        one.onStarted(now.monoMillis());
        finish(one, new RunResult(false, refusal.reason()));
      }
      case ExecutionGate.Wait wait -> {
        one.recordWait(wait.reason(), now.monoMillis());
        if (wait.reason().is(WaitCode.WAIT_APPROVAL)) {
          requestApproval(one);
        }
      }
      case ExecutionGate.Run _ -> start(one);
    }
  }

  private void requestApproval(KeptSchedule one) {
    one.log.approvalTask = runs.requestApproval(one.schedule);
    if (one.log.approvalTask.isPresent()) {
      one.times.markHandled();
      dirty = true;
    }
  }

  private void start(KeptSchedule one) {
    UUID random = UUID.randomUUID();
    TaskId run = new TaskId(Bytes.ofHex(random.toString().replace("-", "")));
    one.catchingUp = one.hasTimeOfDay() && isLate(one) && !runs.hasNoTimeout(one.schedule);
    one.waitReason = Optional.empty();
    Runnable undo = one.times.start(now.monoMillis());
    one.log.currentRun = Optional.of(run);
    one.log.startedMillis = now.wallMillis();
    if (!save() || !runs.start(run, one.schedule)) {
      undo.run();
      one.log.currentRun = Optional.empty();
      dirty = true;
    } else {
      one.onStarted(now.monoMillis());
    }
  }

  /**
   * Records the schedule's runs in the ledger. A crash before the next save may duplicate a task,
   * but cannot lose it.
   */
  private void updateLedger(KeptSchedule one) {
    RunLog log = one.log;
    if (log.currentRun.isPresent()
        && log.longRunTask.isEmpty()
        && (one.isLongRunning(now.monoMillis())
            || activeSchedules.stream()
                .anyMatch(other ->
                    skippedRuns(other).isPresent()
                        && other.queueTimeMillis(now.monoMillis()) > 0))) {
      log.longRunTask = runs.addTaskForRun(log.currentRun.get(), one.schedule.note());
      dirty |= log.longRunTask.isPresent();
    }
    if (log.currentRun.isPresent() && runs.hasNoTimeout(one.schedule)) {
      dirty |= one.recoverIfSteady(now.monoMillis());
    }
    if (log.shouldRecordFailure(clockMillis)) {
      runs.record(one.schedule, new RunResult(false, log.result))
          .ifPresent(task -> log.setFailureTask(task, clockMillis));
      dirty |= log.failureTask.isPresent();
    } else if (log.failures == 0 && log.failureTask.isPresent()) {
      log.isTask =
          log.isTask || runs.record(one.schedule, new RunResult(true, log.result)).isPresent();
      if (log.isTask
          && runs.cancel(log.failureTask.get(), "a later run of its schedule succeeded")) {
        log.failureTask = Optional.empty();
        dirty = true;
      }
    }
  }

  /** Saves the state and returns whether that succeeded. */
  private boolean save() {
    Map<String, Object> all = new TreeMap<>(removedStateByName);
    activeSchedules.forEach(one -> all.put(one.schedule.name(), one.row()));
    try {
      store.write(new Row().with("clock", clockMillis).with("schedules", all));
      storedClockMillis = clockMillis;
      storeError = Optional.empty();
      dirty = false;
    } catch (IOException e) {
      storeError = Optional.of(FileErrors.of(e));
      dirty = true;
    }
    return !dirty;
  }

  private void publish() {
    statuses = activeSchedules.stream().map(this::status).toList();
  }

  private ScheduleStatus status(KeptSchedule one) {
    RunLog log = one.log;
    Optional<Reason> waits = Optional.empty();
    if (one.times.due().isPresent()) {
      waits =
          one.waitReason.or(
              () -> storeError.map(text -> WaitCode.WAIT_READ_ONLY.reason().with("text", text)));
    }
    if (waits.isEmpty() && log.approvalTask.isPresent()) {
      waits = Optional.of(WaitCode.WAIT_APPROVAL.reason());
    }
    return new ScheduleStatus(
        one.schedule,
        log.lastRunMillis,
        WallTime.isPlausible(now.wallMillis()) ? one.times.nextRunMillis() : 0,
        log.failures,
        log.result,
        skippedRuns(one),
        log.currentRun.isPresent(),
        hasClock(one) ? waits : Optional.of(WaitCode.WAIT_CLOCK.reason()));
  }

  /**
   * Returns the value of {@link ScheduleReading#SKIPPED}. A wait for the typical duration of other
   * schedules is not reported.
   */
  private OptionalLong skippedRuns(KeptSchedule one) {
    long queued = one.queueTimeMillis(now.monoMillis());
    boolean waitsLong =
        queued > 0
            && queued
                >= BlockingJobs.WAIT_MILLIS
                    + activeSchedules.stream()
                        .filter(other -> other != one)
                        .mapToLong(other -> other.log.typicalDurationMillis)
                        .sum();
    return waitsLong || one.log.skippedRuns > 0
        ? OptionalLong.of(one.log.skippedRuns)
        : OptionalLong.empty();
  }
}
