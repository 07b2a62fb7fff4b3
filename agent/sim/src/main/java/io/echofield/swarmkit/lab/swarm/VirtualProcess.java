package io.echofield.swarmkit.lab.swarm;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.node.RepairNote;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Continuity;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.HealthDocument;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.node.event.Outcome;
import io.echofield.swarmkit.core.node.event.ReadOnly;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.node.event.Send;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.lab.swarm.VirtualHealthTopics.Payload;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * One process of a virtual node, from its start to a crash or stop. It drives a core like the real
 * driver: commit, then sends and replies, then jobs, then sleep. When it ends, its planned events
 * are dropped.
 */
final class VirtualProcess {
  private static final long NEVER = Long.MAX_VALUE;

  /**
   * Maximum number of timer ticks within one millisecond. More indicate a busy loop, which would
   * stop virtual time.
   */
  private static final int TICKS_PER_MILLI_MAX = 50_000;

  // Set at construction.
  private final VirtualNode node;
  private final VirtualSwarm swarm;
  private final VirtualFolder folder;
  private final VirtualParts parts;

  // State of the core
  private SwarmNode core;
  private boolean readOnly;
  private boolean ended;

  // Scheduled work
  private long wakeAtMillis = NEVER;
  private long plannedMillis = NEVER;
  private long tickMillis = -1;
  private int ticksThisMilli;
  private Optional<Job.RunAction> runningJob = Optional.empty();
  private final List<Function<Now, Event>> deferredJobResults = new ArrayList<>();
  private long commandCount;
  private final SortedMap<Long, Reply.Result> replies = new TreeMap<>();

  // State of a suspension
  private boolean suspended;
  private long suspendedAtMillis;
  private final List<Runnable> deferredUntilResume = new ArrayList<>();

  /** Creates a process from the state that its store returned on opening. */
  VirtualProcess(VirtualNode node, VirtualFolder folder, Restored restored) {
    this.node = node;
    this.swarm = node.swarm();
    this.folder = folder;
    this.parts = new VirtualParts(node);
    this.core = newCore(restored);
  }

  private SwarmNode newCore(Restored restored) {
    return new SwarmNode(parts.settings(), parts.parts(), restored, folder.readContinuity());
  }

  SwarmNode core() {
    return core;
  }

  /** Whether the core knows that the store is read-only. */
  boolean isReadOnly() {
    return readOnly;
  }

  void end() {
    ended = true;
  }

  boolean hasEnded() {
    return ended;
  }

  /** Whether the process is suspended: no event reaches it. */
  boolean isSuspended() {
    return suspended;
  }

  void suspend() {
    if (!suspended) {
      suspended = true;
      suspendedAtMillis = swarm.nowMillis();
    }
  }

  /** Resumes the process; returns how many milliseconds it was suspended. */
  long resume(boolean monotonicClockStopped) {
    suspended = false;
    long sleptMillis = swarm.nowMillis() - suspendedAtMillis;
    node.clock.addSuspension(monotonicClockStopped ? sleptMillis : 0);
    List<Runnable> late = List.copyOf(deferredUntilResume);
    deferredUntilResume.clear();
    plannedMillis = NEVER;
    apply(Event.Tick::new);
    for (Runnable deferred : late) {
      if (!ended) {
        deferred.run();
      }
    }
    return sleptMillis;
  }

  /** Runs an action immediately, or on resume if the process is suspended. */
  void runOrDefer(Runnable action) {
    if (suspended) {
      deferredUntilResume.add(action);
    } else {
      action.run();
    }
  }

  /** Notifies the core that a read-only store is writable again. */
  void onStoreWritable() {
    if (readOnly) {
      readOnly = false;
      List<Function<Now, Event>> ends = List.copyOf(deferredJobResults);
      deferredJobResults.clear();
      apply(Event.StoreWritable::new);
      for (Function<Now, Event> end : ends) {
        if (!ended) {
          endRemedy(end);
        }
      }
    }
  }

