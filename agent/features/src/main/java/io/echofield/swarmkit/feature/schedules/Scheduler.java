package io.echofield.swarmkit.feature.schedules;

import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.id.TaskId;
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
import java.util.Queue;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the schedules of one machine: starts the runs that are due, each after it is on disk, and
 * writes the first failure and the recovery into the ledger. It is told the time.
 *
 * <p>One thread at a time, except for {@link #ended} and the getters.
 */
final class Scheduler {
  private static final Logger LOG = LoggerFactory.getLogger(Scheduler.class);

  /** A restart that cannot begin within this time is left out: its moment was chosen. */
  private static final long RESTART_LATE_MILLIS = 15 * 60_000;

  /** While the clock is not set, its substitute is stored this often. */
  private static final long CLOCK_STORED_MILLIS = 10 * 60_000;

  /** Port: the durable state. */
  interface Store {
    Map<?, ?> read();

    /** Returns when the state is durable. */
    void write(Map<String, Object> state) throws IOException;
  }

  /** A run or a task has ended on this machine. */
  record Ended(TaskId id, ActionName action, Map<String, String> parameters, RunResult result) {}

  /** A schedule with its state. */
  private static final class Kept {
    final ScheduledAction schedule;
    final DueTimes times;
    final RunLog log;
    Optional<Reason> waits = Optional.empty();

    /** Whether a due time has passed during the current run. */
    boolean overlapped;

    Kept(ScheduledAction schedule, DueTimes times, RunLog log) {
      this.schedule = schedule;
      this.times = times;
      this.log = log;
    }

    Row row() {
      return times.row().with("runs", log.row());
    }
  }

  // fixed
  private final NodeId machine;
  private final ZoneId zone;
  private final Store store;
  private final ScheduleRuns runs;

  // durable
  private final List<Kept> kept = new ArrayList<>();

  /** By name: the stored state of schedules that are no longer configured. */
  private final Map<String, Map<?, ?>> removed = new TreeMap<>();

  /** The wall clock; while that is not set, its last good value plus the time that the node ran. */
  private long clockMillis;

  // while the process runs
  private List<ScheduledAction> configured = List.of();
  private final Queue<Ended> ends = new ConcurrentLinkedQueue<>();
  private Now now;
  private long storedClockMillis;
  private boolean changed;
  private boolean resumed;
  private volatile List<ScheduleStatus> statuses = List.of();
  private volatile Optional<String> storeFault = Optional.empty();

  /** Reads the store, and does nothing else. */
  Scheduler(
      NodeId machine,
      ZoneId zone,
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

  /** Returns why the state cannot be stored, so that no run starts. */
  Optional<String> storeFault() {
    return storeFault;
  }

  /** Whether the store has schedules that were removed while the node was stopped. */
  boolean hasRemoved() {
    return !removed.isEmpty();
  }

  /** Takes the end of any action of this node. */
  void ended(Ended end) {
    if (!statuses.isEmpty()) {
      ends.add(end);
    }
  }

  /** Does what is due. Call about once a second. */
  void work(List<ScheduledAction> schedules, Now time) throws InterruptedException {
    follow(schedules, time);
    if (!resumed) {
      resume();
      resumed = true;
      return; // it may have waited for long
    }
    // Before the ends, so that a task which is settled without one was cancelled.
    List<Kept> settled =
        kept.stream()
            .filter(one -> one.log.asked.filter(task -> !runs.isOpen(task)).isPresent())
            .toList();
    takeEnds();
    settled.forEach(one -> one.log.asked = Optional.empty());
    changed |= !settled.isEmpty();
    // The one that ran longest ago first, so that frequent schedules cannot keep the others
    // waiting.
    List<Kept> due =
        kept.stream()
            .filter(one -> one.times.due().isPresent() && hasClock(one))
            .sorted(Comparator.comparingLong(one -> one.times.startedMono()))
            .toList();
    due.forEach(this::attend);
    kept.forEach(this::report);
    changed |= removed.values().removeIf(this::forget);
    if (changed) {
      boolean unused = save();
    }
    publish();
  }

  /** Stores the runs that have ended since the last {@link #work}. */
  void close() {
    takeEnds();
    if (changed) {
      boolean unused = save();
    }
  }

  private void follow(List<ScheduledAction> schedules, Now time) {
    if (WallTime.isPossible(time.wallMillis())) {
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
    for (Kept one : kept) {
      changed |= hasClock(one) && one.times.look(clockMillis, now.monoMillis());
    }
  }

  private boolean hasClock(Kept one) {
    return !one.schedule.when().needsClock() || WallTime.isPossible(now.wallMillis());
  }

  private void configure(List<ScheduledAction> schedules) {
    Map<ScheduledAction, Kept> before = new HashMap<>();
    for (Kept one : kept) {
      before.put(one.schedule, one);
      removed.put(one.schedule.name(), one.row());
    }
    kept.clear();
    for (ScheduledAction schedule : schedules) {
      Map<?, ?> stored = ScheduleFile.object(removed.remove(schedule.name()));
      kept.add(
          before.containsKey(schedule)
              ? before.get(schedule)
              : new Kept(
                  schedule,
                  new DueTimes(schedule.when(), zone, machine, stored),
                  new RunLog(ScheduleFile.object(stored.get("runs")))));
    }
    configured = schedules;
  }

  /** Ends the failure of a schedule that was removed; returns false if that must be repeated. */
  private boolean forget(Map<?, ?> stored) {
    RunLog log = new RunLog(ScheduleFile.object(stored.get("runs")));
    return Stream.concat(log.failure.stream(), log.asked.stream())
        .allMatch(task -> runs.cancel(task, "its schedule was removed"));
  }

  private void resume() throws InterruptedException {
    for (Kept one : kept) {
      if (one.log.running.isPresent()) {
        finish(one, runs.resume(one.log.running.get()));
      }
    }
  }

  private void takeEnds() {
    for (Ended end = ends.poll(); end != null; end = ends.poll()) {
      for (Kept one : kept) {
        take(one, end);
      }
    }
  }

  private void take(Kept one, Ended end) {
    RunLog log = one.log;
    Optional<TaskId> id = Optional.of(end.id());
    if (log.running.equals(id)) {
      finish(one, end.result());
    } else if (log.asked.equals(id)
        || (log.failures > 0 && end.result().done() && isSame(one, end))) {
      // Whoever has corrected a script and tried it need not wait for the next run.
      log.ended(now.wallMillis(), end.result(), true);
      if (!end.result().done() && log.failure.isEmpty()) {
        log.failedAs(end.id(), clockMillis);
      }
      log.asked = log.asked.filter(task -> !task.equals(end.id()));
      changed = true;
    }
  }

  private static boolean isSame(Kept one, Ended end) {
    return one.schedule.action().equals(end.action())
        && end.parameters().entrySet().containsAll(one.schedule.parameters().entrySet());
  }

  private void finish(Kept one, RunResult result) {
    one.overlapped = false;
    one.log.running = Optional.empty();
    one.log.ended(one.log.startedMillis, result, false);
    changed = true;
  }

  /** Starts a schedule that is due, lets it wait, or leaves its run out. */
  private void attend(Kept one) {
    DueTimes.Due due = one.times.due().orElseThrow();
    boolean late = due.missed() || clockMillis - due.millis() > RESTART_LATE_MILLIS;
    one.waits = Optional.empty();
    if (one.log.running.isPresent() || one.log.asked.isPresent()) {
      overlaps(one);
    } else if (late && runs.restarts(one.schedule)) {
      LOG.info(
          "schedule={} run=left-out reason=\"a restart is never made up\"", one.schedule.name());
      one.times.settle();
      changed = true;
    } else if (now.monoMillis() >= due.fromMono()) {
      obey(one, runs.judge(one.schedule));
    }
  }

  /** Leaves a run out. That is stored with the end of the run before it. */
  private static void overlaps(Kept one) {
    if (!one.overlapped) {
      LOG.info(
          "schedule={} run=left-out reason=\"the run before it has not ended\"",
          one.schedule.name());
    }
    one.overlapped = true;
    one.times.settle();
  }

  private void obey(Kept one, ExecutionGate.Verdict verdict) {
    if (verdict instanceof ExecutionGate.Refuse refusal) {
      one.times.settle();
      one.log.startedMillis = now.wallMillis();
      finish(one, new RunResult(false, refusal.reason()));
    } else if (verdict instanceof ExecutionGate.Wait wait) {
      one.waits = Optional.of(wait.reason());
      if (wait.reason().is(WaitCode.WAIT_APPROVAL)) {
        ask(one);
      }
    } else {
      start(one);
    }
  }

  private void ask(Kept one) {
    one.log.asked = runs.ask(one.schedule);
    if (one.log.asked.isPresent()) {
      one.times.settle();
      changed = true;
    }
  }

  private void start(Kept one) {
    UUID random = UUID.randomUUID();
    TaskId run = new TaskId(Bytes.ofHex(random.toString().replace("-", "")));
    Runnable undo = one.times.start(now.monoMillis());
    one.log.running = Optional.of(run);
    one.log.startedMillis = now.wallMillis();
    if (!save() || !runs.start(run, one.schedule)) {
      undo.run();
      one.log.running = Optional.empty();
      changed = true;
    }
  }

  /** Brings the ledger up to date. A crash before the next save repeats a task, and loses none. */
  private void report(Kept one) {
    RunLog log = one.log;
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

  /** Returns whether the state is durable. */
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

  private ScheduleStatus status(Kept one) {
    RunLog log = one.log;
    Optional<Reason> waits =
        one.waits
            .filter(any -> one.times.due().isPresent())
            .or(
                () ->
                    storeFault
                        .filter(any -> one.times.due().isPresent())
                        .map(text -> WaitCode.WAIT_READ_ONLY.reason().with("text", text)))
            .or(() -> log.asked.map(task -> WaitCode.WAIT_APPROVAL.reason()));
    return new ScheduleStatus(
        one.schedule,
        log.lastMillis,
        WallTime.isPossible(now.wallMillis()) ? one.times.nextRunMillis() : 0,
        log.failures,
        log.result,
        log.running.isPresent(),
        hasClock(one) ? waits : Optional.of(WaitCode.WAIT_CLOCK.reason()));
  }
}
