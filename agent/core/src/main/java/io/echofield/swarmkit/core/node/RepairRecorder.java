package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.heal.Decision;
import io.echofield.swarmkit.core.heal.Episode;
import io.echofield.swarmkit.core.heal.EpisodeState;
import io.echofield.swarmkit.core.heal.EpisodeState.Phase;
import io.echofield.swarmkit.core.heal.Healer;
import io.echofield.swarmkit.core.heal.HealingState;
import io.echofield.swarmkit.core.heal.RunningTime;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.id.Utf8;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskSteps;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.context.ExecutionGate;
import io.echofield.swarmkit.core.node.context.NextStep;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.node.context.NodeSettings;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.core.text.CancelReason;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.core.text.WaitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Records the repairs of this node's rules in the ledger: one task per fault episode, and one
 * attempt per action. Not thread-safe.
 */
final class RepairRecorder {
  /** Interval at which the node's running time is saved while the healer has state to keep. */
  private static final long SAVE_MILLIS = 3_600_000;

  /**
   * Number of successful repairs by one rule within a week at which the node is reported as
   * degraded.
   */
  static final int CURES_DEGRADED = 5;

  static final String CURES_READING = "repairs_week";

  // Set at construction.
  private final NodeContext node;
  private final ExecutionGate gate;
  private final long boot;
  private final DisruptionGuard guard;
  private final RepairTasks tasks;
  private final HealingState restored;
  // Persisted state.
  private final Healer healer;
  private final RunningTime time;
  private long savedRun;
  // In-memory state.
  private Findings found = Findings.of(List.of());
  private boolean dryRun;

  RepairRecorder(NodeContext node, HealingState restored) {
    this.node = node;
    NodeSettings settings = node.settings;
    this.gate = node.parts.gate();
    this.boot = settings.healing().boot();
    this.time = new RunningTime(restored);
    this.savedRun = restored.run();
    this.restored = restored;
    this.healer =
        new Healer(
            settings.rules(),
            restored,
            gate::precautions,
            settings.healing().verifyMillis(),
            settings.healthMillis(),
            settings.healing().all(),
            node.parts.random());
    this.tasks = new RepairTasks(node, healer);
    this.guard = new DisruptionGuard(node);
    guard.resume(healer.episodes());
  }

  Healer healer() {
    return healer;
  }

  DisruptionGuard guard() {
    return guard;
  }

  private long run(Now now) {
    return time.at(now.wallMillis(), now.monoMillis());
  }

  private void save(Now now) {
    savedRun = run(now);
    node.out.healing(new Write.Healing(state(now)));
  }

  HealingState state(Now now) {
    return healer.state(run(now), now.wallMillis());
  }

  /** Returns the stored state, for a node that has not had an event yet. */
  HealingState restored() {
    return healer.state(restored.run(), restored.wallMillis());
  }

  /** Returns the readings that repairs add to this node's health. */
  List<Reading> readings(Now now) {
    List<Reading> readings = new ArrayList<>(guard.turn().readings());
    long cures =
        healer.episodes().stream().mapToInt(e -> healer.cures(e, run(now))).max().orElse(0);
    if (cures >= CURES_DEGRADED) {
      readings.add(new Reading(CURES_READING, cures * 1_000, HealthState.DEGRADED));
    }
    return readings;
  }

  // Handling of health cycles.

  /**
   * Applies the rules to the findings of a health cycle.
   *
   * @param all the last findings of each check
   * @param fresh the findings that are new in this cycle
   * @param late whether the new findings are from a single late check; rules on other readings are
   *     skipped
   * @param begunMono when the checks that produced the new findings started
   */
  void observe(
      Findings all, Findings fresh, boolean late, long begunMono, LedgerWriter writer, Now now) {
    found = all;
    if (!late) {
      guard.looked(begunMono, now);
    }
    long run = run(now);
    List<EpisodeState> before = episodeStates();
    healer
        .takeOrphans()
        .forEach(key -> tasks.cancel(key, CancelReason.RULE_CHANGED.text(), writer));
    healer.episodes().forEach(episode -> tasks.follow(episode, writer, run));
    long begunRun = run - (now.monoMillis() - begunMono);
    List<Decision> decisions = healer.observe(fresh, late, begunRun, run, now.monoMillis());
    decisions.forEach(decision -> write(decision, writer, now));
    healer.episodes().forEach(episode -> tasks.endCancel(episode, run));
    guard.follow(healer.episodes(), now);
    boolean changed = !episodeStates().equals(before);
    if (changed || (run - savedRun >= SAVE_MILLIS && healer.remembers())) {
      save(now);
    }
  }