  /** Returns the reply; empty if the node crashed before the result was durable. */
  Optional<Reply.Result> command(Command command) {
    long number = ++commandCount;
    apply(now -> new Event.CommandReceived(now, number, command));
    return Optional.ofNullable(replies.remove(number));
  }

  /** Applies an event now, and carries out its outcome in the required order. */
  void apply(Function<Now, Event> eventFactory) {
    Event event = swarm.tamper().event(node, eventFactory.apply(node.clock.now()));
    Outcome outcome;
    try {
      outcome = swarm.tamper().outcome(node, event, core.apply(event));
    } catch (RuntimeException cause) {
      if (swarm.watchers().isEmpty()) {
        throw cause;
      }
      swarm.watchers().forEach(watcher -> watcher.onCoreFailure(node, event, cause));
      node.crashAndScheduleRestart();
      return;
    }
    boolean actsBeforeCommit = swarm.tamper().actsBeforeCommit(node);
    if (actsBeforeCommit) {
      executeEffects(outcome);
    }
    boolean writes = !outcome.writes().isEmpty();
    if (writes && crashIfPlanned(CrashPoint.BEFORE_COMMIT)) {
      return;
    }
    if (readOnly && writes) {
      throw new IllegalStateException("a read-only node tried to write " + outcome.writes());
    }
    if (node.diskFull && writes) {
      enterReadOnlyMode();
      return;
    }
    commit(outcome);
    for (SwarmWatcher watcher : swarm.watchers()) {
      watcher.onCommit(node, event, outcome);
    }
    if (outcome.continuity().isPresent() && crashIfPlanned(CrashPoint.BEFORE_KEEP)) {
      return;
    }
    if (writes && crashIfPlanned(CrashPoint.AFTER_COMMIT)) {
      return;
    }
    if (startsAction(outcome) && crashIfPlanned(CrashPoint.AT_START)) {
      return;
    }
    if (!actsBeforeCommit) {
      executeEffects(outcome);
    }
    if (!ended) {
      sleepUntil(outcome.wakeAtMonoMillis());
    }
  }

  private boolean crashIfPlanned(CrashPoint point) {
    boolean crashes = node.crashes.remove(point);
    if (crashes) {
      node.crashAndScheduleRestart();
    }
    return crashes;
  }

  private static boolean startsAction(Outcome outcome) {
    return outcome.jobs().stream().anyMatch(Job.RunAction.class::isInstance);
  }

  private void commit(Outcome outcome) {
    folder.store().commit(outcome.writes());
    core.onCommitted(node.clock.now());
    if (outcome.continuity().isPresent() && !node.crashes.contains(CrashPoint.BEFORE_KEEP)) {
      Continuity kept = outcome.continuity().get();
      folder.writeContinuity(kept);
      core.onContinuitySaved(kept);
    }
    if (!swarm.settings().savesMemory()) {
      folder.addRestorePoint(outcome.writes());
    }
  }

  private void executeEffects(Outcome outcome) {
    outcome.sends().forEach(this::send);
    outcome.replies().forEach(this::answer);
    outcome.jobs().forEach(this::startJob);
  }

  private void answer(Reply reply) {
    replies.put(reply.id(), reply.result());
    if (reply.result() instanceof Reply.Accepted accepted) {
      for (SwarmWatcher watcher : swarm.watchers()) {
        accepted.task().ifPresent(task -> watcher.onTaskAccepted(node, task));
      }
    }
  }

  /** Discards the outcome; a core rebuilt from the durable state continues in read-only mode. */
  private void enterReadOnlyMode() {
    SwarmNode earlier = core;
    core = newCore(folder.store().restored());
    core.resume(earlier, runningJob.stream().toList());
    readOnly = true;
    ReadOnly cause = new ReadOnly(ReadOnly.Cause.FULL, "no space left");
    apply(now -> new Event.StoreReadOnly(now, cause));
    node.cells().stream()
        .filter(cell -> cell.connected(node))
        .forEach(
            cell -> apply(now -> new Event.LinkUp(now, cell.name(), node.links().limits(cell))));
  }

