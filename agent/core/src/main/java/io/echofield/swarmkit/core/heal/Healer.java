package io.echofield.swarmkit.core.heal;

import io.echofield.swarmkit.core.heal.EpisodeState.Phase;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.core.text.WaitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Applies a node's remediation rules, from the first bad reading to verifying that an action fixed
 * the problem.
 *
 * <p>A rule fires when its condition has held for long enough. Its actions run one after the other
 * until the problem is gone; the last one is retried with backoff. Times are running time (see
 * {@link RunningTime}), except that health cycles are timed by the monotonic clock. Writes nothing
 * itself. Not thread-safe.
 */
public final class Healer {
  /** Default time to wait for an action to take effect. */
  public static final long DEFAULT_VERIFY_MILLIS = 120_000;

  /** Problem-free time after which a rule's flap count is reset. */
  private static final long FLAP_RESET_MILLIS = 6 * 3_600_000L;

  /** Additional time to wait for an action's effect while the problem's reading is missing. */
  private static final long MISSING_READING_MILLIS = 600_000;

  /**
   * Maximum number of retries of an action that helped only briefly, before the next action runs.
   */
  private static final int RELAPSES_MAX = 2;

  private final List<Episode> episodes = new ArrayList<>();
  private final ActionHistory history;
  private final Function<ActionName, Precautions> precautions;
  private final long verifyMillis;
  private final RandomGenerator random;
  private final List<TaskKey> orphans = new ArrayList<>();

  /**
   * Creates a healer that resumes the stored state of each unchanged rule.
   *
   * @param cycleMillis the usual time between two health cycles; further ones in between do not
   *     count for rules that wait for a number of cycles
   * @param nodeLimit the rate limit for all rules together
   * @throws IllegalArgumentException if two rules have the same name
   */
  public Healer(
      List<Rule> rules,
      HealingState restored,
      Function<ActionName, Precautions> precautions,
      long verifyMillis,
      long cycleMillis,
      Allowance nodeLimit,
      RandomGenerator random) {
    this.history = new ActionHistory(restored.actionRuns(), nodeLimit);
    this.precautions = precautions;
    this.verifyMillis = verifyMillis;
    this.random = random;
    SortedMap<String, EpisodeState> known = new TreeMap<>();
    restored.episodes().forEach(state -> known.put(state.rule(), state));
    for (Rule rule : rules) {
      if (episode(rule.name()).isPresent()) {
        throw new IllegalArgumentException("duplicate rule name \"" + rule.name() + "\"");
      }
      EpisodeState state = known.get(rule.name());
      boolean same = state != null && state.text().equals(rule.text());
      if (same) {
        known.remove(rule.name());
      }
      episodes.add(new Episode(rule, same ? state : EpisodeState.initial(rule), cycleMillis));
    }
    known.values().forEach(state -> state.task().ifPresent(orphans::add));
  }

  /**
   * Whether a task belongs to a rule that is no longer configured, and has not been returned by
   * {@link #takeOrphans} yet.
   */
  public boolean isOrphan(TaskKey task) {
    return orphans.contains(task);
  }

  /** Removes and returns the open tasks of rules that are no longer configured. */
  public List<TaskKey> takeOrphans() {
    List<TaskKey> taken = List.copyOf(orphans);
    orphans.clear();
    return taken;
  }

  /** Returns the state of each rule, in the order of the configuration. */
  public List<Episode> episodes() {
    return List.copyOf(episodes);
  }

  private Optional<Episode> episode(String rule) {
    return episodes.stream().filter(episode -> episode.rule().name().equals(rule)).findFirst();
  }

  /** Returns the episode that a task belongs to. */
  public Optional<Episode> episodeOf(TaskKey task) {
    return episodes.stream().filter(e -> e.task().filter(task::equals).isPresent()).findFirst();
  }

  public HealingState state(long runMillis, long wallMillis) {
    return new HealingState(
        runMillis, wallMillis, episodes.stream().map(Episode::state).toList(), history.all());
  }

  /** Returns how long to wait for an action to take effect. */
  public long verifyMillis() {
    return verifyMillis;
  }

  /** Whether there is anything to store. */
  public boolean hasStateToStore() {
    return !history.all().isEmpty()
        || episodes.stream().anyMatch(episode -> episode.phase() != Phase.CALM);
  }

  /** Whether the effect of an action is awaited, so that more health cycles are useful. */
  public boolean isVerifying() {
    return episodes.stream().anyMatch(episode -> episode.phase() == Phase.VERIFIES);
  }