  /** Returns why this rule only reports what it would do, and what to change; empty if it acts. */
  Optional<Reason> whyPassive(Episode episode) {
    return gate.whyPassive(episode.rule().name(), episode.action());
  }

  private List<EpisodeState> episodeStates() {
    return healer.episodes().stream().map(Episode::state).toList();
  }

  private void write(Decision decision, LedgerWriter writer, Now now) {
    if (decision instanceof Decision.Begin begin) {
      begin(begin.episode(), writer, now);
    } else if (decision instanceof Decision.Cured cured) {
      node.ledger
          .task(cured.task())
          .filter(task -> !task.settled())
          .ifPresent(task -> done(task, cured.episode(), writer));
    } else if (decision instanceof Decision.Useless useless) {
      String reason = RepairNote.useless(seen(useless.episode()));
      running(useless.task())
          .ifPresent(task -> failed(task, RepairNote.of(useless.action(), reason), writer));
    } else if (decision instanceof Decision.Over over) {
      boolean seen = over.episode().trouble().isPresent();
      tasks.cancel(
          over.task(), seen ? CancelReason.WELL_AGAIN.text() : CancelReason.UNSEEN.text(), writer);
    }
  }

  private void begin(Episode episode, LedgerWriter writer, Now now) {
    if (tasks.othersAct(episode, writer)) {
      return;
    }
    Spec once = Spec.of(new TreeMap<>());
    int attempts = gate.asksForEach(episode.rule().name()) ? 1 : Spec.ATTEMPTS_MAX;
    Spec often = new Spec(once.version(), once.priority(), 0, attempts, once.parameters());
    TaskId task = writer.addTask(new Command.AddTask(episode.action(), node.self, often, false));
    Optional<TaskKey> before =
        episode.state().task().filter(key -> node.ledger.task(key).isPresent());
    boolean again = healer.begun(episode, task.key(), run(now));
    if (again) {
      before.ifPresent(key -> note(key, RepairNote.back(seen(episode)), writer));
    }
    String since = again ? "; the last repair did not hold" : "";
    note(task.key(), RepairNote.fired(episode.rule(), seen(episode) + since), writer);
    if (again) {
      before
          .flatMap(node.ledger::task)
          .ifPresent(earlier -> carryAlerts(earlier, task.key(), episode, writer));
    }
  }

  /**
   * Notes on the new task which alert actions have already run. A fault that recurs soon after its
   * repair is not alerted again.
   */
  private void carryAlerts(TaskView earlier, TaskKey task, Episode episode, LedgerWriter writer) {
    episode.rule().steps().stream()
        .filter(step -> node.settings.healing().alerts().containsKey(step))
        .filter(step -> RepairNote.hasRun(earlier, step))
        .forEach(step -> note(task, RepairNote.ranBefore(step), writer));
  }

  /** Raises an action's alert, unless the action has already run for the same fault. */
  private void alert(TaskView task, ActionName action, LedgerWriter writer) {
    String text = node.settings.healing().alerts().get(action);
    if (text != null && !RepairNote.hasRun(task, action)) {
      writer.recordTask(new RuleNotification(text, action.text()).record());
    }
  }

  /** Formats the reading that triggered an episode, with its value and reason. */
  private String seen(Episode episode) {
    String name = episode.rule().trouble().reading();
    String value =
        DisruptionGuard.reading(found, name)
            .map(reading -> name + " " + Reading.decimal(reading.milli()))
            .orElse(RepairNote.unread(name));
    return Optional.ofNullable(found.reasons().get(name))
        .map(reason -> value + ", " + reason)
        .orElse(value);
  }

  private Optional<TaskView> running(TaskKey key) {
    return node.ledger.task(key).filter(task -> task.status() == TaskStatus.RUNNING);
  }

  private void done(TaskView task, Episode episode, LedgerWriter writer) {
    note(task.id().key(), RepairNote.cured(seen(episode)), writer);
    int term = Math.max(1, task.term()); // The term is 0 if the task was reopened in the meantime.
    writer.writeOwn(task.id().key().bytes(), TaskSteps.done(task.gen(), term));
  }

  private static void failed(TaskView task, String reason, LedgerWriter writer) {
    String fitting = Utf8.clip(reason, Body.REASON_BYTES_MAX);
    writer.writeOwn(task.id().key().bytes(), TaskSteps.failed(task.gen(), task.term(), fitting));
  }

  private static void note(TaskKey task, String text, LedgerWriter writer) {
    writer.writeOwn(task.bytes(), new Body.Note(Utf8.clip(text, Body.TEXT_BYTES_MAX)));
  }

  // Handling of the start and end of actions.

