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
  public static final long VERIFY_MILLIS = 120_000;

  /** Problem-free time after which a rule's flap count is reset. */
  private static final long CALM_MILLIS = 6 * 3_600_000L;

  /** Additional time to wait for an action's effect while the problem's reading is missing. */
  private static final long BLIND_MILLIS = 600_000;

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
   * @param all the rate limit for all rules together
   * @throws IllegalArgumentException if two rules have one name
   */
  public Healer(
      List<Rule> rules,
      HealingState restored,
      Function<ActionName, Precautions> precautions,
      long verifyMillis,
      long cycleMillis,
      Allowance all,
      RandomGenerator random) {
    this.history = new ActionHistory(restored.actionRuns(), all);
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
      episodes.add(new Episode(rule, same ? state : EpisodeState.calm(rule), cycleMillis));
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

  /** Returns the open tasks of rules that are no longer configured, each of them once. */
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
  public Optional<Episode> of(TaskKey task) {
    return episodes.stream().filter(e -> e.task().filter(task::equals).isPresent()).findFirst();
  }

  public HealingState state(long run, long wallMillis) {
    return new HealingState(
        run, wallMillis, episodes.stream().map(Episode::state).toList(), history.all());
  }

  /** Returns how long the effect of an action is awaited. */
  public long verifyMillis() {
    return verifyMillis;
  }

  /** Whether there is anything to store. */
  public boolean remembers() {
    return !history.all().isEmpty()
        || episodes.stream().anyMatch(episode -> episode.phase() != Phase.CALM);
  }

  /** Whether the effect of an action is awaited, so that more health cycles are useful. */
  public boolean verifies() {
    return episodes.stream().anyMatch(episode -> episode.phase() == Phase.VERIFIES);
  }

  /**
   * Applies the rules to the findings of a health cycle.
   *
   * @param late whether the findings are from a late check; rules without its readings are skipped
   * @param begunRun when the cycle began; it does not show the effect of later actions
   * @return the decisions; call {@link #begun} for each {@link Decision.Begin} that gets a task
   */
  public List<Decision> observe(Findings found, boolean late, long begunRun, long run, long mono) {
    SortedMap<String, Reading> readings = new TreeMap<>();
    found.details().forEach(reading -> readings.put(reading.name(), reading));
    found.readings().forEach(reading -> readings.put(reading.name(), reading));
    List<Decision> decisions = new ArrayList<>();
    for (Episode episode : episodes) {
      if (!late || episode.sees(readings)) {
        episode.look(readings, mono);
        decide(episode, begunRun, run, mono).ifPresent(decisions::add);
      }
    }
    return decisions;
  }

  private Optional<Decision> decide(Episode episode, long begunRun, long run, long mono) {
    EpisodeState state = episode.state();
    return switch (state.phase()) {
      case CALM -> calm(episode, run, mono);
      case OPEN ->
          episode.cleared() || episode.unseenMillis(mono) >= BLIND_MILLIS
              ? over(episode, run)
              : Optional.empty();
      case ACTS -> Optional.empty();
      case VERIFIES -> begunRun < state.acted() ? Optional.empty() : verify(episode, run);
      case FINISHED -> {
        if (episode.cleared()) {
          over(episode, run);
        }
        yield Optional.empty();
      }
    };
  }

  private Optional<Decision> calm(Episode episode, long run, long mono) {
    EpisodeState state = episode.state();
    boolean unsure = state.task().isPresent() && run - state.ended() <= verifyMillis;
    if (unsure && episode.trouble().equals(Optional.of(true))) {
      episode.relapsed = true;
    } else if (episode.cleared()) {
      episode.relapsed = false;
    }
    return episode.satisfied(mono) && run >= state.notBefore()
        ? Optional.of(new Decision.Begin(episode))
        : Optional.empty();
  }

  private Optional<Decision> verify(Episode episode, long run) {
    if (episode.trouble().equals(Optional.of(false))) {
      history.mark(episode.rule().name(), true);
      Optional<TaskKey> task = episode.task();
      episode.become(episode.state().cured(run));
      return task.map(key -> new Decision.Cured(episode, key));
    }
    // A service without a reading may still be starting.
    long patience = episode.trouble().isPresent() ? 0 : BLIND_MILLIS;
    if (run - episode.state().acted() >= verifyMillis + patience) {
      ActionName action = episode.action();
      advance(episode, run);
      return episode.task().map(key -> new Decision.Useless(episode, key, action));
    }
    return Optional.empty();
  }

  /** Ends an episode without a repair. A flapping problem delays the next episode with backoff. */
  private Optional<Decision> over(Episode episode, long run) {
    EpisodeState state = episode.state();
    int flaps = run - state.ended() > CALM_MILLIS ? 1 : state.flaps() + 1;
    long pause = flaps == 1 ? 0 : RetryBackoff.after(flaps - 1, random);
    episode.become(state.over(flaps, run + pause, run));
    return state.task().map(key -> new Decision.Over(episode, key));
  }

  /**
   * Starts an episode. Call when the rule's task has been created.
   *
   * @return whether the problem returned soon after the last repair. If so, that repair is marked
   *     as unsuccessful, and the new episode continues from it.
   */
  public boolean begun(Episode episode, TaskKey task, long run) {
    boolean again = episode.relapsed;
    episode.relapsed = false;
    if (again) {
      history.mark(episode.rule().name(), false);
      episode.become(episode.state().relapsed(task));
      repeat(episode, run);
    } else {
      episode.become(episode.state().begun(task));
    }
    return again;
  }

  private void repeat(Episode episode, long run) {
    EpisodeState state = episode.state();
    int failures = state.failures() + 1;
    if (failures > RELAPSES_MAX) {
      advance(episode, run);
    } else {
      long pause = failures == 1 ? 0 : RetryBackoff.after(failures - 1, random);
      episode.become(state.next(state.step(), failures, run + pause));
    }
  }

  /** Ends an episode without a backoff: the rule fires again once its condition has held. */
  public void again(Episode episode, long run) {
    episode.become(episode.state().over(0, run, run));
  }

  /**
   * Call when a user has cancelled the task. The rule then stays inactive until the problem ends.
   */
  public void cancelled(Episode episode) {
    episode.become(episode.state().in(Phase.FINISHED));
  }

  /** Call when the task of a finished episode was reopened. */
  public void reopened(Episode episode) {
    episode.become(episode.state().in(Phase.OPEN));
  }

  /** Why an episode's next action is delayed, and until when. */
  public record Held(Reason reason, long untilRun) {}

  /** Returns why it is too early for the next action; empty if it is not. */
  public Optional<Held> early(Episode episode, long run) {
    if (episode.trouble().isEmpty()) {
      return Optional.of(new Held(WaitCode.WAIT_TROUBLE_UNSEEN.reason(), Long.MAX_VALUE));
    }
    if (!episode.holdsNow()) {
      return Optional.of(new Held(WaitCode.WAIT_CONDITION_GONE.reason(), Long.MAX_VALUE));
    }
    if (!episode.heldLately()) {
      return Optional.of(new Held(WaitCode.WAIT_CONDITION_NEW.reason(), Long.MAX_VALUE));
    }
    if (run < episode.state().notBefore()) {
      Reason tried =
          WaitCode.WAIT_AFTER_FAILURE.reason().with("attempts", episode.state().failures());
      return Optional.of(new Held(tried, episode.state().notBefore()));
    }
    return Optional.empty();
  }

  /**
   * Returns the rate limit that delays the next action; empty if none does.
   *
   * @param dryRun whether the action is a dry run, to which no limit applies
   * @param alone whether no other node is reachable
   */
  public Optional<Held> held(Episode episode, boolean dryRun, boolean alone, long run) {
    if (dryRun) {
      return Optional.empty();
    }
    ActionName action = episode.action();
    return history
        .held(episode.rule().name(), action, precautions.apply(action), alone, run)
        .map(
            held ->
                new Held(
                    WaitCode.WAIT_LIMIT
                        .reason()
                        .with("of", held.what())
                        .with("limit", held.limit().text()),
                    held.untilRun()));
  }

  /**
   * Chooses another action if a limit holds the next one back for long: first the notification at
   * the end of the rule, if there is one, then the first action that is permitted.
   *
   * @return whether a fallback action was chosen
   */
  public boolean fallsBack(Episode episode, Held held, boolean alone, long run) {
    Optional<Integer> step = meanwhile(episode, held, alone, run);
    if (step.isEmpty()) {
      return false;
    }
    EpisodeState state = episode.state();
    boolean notifies = step.get() > state.step();
    long pause = notifies ? 0 : RetryBackoff.after(Math.max(1, state.failures()), random);
    long notBefore = Math.max(run, state.acted() + pause);
    episode.become(state.next(step.get(), state.failures(), notBefore));
    return true;
  }

  /** Returns the action that would run instead of one that is held back; empty if none would. */
  public Optional<ActionName> instead(Episode episode, Held held, boolean alone, long run) {
    return meanwhile(episode, held, alone, run).map(episode.rule().steps()::get);
  }

  private Optional<Integer> meanwhile(Episode episode, Held held, boolean alone, long run) {
    List<ActionName> steps = episode.rule().steps();
    int barred = Math.min(episode.state().step(), steps.size() - 1);
    if (held.untilRun() - run <= verifyMillis) {
      return Optional.empty();
    }
    boolean onlyNotifies = !anyChanges(steps.subList(barred + 1, steps.size()));
    if (!episode.notified && barred + 1 < steps.size() && onlyNotifies) {
      return Optional.of(barred + 1);
    }
    return IntStream.range(0, barred)
        .boxed()
        .filter(step -> mayChange(episode, steps.get(step), alone, run))
        .findFirst();
  }

  private boolean mayChange(Episode episode, ActionName action, boolean alone, long run) {
    Precautions needed = precautions.apply(action);
    return needed.changes()
        && history.held(episode.rule().name(), action, needed, alone, run).isEmpty();
  }

  /** Call when the action starts. */
  public void acts(Episode episode, boolean dryRun, long run, long boot) {
    ActionName action = episode.action();
    episode.notified = !precautions.apply(action).changes();
    if (!dryRun && precautions.apply(action).changes()) {
      history.add(new ActionRun(episode.rule().name(), action, run, false));
    }
    episode.become(episode.state().acts(run, boot));
  }

  /** What the end of an action means for its task. */
  public enum Ended {
    /** The task is done. */
    DONE,
    /** The task stays running until it is known whether the action helped. */
    VERIFIES,
    /** The attempt failed; another one follows. */
    FAILED
  }

  /** Call when the action ended. */
  public Ended ended(Episode episode, boolean done, boolean dryRun, long run) {
    boolean last = episode.state().step() + 1 >= episode.rule().steps().size();
    if (done && (dryRun || (last && !anyChanges(episode.rule().steps())))) {
      episode.become(episode.state().in(Phase.FINISHED));
      return Ended.DONE;
    }
    if (done && precautions.apply(episode.action()).changes()) {
      episode.become(episode.state().verifies(run));
      return Ended.VERIFIES;
    }
    advance(episode, run);
    return Ended.FAILED;
  }

  /**
   * Advances to the next step. Call when this action was a dry run but other steps may run for
   * real.
   */
  public Ended passed(Episode episode, long run) {
    advance(episode, run);
    return Ended.FAILED;
  }

  /** Advances to the next step. Call when this node permanently refuses the action. */
  public void refused(Episode episode, long run) {
    advance(episode, run);
  }

  /** Schedules a retry of the same action. Call when the action's target does not exist. */
  public Ended untried(Episode episode, long run) {
    EpisodeState state = episode.state();
    int failures = state.failures() + 1;
    episode.become(state.next(state.step(), failures, run + RetryBackoff.after(failures, random)));
    return Ended.FAILED;
  }

  private boolean anyChanges(List<ActionName> steps) {
    return steps.stream().anyMatch(step -> precautions.apply(step).changes());
  }

  /** Moves to the next action, or after the last one back to the last that changes something. */
  private void advance(Episode episode, long run) {
    EpisodeState state = episode.state();
    List<ActionName> steps = episode.rule().steps();
    boolean changed = precautions.apply(episode.action()).changes();
    int failures = state.failures() + (changed ? 1 : 0);
    if (state.step() + 1 < steps.size()) {
      boolean notifies = !changed || !precautions.apply(steps.get(state.step() + 1)).changes();
      long hold = Math.max(verifyMillis, episode.rule().trouble().hold().millis());
      long notBefore = notifies ? run : Math.max(run, state.acted() + hold);
      episode.become(state.next(state.step() + 1, failures, notBefore));
      return;
    }
    int again = steps.size() - 1;
    while (again > 0 && !precautions.apply(steps.get(again)).changes()) {
      again--;
    }
    int failed = anyChanges(steps) ? failures : failures + 1;
    long pause = RetryBackoff.after(Math.max(1, failed - again), random);
    episode.become(state.next(again, failed, run + pause));
  }

  /**
   * Call when an earlier process ended while the action ran. A restart of the machine was
   * successful if the machine has started again since.
   */
  public void interrupted(Episode episode, long run, long boot) {
    if (precautions.apply(episode.action()).restarts() && episode.state().boot() != boot) {
      episode.become(episode.state().verifies(run));
    } else {
      advance(episode, run);
    }
  }

  /** Returns how often the actions of a rule fixed its problem in the last week. */
  public int cures(Episode episode, long run) {
    return history.cures(episode.rule().name(), run);
  }
}