  /**
   * Applies the rules to the findings of a health cycle.
   *
   * @param late whether the findings are from a late check; rules without its readings are skipped
   * @param cycleStartRunMillis when the cycle began; it does not show the effect of later actions
   * @return the decisions; call {@link #onTaskCreated} for each {@link Decision.Begin} that gets a
   *     task
   */
  public List<Decision> observe(
      Findings found, boolean late, long cycleStartRunMillis, long runMillis, long mono) {
    SortedMap<String, Reading> readings = new TreeMap<>();
    found.details().forEach(reading -> readings.put(reading.name(), reading));
    found.readings().forEach(reading -> readings.put(reading.name(), reading));
    List<Decision> decisions = new ArrayList<>();
    for (Episode episode : episodes) {
      if (!late || episode.usesAnyOf(readings)) {
        episode.observe(readings, mono);
        decide(episode, cycleStartRunMillis, runMillis, mono).ifPresent(decisions::add);
      }
    }
    return decisions;
  }

  private Optional<Decision> decide(
      Episode episode, long cycleStartRunMillis, long runMillis, long mono) {
    EpisodeState state = episode.state();
    return switch (state.phase()) {
      case CALM -> decideWhenIdle(episode, runMillis, mono);
      case OPEN ->
          episode.isCleared() || episode.readingMissingMillis(mono) >= MISSING_READING_MILLIS
              ? endWithoutRepair(episode, runMillis)
              : Optional.empty();
      case ACTS -> Optional.empty();
      case VERIFIES ->
          cycleStartRunMillis < state.lastActionMillis()
              ? Optional.empty()
              : verify(episode, runMillis);
      case FINISHED -> {
        if (episode.isCleared()) {
          endWithoutRepair(episode, runMillis);
        }
        yield Optional.empty();
      }
    };
  }

  private Optional<Decision> decideWhenIdle(Episode episode, long runMillis, long mono) {
    EpisodeState state = episode.state();
    boolean recentlyRepaired =
        state.task().isPresent() && runMillis - state.lastEndMillis() <= verifyMillis;
    if (recentlyRepaired && episode.problemPresent().equals(Optional.of(true))) {
      episode.relapsed = true;
    } else if (episode.isCleared()) {
      episode.relapsed = false;
    }
    return episode.isSatisfied(mono) && runMillis >= state.notBefore()
        ? Optional.of(new Decision.Begin(episode))
        : Optional.empty();
  }

  private Optional<Decision> verify(Episode episode, long runMillis) {
    if (episode.problemPresent().equals(Optional.of(false))) {
      history.markLatest(episode.rule().name(), true);
      Optional<TaskKey> task = episode.task();
      episode.transitionTo(episode.state().afterRepair(runMillis));
      return task.map(key -> new Decision.Repaired(episode, key));
    }
    // A service without a reading may still be starting.
    long graceMillis = episode.problemPresent().isPresent() ? 0 : MISSING_READING_MILLIS;
    if (runMillis - episode.state().lastActionMillis() >= verifyMillis + graceMillis) {
      ActionName action = episode.action();
      advance(episode, runMillis);
      return episode.task().map(key -> new Decision.Ineffective(episode, key, action));
    }
    return Optional.empty();
  }

  /** Ends an episode without a repair. A flapping problem delays the next episode with backoff. */
  private Optional<Decision> endWithoutRepair(Episode episode, long runMillis) {
    EpisodeState state = episode.state();
    int flaps = runMillis - state.lastEndMillis() > FLAP_RESET_MILLIS ? 1 : state.flaps() + 1;
    long pause = flaps == 1 ? 0 : RetryBackoff.delayMillis(flaps - 1, random);
    episode.transitionTo(state.afterEpisodeEnd(flaps, runMillis + pause, runMillis));
    return state.task().map(key -> new Decision.ProblemGone(episode, key));
  }

  /**
   * Starts an episode. Call when the rule's task has been created.
   *
   * @return whether the problem returned soon after the last repair. If so, that repair is marked
   *     as unsuccessful, and the new episode continues from it.
   */
  public boolean onTaskCreated(Episode episode, TaskKey task, long runMillis) {
    boolean again = episode.relapsed;
    episode.relapsed = false;
    if (again) {
      history.markLatest(episode.rule().name(), false);
      episode.transitionTo(episode.state().afterRelapse(task));
      repeat(episode, runMillis);
    } else {
      episode.transitionTo(episode.state().afterFiring(task));
    }
    return again;
  }

