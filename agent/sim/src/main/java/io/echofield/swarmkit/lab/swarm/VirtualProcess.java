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
  private static final int TICKS_AT_ONCE_MAX = 50_000;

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
  private int ticksAtOnce;
  private Optional<Job.RunAction> carryingOut = Optional.empty();
  private final List<Function<Now, Event>> endedMeanwhile = new ArrayList<>();
  private long commands;
  private final SortedMap<Long, Reply.Result> replies = new TreeMap<>();

  // State of a suspension
  private boolean suspended;
  private long suspendedAtMillis;
  private final List<Runnable> afterSuspend = new ArrayList<>();

  /** Creates a process from the state that its store returned on opening. */
  VirtualProcess(VirtualNode node, VirtualFolder folder, Restored restored) {
    this.node = node;
    this.swarm = node.swarm();
    this.folder = folder;
    this.parts = new VirtualParts(node);
    this.core = newCore(restored);
  }

  private SwarmNode newCore(Restored restored) {
    return new SwarmNode(parts.settings(), parts.parts(), restored, folder.found());
  }

  SwarmNode core() {
    return core;
  }

  /** Whether the core knows that the store is read-only. */
  boolean readOnly() {
    return readOnly;
  }

  void end() {
    ended = true;
  }

  boolean ended() {
    return ended;
  }

  /** Whether the process is suspended: no event reaches it. */
  boolean suspended() {
    return suspended;
  }

  void suspend() {
    if (!suspended) {
      suspended = true;
      suspendedAtMillis = swarm.nowMillis();
    }
  }

  /** Resumes the process; returns how many milliseconds it was suspended. */
  long resume(boolean monoStood) {
    suspended = false;
    long sleptMillis = swarm.nowMillis() - suspendedAtMillis;
    node.clock.stood(monoStood ? sleptMillis : 0);
    List<Runnable> late = List.copyOf(afterSuspend);
    afterSuspend.clear();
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
  void unlessSuspended(Runnable what) {
    if (suspended) {
      afterSuspend.add(what);
    } else {
      what.run();
    }
  }

  /** Reports that the store accepts writes again, if it did not before. */
  void writable() {
    if (readOnly) {
      readOnly = false;
      List<Function<Now, Event>> ends = List.copyOf(endedMeanwhile);
      endedMeanwhile.clear();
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
    long number = ++commands;
    apply(now -> new Event.CommandReceived(now, number, command));
    return Optional.ofNullable(replies.remove(number));
  }

  /** Applies an event now, and carries out its outcome in the required order. */
  void apply(Function<Now, Event> making) {
    Event event = swarm.tamper().event(node, making.apply(node.clock.now()));
    Outcome outcome;
    try {
      outcome = swarm.tamper().outcome(node, event, core.apply(event));
    } catch (RuntimeException why) {
      if (swarm.watchers().isEmpty()) {
        throw why;
      }
      swarm.watchers().forEach(watcher -> watcher.fell(node, event, why));
      node.fall();
      return;
    }
    boolean hasty = swarm.tamper().hasty(node);
    if (hasty) {
      hurry(outcome);
    }
    boolean writes = !outcome.writes().isEmpty();
    if (writes && falls(CrashPoint.BEFORE_COMMIT)) {
      return;
    }
    if (readOnly && writes) {
      throw new IllegalStateException("a read-only node writes " + outcome.writes());
    }
    if (node.diskFull && writes) {
      fallBack();
      return;
    }
    commit(outcome);
    for (SwarmWatcher watcher : swarm.watchers()) {
      watcher.committed(node, event, outcome);
    }
    if (outcome.continuity().isPresent() && falls(CrashPoint.BEFORE_KEEP)) {
      return;
    }
    if (writes && falls(CrashPoint.AFTER_COMMIT)) {
      return;
    }
    if (starts(outcome) && falls(CrashPoint.AT_START)) {
      return;
    }
    if (!hasty) {
      hurry(outcome);
    }
    if (!ended) {
      sleepUntil(outcome.wakeAtMonoMillis());
    }
  }

  private boolean falls(CrashPoint here) {
    boolean falls = node.crashes.remove(here);
    if (falls) {
      node.fall();
    }
    return falls;
  }

  private static boolean starts(Outcome outcome) {
    return outcome.jobs().stream().anyMatch(Job.RunAction.class::isInstance);
  }

  private void commit(Outcome outcome) {
    folder.store().commit(outcome.writes());
    core.onCommitted(node.clock.now());
    if (outcome.continuity().isPresent() && !node.crashes.contains(CrashPoint.BEFORE_KEEP)) {
      Continuity kept = outcome.continuity().get();
      folder.keep(kept);
      core.onContinuitySaved(kept);
    }
    if (!swarm.settings().frugal()) {
      folder.remember(outcome.writes());
    }
  }

  private void hurry(Outcome outcome) {
    outcome.sends().forEach(this::send);
    outcome.replies().forEach(this::answer);
    outcome.jobs().forEach(this::startJob);
  }

  private void answer(Reply reply) {
    replies.put(reply.id(), reply.result());
    if (reply.result() instanceof Reply.Accepted accepted) {
      for (SwarmWatcher watcher : swarm.watchers()) {
        accepted.task().ifPresent(task -> watcher.acknowledged(node, task));
      }
    }
  }

  /** Discards the outcome; a core rebuilt from the durable state continues in read-only mode. */
  private void fallBack() {
    SwarmNode earlier = core;
    core = newCore(folder.store().restored());
    core.resume(earlier, carryingOut.stream().toList());
    readOnly = true;
    ReadOnly why = new ReadOnly(ReadOnly.Cause.FULL, "no space left");
    apply(now -> new Event.StoreReadOnly(now, why));
    node.cells().stream()
        .filter(cell -> cell.connected(node))
        .forEach(
            cell -> apply(now -> new Event.LinkUp(now, cell.name(), node.links().limits(cell))));
  }

  private void send(Send send) {
    if (send instanceof Send.OfFrame frame) {
      VirtualCell cell = cell(frame.link());
      swarm.send(node, cell, frame.channel(), frame.slot(), frame.frame());
    } else if (send instanceof Send.OfRelayedNode far) {
      if (!node.earlier) {
        cell(far.link()).show(node, far.node());
      }
    } else if (send instanceof Send.OfClearedHealth cleared) {
      cell(cleared.link()).health.publish(node, Payload.clearing(cleared.node()));
    } else if (send instanceof Send.OfListening heard) {
      node.links().listen(cell(heard.link()), heard.listening());
    } else if (send instanceof Send.OfTailFilters tails) {
      node.links().readTails(cell(tails.link()), tails.filters());
    } else if (!node.withoutDocuments.contains(send.link())) {
      publish(cell(send.link()), ((Send.OfHealth) send).report());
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
      swarm.watchers().forEach(watcher -> watcher.started(node, remedy));
      node.executed.add(remedy);
      carryingOut = Optional.of(remedy);
      Function<Now, Event> end =
          now ->
              new Event.ActionFinished(
                  now,
                  remedy.task().key(),
                  remedy.gen(),
                  remedy.term(),
                  remedy.dryRun() || node.machine.carriesOut(remedy),
                  remedy.dryRun() ? RepairNote.DRY_RUN + "runs" : node.remedyText,
                  remedy.action().text().equals("absent"));
      later(node.remedyMillis, () -> endRemedy(end));
    } else if (job instanceof Job.RunChecks) {
      Findings found = node.machine.look();
      later(
          1,
          () ->
              apply(
                  now ->
                      new Event.CheckFinished(
                          now, found, found, List.of(), false, now.monoMillis(), true)));
    }
  }

  private void endRemedy(Function<Now, Event> end) {
    if (!readOnly) {
      apply(end);
    }
    if (readOnly) {
      endedMeanwhile.add(end);
    } else {
      carryingOut = Optional.empty();
    }
  }

  private void later(long delayMillis, Runnable what) {
    swarm.plan(
        delayMillis,
        () -> {
          if (!ended) {
            unlessSuspended(what);
          }
        });
  }

  private void sleepUntil(long wakeMono) {
    wakeAtMillis =
        wakeMono == NEVER ? NEVER : Math.max(swarm.nowMillis(), node.clock.timeAt(wakeMono));
    if (wakeAtMillis < plannedMillis) {
      planWake();
    }
  }

  /** Keeps one timer in the queue: if it fires too early, it is set again. */
  private void planWake() {
    long at = wakeAtMillis;
    plannedMillis = at;
    swarm.plan(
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
      ticksAtOnce = tickMillis == swarm.nowMillis() ? ticksAtOnce + 1 : 0;
      tickMillis = swarm.nowMillis();
      if (ticksAtOnce > TICKS_AT_ONCE_MAX) {
        throw new IllegalStateException(node + " asks to be woken at once, again and again");
      }
      apply(Event.Tick::new);
    } else if (wakeAtMillis < NEVER) {
      planWake();
    }
  }
}