  private void send(Send send) {
    switch (send) {
      case Send.OfFrame(var link, var channel, var slot, var frame) ->
          swarm.send(node, cell(link), channel, slot, frame);
      case Send.OfRelayedNode(var link, var far) -> cell(link).publishRelayedHealth(node, far);
      case Send.OfClearedHealth(var link, var name) ->
          cell(link).health.publish(node, Payload.clearing(name));
      case Send.OfListening(var link, var listening) -> node.links().listen(cell(link), listening);
      case Send.OfTailFilters(var link, var filters) -> node.links().readTails(cell(link), filters);
      case Send.OfHealth(var link, _, var report) -> {
        if (!node.linksWithoutDocuments.contains(link)) {
          publish(cell(link), report);
        }
      }
    }
  }

  private void publish(VirtualCell cell, Optional<HealthReport> report) {
    cell.count(Channel.HEALTH, Bytes.EMPTY);
    cell.documents.compute(node.id(), (id, old) -> report.orElse(null));
    HealthDocument document =
        HealthDocument.of(
            Optional.empty(),
            report.map(own -> own.time().wallMillis()).orElseGet(node::wallMillis),
            report.map(HealthReport::state).orElse(HealthState.OFFLINE));
    cell.health.publish(node, Payload.of(node.id(), document));
  }

  private VirtualCell cell(LinkName name) {
    return node.cells().stream().filter(cell -> cell.name().equals(name)).findFirst().orElseThrow();
  }

  private void startJob(Job job) {
    if (job instanceof Job.RunAction remedy) {
      swarm.watchers().forEach(watcher -> watcher.onJobStart(node, remedy));
      node.executedJobs.add(remedy);
      runningJob = Optional.of(remedy);
      Function<Now, Event> end =
          now ->
              new Event.ActionFinished(
                  now,
                  remedy.task().key(),
                  remedy.gen(),
                  remedy.term(),
                  remedy.dryRun() || node.machine.execute(remedy),
                  remedy.dryRun() ? RepairNote.DRY_RUN + "runs" : node.remedyText,
                  remedy.action().text().equals("absent"));
      schedule(node.remedyMillis, () -> endRemedy(end));
    } else if (job instanceof Job.RunChecks) {
      Findings found = node.machine.runChecks();
      schedule(
          1,
          () ->
              apply(now ->
                  new Event.CheckFinished(
                      now, found, found, List.of(), false, now.monoMillis(), true)));
    }
  }

  private void endRemedy(Function<Now, Event> end) {
    if (!readOnly) {
      apply(end);
    }
    if (readOnly) {
      deferredJobResults.add(end);
    } else {
      runningJob = Optional.empty();
    }
  }

  private void schedule(long delayMillis, Runnable action) {
    swarm.schedule(
        delayMillis,
        () -> {
          if (!ended) {
            runOrDefer(action);
          }
        });
  }

  private void sleepUntil(long wakeMono) {
    wakeAtMillis =
        wakeMono == NEVER ? NEVER : Math.max(swarm.nowMillis(), node.clock.timeAt(wakeMono));
    if (wakeAtMillis < plannedMillis) {
      scheduleWake();
    }
  }

  /** Schedules the single wake-up timer, which is rescheduled if it fires early. */
  private void scheduleWake() {
    long at = wakeAtMillis;
    plannedMillis = at;
    swarm.schedule(
        at - swarm.nowMillis(),
        () -> {
          if (!ended && plannedMillis == at && !suspended) {
            plannedMillis = NEVER;
            wake();
          }
        });
  }

  private void wake() {
    if (wakeAtMillis <= swarm.nowMillis()) {
      wakeAtMillis = NEVER;
      ticksThisMilli = tickMillis == swarm.nowMillis() ? ticksThisMilli + 1 : 0;
      tickMillis = swarm.nowMillis();
      if (ticksThisMilli > TICKS_PER_MILLI_MAX) {
        throw new IllegalStateException(
            node + " is in a busy loop: it keeps requesting an immediate wake-up");
      }
      apply(Event.Tick::new);
    } else if (wakeAtMillis < NEVER) {
      scheduleWake();
    }
  }
}