  /** Returns the episode that a task of this node belongs to. */
  Optional<Episode> episode(TaskView task) {
    return healer.of(task.id().key());
  }

  /** Returns a waiting step if an episode's next action is not due yet; otherwise empty. */
  Optional<NextStep> early(Episode episode, Now now) {
    if (episode.phase() == Phase.VERIFIES) {
      // The episode's task was reopened, or a duplicate node failed it. The last action may still
      // help.
      return Optional.of(new NextStep.Rests());
    }
    return healer.early(episode, run(now)).map(this::waits);
  }

  private NextStep waits(Healer.Held held) {
    return new NextStep.WaitsUntil(held.reason(), time.mono(held.untilRun()));
  }

  /** Returns what holds an episode's next action back; empty if it may start. */
  Optional<NextStep> held(Episode episode, boolean inDryRun, Now now) {
    boolean alone = guard.alone(now);
    Optional<Healer.Held> held = healer.held(episode, inDryRun, alone, run(now));
    if (held.isPresent() && healer.fallsBack(episode, held.get(), alone, run(now))) {
      save(now);
      return early(episode, now).or(() -> Optional.of(new NextStep.Waits(held.get().reason())));
    }
    if (held.isPresent()) {
      return held.map(this::waits);
    }
    boolean verifies =
        healer.episodes().stream().anyMatch(e -> e != episode && e.phase() == Phase.VERIFIES);
    if (inDryRun || !guard.disturbs(episode, found)) {
      return Optional.empty();
    }
    return verifies
        ? Optional.of(new NextStep.Waits(WaitCode.WAIT_OTHER_REPAIR.reason()))
        : guard.held(episode, now);
  }

  /** Call when the episode's next action starts. */
  void starts(Episode episode, boolean inDryRun, Now now) {
    if (!inDryRun && guard.disturbs(episode, found)) {
      guard.acts();
    }
    dryRun = inDryRun;
    healer.acts(episode, inDryRun, run(now), boot);
    save(now);
  }

  /**
   * Call when the action of a task ended. Its episode moves on even if the task has ended or is
   * gone.
   *
   * @return whether the result was written here, because the task belongs to an episode
   */
  boolean ended(Event.RemedyFinished remedied, LedgerWriter writer) {
    TaskKey key = remedied.task();
    boolean done = remedied.done();
    Now now = remedied.now();
    Optional<Episode> episode = healer.of(key);
    Optional<TaskView> task = node.ledger.task(key);
    if (episode.isEmpty()) {
      return false;
    }
    ActionName action = episode.get().action();
    boolean passes = done && dryRun && mayActLater(episode.get());
    Healer.Ended ended;
    if (remedied.untried()) {
      ended = healer.untried(episode.get(), run(now));
    } else if (passes) {
      ended = healer.passed(episode.get(), run(now));
    } else {
      ended = healer.ended(episode.get(), done, dryRun, run(now));
    }
    save(now);
    if (task.isEmpty()) {
      return true;
    }
    if (done && !dryRun) {
      alert(task.get(), action, writer);
    }
    if (ended == Healer.Ended.DONE) {
      return false;
    }
    if (done) {
      String result = Utf8.clip(RepairNote.of(action, remedied.text()), Body.TEXT_BYTES_MAX);
      writer.writeOwn(key.bytes(), new Body.Result(remedied.gen(), remedied.term(), result));
    }
    if (ended == Healer.Ended.FAILED) {
      String reason;
      if (passes) {
        reason = "it only reported what it would do";
      } else if (done) {
        reason = "that alone is no cure";
      } else {
        reason = remedied.text();
      }
      running(key).ifPresent(one -> failed(one, RepairNote.of(action, reason), writer));
    }
    guard.follow(healer.episodes(), now);
    return true;
  }

  /** Whether an action after the present one may change something. */
  private boolean mayActLater(Episode episode) {
    List<ActionName> steps = episode.rule().steps();
    return steps.stream()
        .skip(episode.state().step() + 1)
        .anyMatch(
            step ->
                gate.precautions(step).changes()
                    && gate.whyPassive(episode.rule().name(), step).isEmpty());
  }

  /** Called when this node permanently refuses an episode's action. */
  void refused(Episode episode, Now now) {
    healer.refused(episode, run(now));
    save(now);
  }

  /**
   * Whether the effect of an episode's last action is still being verified, in which case its task
   * stays RUNNING although no action runs in this process.
   */
  boolean verifies(Episode episode, Now now) {
    if (episode.phase() == Phase.ACTS) {
      healer.interrupted(episode, run(now), boot);
      save(now);
    }
    return episode.phase() == Phase.VERIFIES;
  }
}
