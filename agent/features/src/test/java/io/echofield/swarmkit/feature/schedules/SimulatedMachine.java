package io.echofield.swarmkit.feature.schedules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.node.context.ExecutionGate;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.text.WaitCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A machine with a real {@link Scheduler}, whose time, power, disk and actions a test controls. */
final class SimulatedMachine implements Scheduler.Store, ScheduleRuns {
  static final NodeId NAME = new NodeId("van-2");
  static final long MINUTE = 60_000;
  static final long HOUR = 60 * MINUTE;
  static final long DAY = 24 * HOUR;
  static final long STEP = MINUTE;
  static final ExecutionGate.Verdict RUN = new ExecutionGate.Run(new TreeMap<>(), false, true);

  /** A run, by true time. */
  record Start(String schedule, long millis) {}

  private record Running(TaskId id, ScheduledAction schedule, long untilMillis) {}

  // what a test sets
  List<ScheduledAction> schedules;
  ZoneId zone;
  long clockOffMillis;
  boolean oneAtATime;
  boolean cancelled;
  long runMillis = MINUTE;
  RunResult result = new RunResult(true, "fine");
  ExecutionGate.Verdict verdict = RUN;
  Optional<RunResult> ofRoot = Optional.empty();
  boolean diskFull;
  boolean refusesStart;

  // what it sees
  final List<Start> starts = new ArrayList<>();
  final List<String> ledger = new ArrayList<>();
  final Set<TaskId> open = new TreeSet<>();
  final List<String> shown = new ArrayList<>();
  long trueMillis;
  int interrupted;
  int writes;
  Scheduler scheduler;

  private final List<Running> running = new ArrayList<>();
  private Map<String, Object> stored = Map.of();
  private long bootMillis;

  SimulatedMachine(ZoneId zone, String localTime, ScheduledAction... schedules) {
    this.zone = zone;
    this.trueMillis = millis(localTime);
    this.schedules = List.of(schedules);
  }

  static ScheduledAction schedule(String action, Timetable when) {
    return ScheduledAction.withUniqueName(
        List.of(), new ActionName(action), new TreeMap<>(), when, false, false, true);
  }

  static Timetable every(long millis) {
    return Timetable.every(millis, EnumSet.allOf(DayOfWeek.class));
  }

  /** Daily, without a spread. */
  static Timetable at(String... times) {
    return new Timetable(
        Stream.of(times).map(LocalTime::parse).toList(),
        0,
        EnumSet.allOf(DayOfWeek.class),
        0,
        Optional.empty());
  }

  static Timetable cron(String line) {
    return Timetable.of(CronLine.read(line).fold(good -> good, why -> fail(why)), 0);
  }

  long millis(String localTime) {
    return LocalDateTime.parse(localTime).atZone(zone).toInstant().toEpochMilli();
  }

  /** Starts a new process; runs of an earlier one have lost their power. */
  void boot() {
    bootMillis = trueMillis;
    restartAgent();
  }

  void restartAgent() {
    interrupted += running.size();
    running.clear();
    scheduler = new Scheduler(NAME, () -> zone, this, this, schedules, now());
  }

  void bootAfter(long offMillis) {
    trueMillis += offMillis;
    boot();
  }

  void bootIn1970After(long offMillis) {
    clockOffMillis = -(trueMillis + offMillis);
    bootAfter(offMillis);
  }

  void runFor(long millis) throws InterruptedException {
    for (long end = trueMillis + millis; trueMillis < end; trueMillis += STEP) {
      for (Running run : List.copyOf(running)) {
        if (run.untilMillis() <= trueMillis) {
          running.remove(run);
          scheduler.onActionEnded(
              new Scheduler.Completion(run.id(), run.schedule().action(), Map.of(), result, false));
        }
      }
      scheduler.tick(schedules, now());
    }
  }

  private Now now() {
    return new Now(trueMillis + clockOffMillis, trueMillis - bootMillis);
  }

  /** Returns the starts as local times: {@code 03-28T03:00+02:00}. */
  List<String> startTimes() {
    return starts.stream()
        .map(start ->
            Instant.ofEpochMilli(start.millis())
                .atZone(zone)
                .toOffsetDateTime()
                .toString()
                .substring(5))
        .toList();
  }

  ScheduleStatus status() {
    return scheduler.statuses().get(0);
  }

  @Override
  public Map<?, ?> read() {
    try {
      return JSON.std.mapFrom(JSON.std.asString(stored));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void write(Map<String, Object> state) throws IOException {
    if (diskFull) {
      throw new IOException("No space left on device");
    }
    writes++;
    stored = state;
  }

  @Override
  public Boot currentBoot() {
    return new Boot(bootMillis, 0);
  }

  @Override
  public ExecutionGate.Verdict checkStart(ScheduledAction schedule) {
    return oneAtATime
            && !schedule.parallel()
            && running.stream().anyMatch(run -> !run.schedule().parallel())
        ? new ExecutionGate.Wait(WaitCode.WAIT_OTHER_ACTION.reason())
        : verdict;
  }

  @Override
  public boolean isRestart(ScheduledAction schedule) {
    return schedule.name().equals("reboot");
  }

  @Override
  public boolean hasNoTimeout(ScheduledAction schedule) {
    return schedule.name().equals("logger");
  }

  @Override
  public boolean start(TaskId run, ScheduledAction schedule) {
    Map<?, ?> row =
        ScheduleFile.asMap(ScheduleFile.asMap(stored.get("schedules")).get(schedule.name()));
    assertThat(new RunLog(ScheduleFile.asMap(row.get("runs"))).currentRun)
        .as("on disk before it starts")
        .contains(run);
    if (!refusesStart) {
      starts.add(new Start(schedule.name(), trueMillis));
      running.add(new Running(run, schedule, trueMillis + runMillis));
    }
    return !refusesStart;
  }

  @Override
  public boolean isRunning(TaskId run) {
    ofRoot.ifPresent(end ->
        scheduler.onActionEnded(
            new Scheduler.Completion(run, new ActionName("of-root"), Map.of(), end, true)));
    return running.stream().anyMatch(one -> one.id().equals(run));
  }

  @Override
  public Optional<TaskId> addTaskForRun(TaskId run, String note) {
    shown.add(note);
    return Optional.of(TaskId.ROSTER);
  }

  @Override
  public boolean isCancelled(TaskId task) {
    return cancelled;
  }

  @Override
  public Optional<TaskId> requestApproval(ScheduledAction schedule) {
    TaskId task = task("open");
    open.add(task);
    return Optional.of(task);
  }

  @Override
  public boolean isOpen(TaskId task) {
    return open.contains(task);
  }

  @Override
  public Optional<TaskId> record(ScheduledAction schedule, RunResult ended) {
    return diskFull
        ? Optional.empty()
        : Optional.of(task((ended.done() ? "done: " : "failed: ") + ended.text()));
  }

  @Override
  public boolean cancel(TaskId task, String reason) {
    if (!diskFull) {
      ledger.add("cancel " + ByteBuffer.wrap(HexFormat.of().parseHex(task.toString())).getInt());
    }
    return !diskFull;
  }

  /** Its ID is its place in {@link #ledger}. */
  private TaskId task(String line) {
    ledger.add(line);
    return new TaskId(
        Bytes.copyOf(ByteBuffer.allocate(TaskId.BYTES).putInt(ledger.size() - 1).array()));
  }
}
