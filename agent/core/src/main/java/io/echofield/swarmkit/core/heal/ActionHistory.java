package io.echofield.swarmkit.core.heal;

import io.echofield.swarmkit.core.id.ActionName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Records the actions of the last week, to enforce rate limits across restarts.
 *
 * <p>Times are running time, see {@link RunningTime}. Not thread-safe.
 */
public final class ActionHistory {
  /** How long an action run is retained. */
  static final long RETENTION_MILLIS = 7 * 86_400_000L;

  /** Maximum number of retained action runs. */
  static final int RUNS_MAX = 512;

  /** Maximum number of action runs that are stored on a full disk. */
  private static final int SHORT_RUNS_MAX = 96;

  /** Default rate limit for all rules of a node together. */
  public static final Allowance DEFAULT_NODE_LIMIT = new Allowance(6, 3_600_000);

  /** Limit for restarting a machine that can reach no other node. */
  static final Allowance ISOLATED_RESTART_LIMIT = new Allowance(1, 86_400_000);

  /** Label shown in place of an action name when the node-wide limit is reached. */
  public static final String NODE_LIMIT_LABEL = "all repairs of this node";

  private final List<ActionRun> actionRuns;

  /**
   * Rate limit for all rules together. A rule with no repair in the period may still run one.
   * Failed attempts count only against their own rule, so that they do not block other rules.
   */
  private final Allowance nodeLimit;

  ActionHistory(List<ActionRun> actionRuns, Allowance nodeLimit) {
    this.actionRuns = new ArrayList<>(actionRuns);
    this.nodeLimit = nodeLimit;
  }

  /** Returns the state without the older runs of frequent actions, for a full disk. */
  public static HealingState shorten(HealingState state) {
    ActionHistory history = new ActionHistory(state.actionRuns(), DEFAULT_NODE_LIMIT);
    while (history.actionRuns.size() > SHORT_RUNS_MAX) {
      history.actionRuns.remove(history.oldestOfMostFrequent());
    }
    return new HealingState(state.runMillis(), state.wallMillis(), state.episodes(), history.all());
  }

  List<ActionRun> all() {
    return List.copyOf(actionRuns);
  }

  void add(ActionRun past) {
    actionRuns.removeIf(old -> past.startRunMillis() - old.startRunMillis() > RETENTION_MILLIS);
    if (actionRuns.size() >= RUNS_MAX) {
      actionRuns.remove(oldestOfMostFrequent());
    }
    actionRuns.add(past);
  }

  /**
   * Returns the oldest run of the most frequent action. Evicting that run preserves the rate limits
   * of rare actions.
   */
  private ActionRun oldestOfMostFrequent() {
    SortedMap<ActionName, Integer> times = new TreeMap<>();
    actionRuns.forEach(past -> times.merge(past.action(), 1, Integer::sum));
    return actionRuns.stream()
        .max(Comparator.comparing(past -> times.get(past.action())))
        .orElseThrow();
  }

  /** Marks a rule's latest action as successful, or as unsuccessful if the problem returned. */
  void markLatest(String rule, boolean successful) {
    for (int i = actionRuns.size() - 1; i >= 0; i--) {
      ActionRun past = actionRuns.get(i);
      if (past.rule().equals(rule)) {
        actionRuns.set(i, new ActionRun(rule, past.action(), past.startRunMillis(), successful));
        return;
      }
    }
  }

  /** Returns how often a rule's actions fixed its problem within the last week. */
  int countSuccesses(String rule, long runMillis) {
    return (int)
        actionRuns.stream()
            .filter(past -> past.rule().equals(rule) && past.successful())
            .filter(past -> runMillis - past.startRunMillis() <= RETENTION_MILLIS)
            .count();
  }

  /** An exhausted rate limit, which permits the next action at {@code untilRunMillis}. */
  record ReachedLimit(String label, Allowance limit, long untilRunMillis) {}

  /** Returns the rate limit that delays an action the longest; empty if the action may start. */
  Optional<ReachedLimit> blockingLimit(
      String rule, ActionName action, Precautions precautions, boolean isolated, long runMillis) {
    if (!precautions.makesChanges()) {
      return Optional.empty();
    }
    List<Long> same = new ArrayList<>();
    List<Long> counted = new ArrayList<>();
    boolean isFirstOfRule = nodeLimit.times() > 0;
    for (ActionRun past : actionRuns) {
      boolean own = past.rule().equals(rule);
      if (own || past.successful()) {
        counted.add(past.startRunMillis());
      }
      isFirstOfRule &= !own || runMillis - past.startRunMillis() >= nodeLimit.millis();
      if (past.action().equals(action)) {
        same.add(past.startRunMillis());
      }
    }
    Optional<ReachedLimit> held =
        checkLimit(
            same,
            ISOLATED_RESTART_LIMIT,
            isolated && precautions.restartsMachine(),
            action.text(),
            runMillis);
    for (Allowance limit : precautions.limits()) {
      held = laterOf(held, checkLimit(same, limit, true, action.text(), runMillis));
    }
    return laterOf(
        held, checkLimit(counted, nodeLimit, !isFirstOfRule, NODE_LIMIT_LABEL, runMillis));
  }

  private static Optional<ReachedLimit> checkLimit(
      List<Long> runs, Allowance limit, boolean applies, String label, long runMillis) {
    if (!applies) {
      return Optional.empty();
    }
    if (limit.times() == 0) {
      return Optional.of(new ReachedLimit(label, limit, Long.MAX_VALUE));
    }
    int first = runs.size() - limit.times();
    return first >= 0 && runMillis - runs.get(first) < limit.millis()
        ? Optional.of(new ReachedLimit(label, limit, runs.get(first) + limit.millis()))
        : Optional.empty();
  }

  private static Optional<ReachedLimit> laterOf(
      Optional<ReachedLimit> one, Optional<ReachedLimit> other) {
    boolean second =
        other.isPresent()
            && (one.isEmpty() || other.get().untilRunMillis() > one.get().untilRunMillis());
    return second ? other : one;
  }
}