  private void repeat(Episode episode, long runMillis) {
    EpisodeState state = episode.state();
    int failures = state.failures() + 1;
    if (failures > RELAPSES_MAX) {
      advance(episode, runMillis);
    } else {
      long pause = failures == 1 ? 0 : RetryBackoff.delayMillis(failures - 1, random);
      episode.transitionTo(state.withNextStep(state.step(), failures, runMillis + pause));
    }
  }

  /** Ends an episode without a backoff: the rule fires again once its condition has held. */
  public void reset(Episode episode, long runMillis) {
    episode.transitionTo(episode.state().afterEpisodeEnd(0, runMillis, runMillis));
  }

  /**
   * Call when a user has cancelled the task. The rule then stays inactive until the problem ends.
   */
  public void onCancelled(Episode episode) {
    episode.transitionTo(episode.state().withPhase(Phase.FINISHED));
  }

  /** Call when the task of a finished episode was reopened. */
  public void onReopened(Episode episode) {
    episode.transitionTo(episode.state().withPhase(Phase.OPEN));
  }

  /** Why an episode's next action is delayed, and until when. */
  public record Delay(Reason reason, long untilRunMillis) {}

  /** Returns why it is too early for the next action; empty if it is not. */
  public Optional<Delay> readinessDelay(Episode episode, long runMillis) {
    if (episode.problemPresent().isEmpty()) {
      return Optional.of(new Delay(WaitCode.WAIT_TROUBLE_UNSEEN.reason(), Long.MAX_VALUE));
    }
    if (!episode.isConditionTrue()) {
      return Optional.of(new Delay(WaitCode.WAIT_CONDITION_GONE.reason(), Long.MAX_VALUE));
    }
    if (!episode.wasSatisfied()) {
      return Optional.of(new Delay(WaitCode.WAIT_CONDITION_NEW.reason(), Long.MAX_VALUE));
    }
    if (runMillis < episode.state().notBefore()) {
      Reason tried =
          WaitCode.WAIT_AFTER_FAILURE.reason().with("attempts", episode.state().failures());
      return Optional.of(new Delay(tried, episode.state().notBefore()));
    }
    return Optional.empty();
  }

  /**
   * Returns the rate limit that delays the next action; empty if none does.
   *
   * @param dryRun whether the action is a dry run, to which no limit applies
   * @param isolated whether no other node is reachable
   */
  public Optional<Delay> rateLimitDelay(
      Episode episode, boolean dryRun, boolean isolated, long runMillis) {
    if (dryRun) {
      return Optional.empty();
    }
    ActionName action = episode.action();
    return history
        .blockingLimit(
            episode.rule().name(), action, precautions.apply(action), isolated, runMillis)
        .map(delay ->
            new Delay(
                WaitCode.WAIT_LIMIT
                    .reason()
                    .with("of", delay.label())
                    .with("limit", delay.limit().text()),
                delay.untilRunMillis()));
  }

  /**
   * Falls back to another action if a rate limit would cause a long delay. Prefers the rule's final
   * notification, then its first permitted action.
   *
   * @return whether a fallback action was chosen
   */
  public boolean tryFallback(Episode episode, Delay delay, boolean isolated, long runMillis) {
    Optional<Integer> step = fallbackStep(episode, delay, isolated, runMillis);
    if (step.isEmpty()) {
      return false;
    }
    EpisodeState state = episode.state();
    boolean notifies = step.get() > state.step();
    long pause = notifies ? 0 : RetryBackoff.delayMillis(Math.max(1, state.failures()), random);
    long notBefore = Math.max(runMillis, state.lastActionMillis() + pause);
    episode.transitionTo(state.withNextStep(step.get(), state.failures(), notBefore));
    return true;
  }

  /** Returns the fallback for a rate-limited action, if any. */
  public Optional<ActionName> fallbackAction(
      Episode episode, Delay delay, boolean isolated, long runMillis) {
    return fallbackStep(episode, delay, isolated, runMillis).map(episode.rule().steps()::get);
  }

  private Optional<Integer> fallbackStep(
      Episode episode, Delay delay, boolean isolated, long runMillis) {
    List<ActionName> steps = episode.rule().steps();
    int blockedStep = Math.min(episode.state().step(), steps.size() - 1);
    if (delay.untilRunMillis() - runMillis <= verifyMillis) {
      return Optional.empty();
    }
    boolean onlyNotifies = !anyMakesChanges(steps.subList(blockedStep + 1, steps.size()));
    if (!episode.onlyNotified && blockedStep + 1 < steps.size() && onlyNotifies) {
      return Optional.of(blockedStep + 1);
    }
    return IntStream.range(0, blockedStep)
        .boxed()
        .filter(step -> isPermittedRepair(episode, steps.get(step), isolated, runMillis))
        .findFirst();
  }

