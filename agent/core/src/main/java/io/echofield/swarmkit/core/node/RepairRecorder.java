package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.heal.ActionHistory;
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
import io.echofield.swarmkit.core.health.ReadingText;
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
  private static final long SAVE_INTERVAL_MILLIS = 3_600_000;

  /**
   * Number of successful repairs by one rule within a week at which the node is reported as
   * degraded.
   */
  static final int DEGRADED_REPAIRS_PER_WEEK = 5;

  static final String REPAIRS_READING = "repairs_week";

  // Set at construction.
  private final NodeContext node;
  private final ExecutionGate gate;
  private final long bootId;
  private final DisruptionGuard guard;
  private final RepairTasks tasks;
  private final FullDiskPolicy fullDisk;
  private final HealingState restoredState;
  // Persisted state.
  private final Healer healer;
  private final RunningTime runningTime;
  private long savedRunningMillis;
  // In-memory state.
  private Findings findings = Findings.of(List.of());
  private boolean dryRun;

  RepairRecorder(NodeContext node, HealingState restoredState) {
    this.node = node;
    NodeSettings settings = node.settings;
    this.gate = node.parts.gate();
    this.bootId = settings.healing().bootId();
    this.runningTime = new RunningTime(restoredState);
    this.savedRunningMillis = restoredState.runMillis();
    this.restoredState = restoredState;
    this.healer =
        new Healer(
            settings.rules(),
            restoredState,
            gate::precautions,
            settings.healing().verifyMillis(),
            settings.healthMillis(),
            settings.healing().totalAllowance(),
            node.parts.random());
    this.fullDisk = new FullDiskPolicy(node, healer);
    this.tasks = new RepairTasks(node, healer);
    this.guard = new DisruptionGuard(node);
    guard.resume(healer.episodes());
  }

  Healer healer() {
    return healer;
  }

  FullDiskPolicy fullDisk() {
    return fullDisk;
  }

  DisruptionGuard guard() {
    return guard;
  }

  private long runningMillis(Now now) {
    return runningTime.millisAt(now.wallMillis(), now.monoMillis());
  }

  private void save(Now now) {
    savedRunningMillis = runningMillis(now);
    HealingState state = state(now);
    node.out.healing(
        new Write.Healing(node.storeMode.usesReserve() ? ActionHistory.shorten(state) : state));
  }

  HealingState state(Now now) {
    return healer.state(runningMillis(now), now.wallMillis());
  }

  /** Returns the stored state, for a node that has not had an event yet. */
  HealingState restoredState() {
    return healer.state(restoredState.runMillis(), restoredState.wallMillis());
  }

  /** Returns the readings that repairs add to this node's health. */
  List<Reading> readings(Now now) {
    List<Reading> readings = new ArrayList<>(guard.turn().readings());
    long cures =
        healer.episodes().stream()
            .mapToInt(e -> healer.countSuccesses(e, runningMillis(now)))
            .max()
            .orElse(0);
    if (cures >= DEGRADED_REPAIRS_PER_WEEK) {
      readings.add(new Reading(REPAIRS_READING, cures * 1_000, HealthState.DEGRADED));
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
   * @param checkStartMono when the checks that produced the new findings started
   */
  void observe(
      Findings all,
      Findings fresh,
      boolean late,
      long checkStartMono,
      LedgerWriter writer,
      Now now) {
    findings = all;
    if (!late) {
      guard.onHealthCycle(checkStartMono, now);
    }
    long runningMillis = runningMillis(now);
    List<EpisodeState> before = episodeStates();
    healer
        .takeOrphans()
        .forEach(key -> tasks.cancel(key, CancelReason.RULE_CHANGED.text(), writer));
    healer.episodes().forEach(episode -> tasks.reconcile(episode, writer, runningMillis));
    long checkStartRunningMillis = runningMillis - (now.monoMillis() - checkStartMono);
    List<Decision> decisions =
        healer.observe(fresh, late, checkStartRunningMillis, runningMillis, now.monoMillis());
    decisions.forEach(decision -> write(decision, writer, now));
    healer.episodes().forEach(episode -> tasks.rearmIfRecovered(episode, runningMillis));
    guard.releaseTurnIfIdle(healer.episodes(), now);
    boolean changed = !episodeStates().equals(before);
    if (changed
        || (runningMillis - savedRunningMillis >= SAVE_INTERVAL_MILLIS
            && healer.hasStateToStore()
            && !node.storeMode.usesReserve())) {
      save(now);
    }
  }

  /**
   * Returns why this rule is in report-only mode and how to enable it; empty if it runs its
   * actions.
   */
  Optional<Reason> whyPassive(Episode episode) {
    return gate.whyPassive(episode.rule().name(), episode.action());
  }

  private List<EpisodeState> episodeStates() {
    return healer.episodes().stream().map(Episode::state).toList();
  }

  private void write(Decision decision, LedgerWriter writer, Now now) {
    switch (decision) {
      case Decision.Begin begin -> begin(begin.episode(), writer, now);
      case Decision.Repaired cured ->
          node.ledger
              .task(cured.task())
              .filter(task -> !task.isSettled())
              .ifPresent(task -> markDone(task, cured.episode(), writer));
      case Decision.Ineffective useless -> {
        String reason = RepairNote.ineffectiveReason(describeReading(useless.episode()));
        findRunningTask(useless.task())
            .ifPresent(task -> markFailed(task, RepairNote.of(useless.action(), reason), writer));
      }
      case Decision.ProblemGone over -> {
        boolean seen = over.episode().problemPresent().isPresent();
        tasks.cancel(
            over.task(),
            seen ? CancelReason.WELL_AGAIN.text() : CancelReason.UNSEEN.text(),
            writer);
      }
    }
  }

  private void begin(Episode episode, LedgerWriter writer, Now now) {
    if (tasks.hasOtherTaskForAction(episode, writer)) {
      return;
    }
    Spec defaults = Spec.of(new TreeMap<>());
    int attempts = gate.needsApprovalPerAction(episode.rule().name()) ? 1 : Spec.ATTEMPTS_MAX;
    Spec spec =
        new Spec(defaults.version(), defaults.priority(), 0, attempts, defaults.parameters());
    TaskId task = writer.addTask(new Command.AddTask(episode.action(), node.self, spec, false));
    Optional<TaskKey> before =
        episode.state().task().filter(key -> node.ledger.task(key).isPresent());
    boolean recurred = healer.onTaskCreated(episode, task.key(), runningMillis(now));
    if (recurred) {
      before.ifPresent(
          key -> writeNote(key, RepairNote.recurrenceText(describeReading(episode)), writer));
    }
    String suffix = recurred ? "; the last repair did not hold" : "";
    writeNote(
        task.key(),
        RepairNote.firedNote(episode.rule(), describeReading(episode) + suffix),
        writer);
    if (recurred) {
      before
          .flatMap(node.ledger::task)
          .ifPresent(earlier -> carryOverAlerts(earlier, task.key(), episode, writer));
    }
  }

  /**
   * Notes on the new task which alert actions have already run. A fault that recurs soon after its
   * repair is not alerted again.
   */
  private void carryOverAlerts(
      TaskView earlier, TaskKey task, Episode episode, LedgerWriter writer) {
    episode.rule().steps().stream()
        .filter(step -> node.settings.healing().alertTextByAction().containsKey(step))
        .filter(step -> RepairNote.hasRun(earlier, step))
        .forEach(step -> writeNote(task, RepairNote.alreadyRanNote(step), writer));
  }

  /** Raises an action's alert, unless the action has already run for the same fault. */
  private void alert(TaskView task, ActionName action, LedgerWriter writer) {
    String text = node.settings.healing().alertTextByAction().get(action);
    if (text != null && !RepairNote.hasRun(task, action)) {
      writer.recordTask(new RuleNotification(text, action.text()).toCommand());
    }
  }

  /** Formats the reading that triggered an episode, with its value and reason. */
  private String describeReading(Episode episode) {
    String name = episode.rule().trouble().reading();
    String value =
        DisruptionGuard.reading(findings, name)
            // Readers of a bare name and value take the unit from the name.
            .map(reading ->
                reading.unit().isPresent()
                    ? ReadingText.of(reading)
                    : name + " " + Reading.decimal(reading.milli()))
            .orElse(RepairNote.unread(name));
    return Optional.ofNullable(findings.reasons().get(name))
        .map(reason -> value + ", " + reason)
        .orElse(value);
  }

  private Optional<TaskView> findRunningTask(TaskKey key) {
    return node.ledger.task(key).filter(task -> task.status() == TaskStatus.RUNNING);
  }

  private void markDone(TaskView task, Episode episode, LedgerWriter writer) {
    writeNote(task.id().key(), RepairNote.cureText(describeReading(episode)), writer);
    int term = Math.max(1, task.term()); // The term is 0 if the task was reopened in the meantime.
    writer.writeOwn(task.id().key().bytes(), TaskSteps.done(task.gen(), term));
  }

  private static void markFailed(TaskView task, String reason, LedgerWriter writer) {
    String truncated = Utf8.clip(reason, Body.REASON_BYTES_MAX);
    writer.writeOwn(task.id().key().bytes(), TaskSteps.failed(task.gen(), task.term(), truncated));
  }

  private static void writeNote(TaskKey task, String text, LedgerWriter writer) {
    writer.writeOwn(task.bytes(), new Body.Note(Utf8.clip(text, Body.TEXT_BYTES_MAX)));
  }

  // Handling of the start and end of actions.

  /** Returns the episode that a task of this node belongs to. */
  Optional<Episode> episode(TaskView task) {
    return healer.episodeOf(task.id().key());
  }

  /** Returns a waiting step if an episode's next action is not due yet; otherwise empty. */
  Optional<NextStep> waitStepUntilDue(Episode episode, Now now) {
    if (episode.phase() == Phase.VERIFIES) {
      // The episode's task was reopened, or a duplicate node failed it. The last action may still
      // help.
      return Optional.of(new NextStep.Idle());
    }
    return healer.readinessDelay(episode, runningMillis(now)).map(this::toWaitStep);
  }

  private NextStep toWaitStep(Healer.Delay held) {
    return new NextStep.WaitsUntil(held.reason(), runningTime.toMonotonic(held.untilRunMillis()));
  }

  /** Returns the reason why an episode's next action must wait; empty if it may start. */
  Optional<NextStep> waitStep(Episode episode, boolean inDryRun, Now now) {
    boolean alone = guard.isAlone(now);
    Optional<Healer.Delay> held =
        healer.rateLimitDelay(episode, inDryRun, alone, runningMillis(now));
    if (held.isPresent() && healer.tryFallback(episode, held.get(), alone, runningMillis(now))) {
      save(now);
      return waitStepUntilDue(episode, now)
          .or(() -> Optional.of(new NextStep.Waits(held.get().reason())));
    }
    if (held.isPresent()) {
      return held.map(this::toWaitStep);
    }
    boolean verifies =
        healer.episodes().stream().anyMatch(e -> e != episode && e.phase() == Phase.VERIFIES);
    if (inDryRun || !guard.isDisruptive(episode, findings)) {
      return Optional.empty();
    }
    return verifies
        ? Optional.of(new NextStep.Waits(WaitCode.WAIT_OTHER_REPAIR.reason()))
        : guard.waitStep(episode, now);
  }

  /** Call when the episode's next action starts. */
  void onActionStarted(Episode episode, boolean inDryRun, Now now) {
    if (!inDryRun && guard.isDisruptive(episode, findings)) {
      guard.onActionStarted();
    }
    dryRun = inDryRun;
    healer.onActionStarted(episode, inDryRun, runningMillis(now), bootId);
    save(now);
  }

  /**
   * Call when the action of a task ended. Its episode moves on even if the task has ended or is
   * gone.
   *
   * @return whether the result was written here, because the task belongs to an episode
   */
  boolean onActionFinished(Event.ActionFinished event, LedgerWriter writer) {
    TaskKey key = event.task();
    boolean done = event.done();
    Now now = event.now();
    Optional<Episode> episode = healer.episodeOf(key);
    Optional<TaskView> task = node.ledger.task(key);
    if (episode.isEmpty()) {
      return false;
    }
    ActionName action = episode.get().action();
    boolean skipsToNextAction = done && dryRun && mayActLater(episode.get());
    Healer.ActionOutcome ended;
    if (event.targetMissing()) {
      ended = healer.onTargetMissing(episode.get(), runningMillis(now));
    } else if (skipsToNextAction) {
      ended = healer.onDryRunStep(episode.get(), runningMillis(now));
    } else {
      ended = healer.onActionEnded(episode.get(), done, dryRun, runningMillis(now));
    }
    save(now);
    if (task.isEmpty()) {
      return true;
    }
    if (done && !dryRun) {
      alert(task.get(), action, writer);
    }
    if (ended == Healer.ActionOutcome.DONE) {
      return false;
    }
    if (done) {
      String result = Utf8.clip(RepairNote.of(action, event.text()), Body.TEXT_BYTES_MAX);
      writer.writeOwn(key.bytes(), new Body.Result(event.gen(), event.term(), result));
    }
    if (ended == Healer.ActionOutcome.FAILED) {
      String reason;
      if (skipsToNextAction) {
        reason = "it only reported what it would do";
      } else if (done) {
        reason = "that alone is no cure";
      } else {
        reason = event.text();
      }
      findRunningTask(key).ifPresent(one -> markFailed(one, RepairNote.of(action, reason), writer));
    }
    guard.releaseTurnIfIdle(healer.episodes(), now);
    return true;
  }

  /** Whether any later action of the rule makes changes. */
  private boolean mayActLater(Episode episode) {
    List<ActionName> steps = episode.rule().steps();
    return steps.stream()
        .skip(episode.state().step() + 1)
        .anyMatch(step ->
            gate.precautions(step).makesChanges()
                && gate.whyPassive(episode.rule().name(), step).isEmpty());
  }

  /** Called when this node permanently refuses an episode's action. */
  void onActionRefused(Episode episode, Now now) {
    healer.onRefused(episode, runningMillis(now));
    save(now);
  }

  /**
   * Whether the effect of an episode's last action is still being verified, in which case its task
   * stays RUNNING although no action runs in this process.
   */
  boolean isVerifying(Episode episode, Now now) {
    if (episode.phase() == Phase.ACTS) {
      healer.onInterrupted(episode, runningMillis(now), bootId);
      save(now);
    }
    return episode.phase() == Phase.VERIFIES;
  }
}
