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
 * <p>One thread at a time, except for {@link #ended} and the getters.
 */
final class Scheduler {
  private static final Logger LOG = LoggerFactory.getLogger(Scheduler.class);

  /**
   * Delay after which a run is late and becomes a catch-up run. A late restart is skipped, because
   * its time was chosen deliberately.
   */
  private static final long LATE_MILLIS = 15 * 60_000;

  /** Interval at which the substitute clock is saved while the wall clock is not set. */
  private static final long CLOCK_STORED_MILLIS = 10 * 60_000;

  /** Persists the scheduler's state. */
  interface Store {
    Map<?, ?> read();

    /** Writes the state, blocking until it is durable. */
    void write(Map<String, Object> state) throws IOException;
  }

  /** The result of a run or task on this machine. A {@code resumed} one may have ended long ago. */
  record Ended(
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
  private final List<KeptSchedule> kept = new ArrayList<>();

  /** By name: the stored state of schedules that are no longer configured. */
  private final Map<String, Map<?, ?>> removed = new TreeMap<>();

  /** The wall clock; while that is not set, its last good value plus the time that the node ran. */
  private long clockMillis;

  // In-memory state.
  private List<ScheduledAction> configured = List.of();
  private final Queue<Ended> ends = new ConcurrentLinkedQueue<>();
  private Now now;
  private long storedClockMillis;
  private boolean changed;
  private boolean resumed;
  private boolean closed;
  private volatile List<ScheduleStatus> statuses = List.of();
  private volatile Optional<String> storeFault = Optional.empty();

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
    clockMillis = ScheduleFile.number(stored.get("clock"), 0);
    storedClockMillis = clockMillis;
    ScheduleFile.object(stored.get("schedules"))
        .forEach((name, row) -> removed.put(name.toString(), ScheduleFile.object(row)));
    follow(schedules, now);
    publish();
  }

  List<ScheduleStatus> statuses() {
    return statuses;
  }

  /** Returns the error that prevents saving the state, and therefore starting runs. */
  Optional<String> storeFault() {
    return storeFault;
  }

  /** Whether the store has schedules that were removed while the node was stopped. */
  boolean hasRemoved() {
    return !removed.isEmpty();
  }

  /** Receives the result of any action on this node. */
  void ended(Ended end) {
    if (!statuses.isEmpty()) {
      ends.add(end);
    }
  }

  /** Processes results and starts due runs. Call about once a second. */
  void work(List<ScheduledAction> schedules, Now time) {
    follow(schedules, time);
    if (!resumed) {
      resume();
      resumed = true;
    }
    // Collect the settled tasks before processing results, so that a settled task without a result
    // is known to be cancelled.
    List<KeptSchedule> settled =
        kept.stream()
            .filter(one -> one.log.asked.filter(task -> !runs.isOpen(task)).isPresent())
            .toList();
    takeEnds();
    settled.forEach(one -> one.log.asked = Optional.empty());
    changed |= !settled.isEmpty();
    attendDue();
    kept.forEach(this::report);
    changed |= removed.entrySet().removeIf(one -> forget(one.getKey(), one.getValue()));
    if (changed) {
      boolean unused = save();
    }
    publish();
  }

  /** Stores the runs that have ended since the last {@link #work}. */
  void close() {
    closed = true;
    takeEnds();
    if (changed) {
      boolean unused = save();
    }
  }

  private void follow(List<ScheduledAction> schedules, Now time) {
    if (WallTime.isPlausible(time.wallMillis())) {
      clockMillis = time.wallMillis();
    } else {
      clockMillis += time.monoMillis() - now.monoMillis();
      changed |=
          !kept.isEmpty() && Math.abs(clockMillis - storedClockMillis) >= CLOCK_STORED_MILLIS;
    }
    now = time;
    if (!schedules.equals(configured)) {
      configure(schedules);
    }
    ZoneId current = zone.get();
    for (KeptSchedule one : kept) {
      changed |= one.times.moveTo(current);
      changed |=
          one.schedule.when().atBoot()
              ? one.times.lookAtBoot(runs::currentBoot, clockMillis, now.monoMillis())
              : hasClock(one) && one.times.look(clockMillis, now.monoMillis());
    }
  }

  private boolean hasClock(KeptSchedule one) {
    return !one.schedule.when().needsClock() || WallTime.isPlausible(now.wallMillis());
  }

  private void configure(List<ScheduledAction> schedules) {
    Map<ScheduledAction, KeptSchedule> before = new HashMap<>();
    for (KeptSchedule one : kept) {
      before.put(one.schedule, one);
      removed.put(one.schedule.name(), one.row());
    }
    kept.clear();
    for (ScheduledAction schedule : schedules) {
      Map<?, ?> stored = ScheduleFile.object(removed.remove(schedule.name()));
      kept.add(
          before.containsKey(schedule)
              ? before.get(schedule)
              : new KeptSchedule(
                  schedule,
                  new DueTimes(schedule.when(), zone.get(), machine, stored),
                  new RunLog(ScheduleFile.object(stored.get("runs"))),
                  now.monoMillis()));
    }
    configured = schedules;
    resumed = false;
  }

  /**
   * Cancels the failure and approval tasks of a removed schedule. Returns false if that must be
   * retried.
   */
  private boolean forget(String name, Map<?, ?> stored) {
    RunLog log = new RunLog(ScheduleFile.object(stored.get("runs")));
    // The removed schedule's script is still running, so give it a task that operators can cancel.
    log.running.ifPresent(run -> runs.show(run, ScheduleNote.text(name, "removed", false)));
    return Stream.concat(log.failure.stream(), log.asked.stream())
        .allMatch(task -> runs.cancel(task, "its schedule was removed"));
  }

  /** Marks the runs that died with an earlier process as failed. */
  private void resume() {
    List<KeptSchedule> over =
        kept.stream()
            .filter(one -> one.log.running.filter(run -> !runs.isRunning(run)).isPresent())
            .toList();
    takeEnds();
    over.stream()
        .filter(one -> one.log.running.isPresent())
        .forEach(one -> finish(one, new RunResult(false, TaskSteps.INTERRUPTED)));
  }

  private void takeEnds() {
    for (Ended end = ends.peek(); end != null; end = ends.peek()) {
      for (KeptSchedule one : kept) {
        take(one, end);
      }
      ends.remove(); // Remove the result last, so that it is retried if a call to the node throws.
    }
  }

  private void take(KeptSchedule one, Ended end) {
    RunLog log = one.log;
    Optional<TaskId> id = Optional.of(end.id());
    if (log.running.equals(id)) {
      finish(one, end.result());
    } else if (log.asked.equals(id)
        || (log.failures > 0 && end.result().done() && isSame(one, end))) {
      // A successful manual run also clears the failure, so a user who fixed the script need not
      // wait for the next run.
      log.ended(now.wallMillis(), end.result(), true);
      if (!end.result().done() && log.failure.isEmpty()) {
        log.failedAs(end.id(), clockMillis);
      }
      log.asked = log.asked.filter(task -> !task.equals(end.id()));
      changed = true;
    }
  }

  private static boolean isSame(KeptSchedule one, Ended end) {
    return !end.resumed()
        && one.schedule.action().equals(end.action())
        && end.parameters().entrySet().containsAll(one.schedule.parameters().entrySet());
  }

  private void finish(KeptSchedule one, RunResult result) {
    Optional<TaskId> failed = result.done() ? Optional.empty() : one.log.shown;
    if (closed && failed.isPresent()) {
      return; // The node has stopped, so the task can be inspected only after the next start.
    }
    boolean cancelled = failed.filter(runs::isCancelled).isPresent();
    one.ended(result, cancelled, now.monoMillis());
    if (runs.isEndless(one.schedule)) {
      // Reset the typical duration, so that the next run soon becomes a task.
      one.log.usualMillis = 0;
    }
    if (failed.isPresent() && !cancelled && one.log.failure.isEmpty()) {
      one.log.failedAs(failed.get(), clockMillis);
    } else if (failed.isPresent() && !cancelled) {
      boolean unused = runs.cancel(failed.get(), "it failed, like an earlier run of its schedule");
    }
    changed = true;
  }

  /**
   * Starts the due runs in the order of their times, so that catch-up runs leave the machine as
   * they would have on time: the lights go on before they go off.
   */
  private void attendDue() {
    long mono = now.monoMillis();
    kept.stream().filter(this::isDue).forEach(this::dropIfLate);
    List<KeptSchedule> due =
        kept.stream()
            .filter(this::isDue)
            .sorted(Comparator.comparingLong(one -> one.placeMillis(clockMillis, mono)))
            .toList();
    // The spread of catch-up runs must not delay a run that is on time.
    boolean hurries =
        due.stream().anyMatch(one -> one.hasTimeOfDay() && !one.times.due().orElseThrow().missed());
    List<KeptSchedule> waiting = new ArrayList<>();
    for (KeptSchedule one : due) {
      if (mono >= one.times.due().orElseThrow().fromMono() || (hurries && one.hasTimeOfDay())) {
        ExecutionGate.Verdict verdict = runs.judge(one.schedule);
        boolean yields =
            verdict instanceof ExecutionGate.Run && one.hasTimeOfDay() && mustYield(one, waiting);
        obey(one, yields ? new ExecutionGate.Wait(WaitCode.WAIT_OTHER_ACTION.reason()) : verdict);
      }
      if (one.hasTimeOfDay() && isDue(one)) {
        waiting.add(one);
      }
    }
  }

  /** Whether a run that could start must yield to one with an earlier time of day. */
  private boolean mustYield(KeptSchedule one, List<KeptSchedule> earlier) {
    if (isLate(one)) {
      // Runs that are not parallel wait for each other anyway.
      return earlier.stream().anyMatch(other -> !runs.restarts(other.schedule))
          || kept.stream()
              .anyMatch(
                  other ->
                      other.makesUp
                          && other.log.running.isPresent()
                          && (one.schedule.parallel() || other.schedule.parallel()));
    }
    // An earlier run may just have become able to start. A parallel cron schedule starts on time
    // regardless.
    return !(one.schedule.when().cron().isPresent() && one.schedule.parallel())
        && earlier.stream()
            .anyMatch(other -> runs.judge(other.schedule) instanceof ExecutionGate.Run);
  }

  private boolean isDue(KeptSchedule one) {
    // Wait for the result of the previous boot's run, which the root helper may not have reported
    // yet.
    boolean ofLastBoot = one.schedule.when().atBoot() && one.log.running.isPresent();
    return one.times.due().isPresent() && hasClock(one) && !ofLastBoot;
  }

  private boolean isLate(KeptSchedule one) {
    return one.times
        .due()
        .filter(due -> due.missed() || clockMillis - due.millis() > LATE_MILLIS)
        .isPresent();
  }

  /** Skips a run if the previous one has not ended, or if it is late and must not be caught up. */
  private void dropIfLate(KeptSchedule one) {
    boolean overlaps = one.log.running.isPresent() || one.log.asked.isPresent();
    if (overlaps || (isLate(one) && (!one.schedule.catchUp() || runs.restarts(one.schedule)))) {
      if (!overlaps || !one.overlapped) {
        LOG.info(
            "schedule={} run=left-out reason=\"{}\"",
            one.schedule.name(),
            overlaps
                ? "the previous run has not ended"
                : "this schedule does not catch up on missed runs");
      }
      one.overlapped = overlaps;
      one.drop(now.monoMillis(), runs.isEndless(one.schedule));
      changed |= !overlaps; // An overlap is saved when the previous run ends.
    }
  }

  private void obey(KeptSchedule one, ExecutionGate.Verdict verdict) {
    if (verdict instanceof ExecutionGate.Refuse refusal) {
      one.times.settle();
      one.log.startedMillis = now.wallMillis();
      one.started(now.monoMillis());
      finish(one, new RunResult(false, refusal.reason()));
    } else if (verdict instanceof ExecutionGate.Wait wait) {
      one.waitsFor(wait.reason(), now.monoMillis());
      if (wait.reason().is(WaitCode.WAIT_APPROVAL)) {
        ask(one);
      }
    } else {
      start(one);
    }
  }

  private void ask(KeptSchedule one) {
    one.log.asked = runs.ask(one.schedule);
    if (one.log.asked.isPresent()) {
      one.times.settle();
      changed = true;
    }
  }

  private void start(KeptSchedule one) {
    UUID random = UUID.randomUUID();
    TaskId run = new TaskId(Bytes.ofHex(random.toString().replace("-", "")));
    one.makesUp = one.hasTimeOfDay() && isLate(one) && !runs.isEndless(one.schedule);
    one.waits = Optional.empty();
    Runnable undo = one.times.start(now.monoMillis());
    one.log.running = Optional.of(run);
    one.log.startedMillis = now.wallMillis();
    if (!save() || !runs.start(run, one.schedule)) {
      undo.run();
      one.log.running = Optional.empty();
      changed = true;
    } else {
      one.started(now.monoMillis());
    }
  }

  /** Brings the ledger up to date. A crash before the next save repeats a task, and loses none. */
  private void report(KeptSchedule one) {
    RunLog log = one.log;
    if (log.running.isPresent()
        && log.shown.isEmpty()
        && (one.lastsLong(now.monoMillis())
            || kept.stream()
                .anyMatch(
                    other ->
                        leftOut(other).isPresent() && other.queuedFor(now.monoMillis()) > 0))) {
      log.shown = runs.show(log.running.get(), one.schedule.note());
      changed |= log.shown.isPresent();
    }
    if (log.running.isPresent() && runs.isEndless(one.schedule)) {
      changed |= one.recoverIfSteady(now.monoMillis());
    }
    if (log.owesFailure(clockMillis)) {
      runs.record(one.schedule, new RunResult(false, log.result))
          .ifPresent(task -> log.failedAs(task, clockMillis));
      changed |= log.failure.isPresent();
    } else if (log.failures == 0 && log.failure.isPresent()) {
      log.isTask =
          log.isTask || runs.record(one.schedule, new RunResult(true, log.result)).isPresent();
      if (log.isTask && runs.cancel(log.failure.get(), "a later run of its schedule succeeded")) {
        log.failure = Optional.empty();
        changed = true;
      }
    }
  }

  /** Saves the state and returns whether that succeeded. */
  private boolean save() {
    Map<String, Object> all = new TreeMap<>(removed);
    kept.forEach(one -> all.put(one.schedule.name(), one.row()));
    try {
      store.write(new Row().with("clock", clockMillis).with("schedules", all));
      storedClockMillis = clockMillis;
      storeFault = Optional.empty();
      changed = false;
    } catch (IOException e) {
      if (storeFault.isEmpty()) {
        LOG.warn("schedules=not-kept reason=\"{}\"", FileErrors.of(e));
      }
      storeFault = Optional.of(FileErrors.of(e));
      changed = true;
    }
    return !changed;
  }

  private void publish() {
    statuses = kept.stream().map(this::status).toList();
  }

  private ScheduleStatus status(KeptSchedule one) {
    RunLog log = one.log;
    Optional<Reason> waits = Optional.empty();
    if (one.times.due().isPresent()) {
      waits =
          one.waits.or(
              () -> storeFault.map(text -> WaitCode.WAIT_READ_ONLY.reason().with("text", text)));
    }
    if (waits.isEmpty() && log.asked.isPresent()) {
      waits = Optional.of(WaitCode.WAIT_APPROVAL.reason());
    }
    return new ScheduleStatus(
        one.schedule,
        log.lastMillis,
        WallTime.isPlausible(now.wallMillis()) ? one.times.nextRunMillis() : 0,
        log.failures,
        log.result,
        leftOut(one),
        log.running.isPresent(),
        hasClock(one) ? waits : Optional.of(WaitCode.WAIT_CLOCK.reason()));
  }

  /**
   * Returns the value of {@link ScheduleReading#SKIPPED}. A wait for the typical duration of other
   * schedules is not reported.
   */
  private OptionalLong leftOut(KeptSchedule one) {
    long queued = one.queuedFor(now.monoMillis());
    boolean waitsLong =
        queued > 0
            && queued
                >= BlockingJobs.WAIT_MILLIS
                    + kept.stream()
                        .filter(other -> other != one)
                        .mapToLong(other -> other.log.usualMillis)
                        .sum();
    return waitsLong || one.log.leftOut > 0
        ? OptionalLong.of(one.log.leftOut)
        : OptionalLong.empty();
  }
}