  private boolean isPermittedRepair(
      Episode episode, ActionName action, boolean isolated, long runMillis) {
    Precautions needed = precautions.apply(action);
    return needed.makesChanges()
        && history
            .blockingLimit(episode.rule().name(), action, needed, isolated, runMillis)
            .isEmpty();
  }

  /** Call when the action starts. */
  public void onActionStarted(Episode episode, boolean dryRun, long runMillis, long bootId) {
    ActionName action = episode.action();
    episode.onlyNotified = !precautions.apply(action).makesChanges();
    if (!dryRun && precautions.apply(action).makesChanges()) {
      history.add(new ActionRun(episode.rule().name(), action, runMillis, false));
    }
    episode.transitionTo(episode.state().afterActionStart(runMillis, bootId));
  }

  /** The effect of a finished action on its task. */
  public enum ActionOutcome {
    /** The task is done. */
    DONE,
    /** The task stays running until it is known whether the action helped. */
    VERIFIES,
    /** The attempt failed; another one follows. */
    FAILED
  }

  /** Call when the action ended. */
  public ActionOutcome onActionEnded(
      Episode episode, boolean done, boolean dryRun, long runMillis) {
    boolean last = episode.state().step() + 1 >= episode.rule().steps().size();
    if (done && (dryRun || (last && !anyMakesChanges(episode.rule().steps())))) {
      episode.transitionTo(episode.state().withPhase(Phase.FINISHED));
      return ActionOutcome.DONE;
    }
    if (done && precautions.apply(episode.action()).makesChanges()) {
      episode.transitionTo(episode.state().afterActionEnd(runMillis));
      return ActionOutcome.VERIFIES;
    }
    advance(episode, runMillis);
    return ActionOutcome.FAILED;
  }

  /**
   * Advances to the next step. Call when this action was a dry run but other steps may run for
   * real.
   */
  public ActionOutcome onDryRunStep(Episode episode, long runMillis) {
    advance(episode, runMillis);
    return ActionOutcome.FAILED;
  }

  /** Advances to the next step. Call when this node permanently refuses the action. */
  public void onRefused(Episode episode, long runMillis) {
    advance(episode, runMillis);
  }

  /** Schedules a retry of the same action. Call when the action's target does not exist. */
  public ActionOutcome onTargetMissing(Episode episode, long runMillis) {
    EpisodeState state = episode.state();
    int failures = state.failures() + 1;
    episode.transitionTo(
        state.withNextStep(
            state.step(), failures, runMillis + RetryBackoff.delayMillis(failures, random)));
    return ActionOutcome.FAILED;
  }

  private boolean anyMakesChanges(List<ActionName> steps) {
    return steps.stream().anyMatch(step -> precautions.apply(step).makesChanges());
  }

  /**
   * Advances to the rule's next action. After the final action, returns to the last action that
   * makes changes.
   */
  private void advance(Episode episode, long runMillis) {
    EpisodeState state = episode.state();
    List<ActionName> steps = episode.rule().steps();
    boolean changed = precautions.apply(episode.action()).makesChanges();
    int failures = state.failures() + (changed ? 1 : 0);
    if (state.step() + 1 < steps.size()) {
      boolean notifies = !changed || !precautions.apply(steps.get(state.step() + 1)).makesChanges();
      long hold = Math.max(verifyMillis, episode.rule().trouble().hold().millis());
      long notBefore = notifies ? runMillis : Math.max(runMillis, state.lastActionMillis() + hold);
      episode.transitionTo(state.withNextStep(state.step() + 1, failures, notBefore));
      return;
    }
    int again = steps.size() - 1;
    while (again > 0 && !precautions.apply(steps.get(again)).makesChanges()) {
      again--;
    }
    int failed = anyMakesChanges(steps) ? failures : failures + 1;
    long pause = RetryBackoff.delayMillis(Math.max(1, failed - again), random);
    episode.transitionTo(state.withNextStep(again, failed, runMillis + pause));
  }

  /**
   * Handles an action that was still running when the previous process ended. A reboot action
   * counts as successful if the machine has rebooted since.
   */
  public void onInterrupted(Episode episode, long runMillis, long bootId) {
    if (precautions.apply(episode.action()).restartsMachine()
        && episode.state().bootId() != bootId) {
      episode.transitionTo(episode.state().afterActionEnd(runMillis));
    } else {
      advance(episode, runMillis);
    }
  }

  /** Returns how often the actions of a rule fixed its problem in the last week. */
  public int countSuccesses(Episode episode, long runMillis) {
    return history.countSuccesses(episode.rule().name(), runMillis);
  }
}
