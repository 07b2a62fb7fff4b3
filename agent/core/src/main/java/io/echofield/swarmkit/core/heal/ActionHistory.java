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
  static final long KEPT_MILLIS = 7 * 86_400_000L;

  /** Maximum number of retained action runs. */
  static final int KEPT_MAX = 512;

  /** Default rate limit for all rules of a node together. */
  public static final Allowance NODE = new Allowance(6, 3_600_000);

  /** Limit for restarting a machine that can reach no other node. */
  static final Allowance ALONE = new Allowance(1, 86_400_000);

  /** Label shown in place of an action name when the node-wide limit is reached. */
  public static final String ALL = "all repairs of this node";

  private final List<ActionRun> actionRuns;

  /**
   * Rate limit for all rules together. A rule with no repair in the period may still run one.
   * Failed attempts count only against their own rule, so that they do not block other rules.
   */
  private final Allowance all;

  ActionHistory(List<ActionRun> actionRuns, Allowance all) {
    this.actionRuns = new ArrayList<>(actionRuns);
    this.all = all;
  }

  List<ActionRun> all() {
    return List.copyOf(actionRuns);
  }

  void add(ActionRun past) {
    actionRuns.removeIf(old -> past.run() - old.run() > KEPT_MILLIS);
    if (actionRuns.size() >= KEPT_MAX) {
      actionRuns.remove(oldestOfMost());
    }
    actionRuns.add(past);
  }

  /** Returns the oldest run of the most frequent action, so that rare ones keep their limits. */
  private ActionRun oldestOfMost() {
    SortedMap<ActionName, Integer> times = new TreeMap<>();
    actionRuns.forEach(past -> times.merge(past.action(), 1, Integer::sum));
    return actionRuns.stream()
        .max(Comparator.comparing(past -> times.get(past.action())))
        .orElseThrow();
  }

  /** Marks a rule's latest action as successful, or as unsuccessful if the problem returned. */
  void mark(String rule, boolean cured) {
    for (int i = actionRuns.size() - 1; i >= 0; i--) {
      ActionRun past = actionRuns.get(i);
      if (past.rule().equals(rule)) {
        actionRuns.set(i, new ActionRun(rule, past.action(), past.run(), cured));
        return;
      }
    }
  }

  /** Returns how often a rule's actions fixed its problem within the last week. */
  int cures(String rule, long run) {
    return (int)
        actionRuns.stream()
            .filter(past -> past.rule().equals(rule) && past.cured())
            .filter(past -> run - past.run() <= KEPT_MILLIS)
            .count();
  }

  /** A limit that is reached. {@code untilRun}: when it permits the next action. */
  record Held(String what, Allowance limit, long untilRun) {}

  /** Returns the rate limit that delays an action the longest; empty if the action may start. */
  Optional<Held> held(
      String rule, ActionName action, Precautions precautions, boolean alone, long run) {
    if (!precautions.changes()) {
      return Optional.empty();
    }
    List<Long> same = new ArrayList<>();
    List<Long> counted = new ArrayList<>();
    boolean itsFirst = all.times() > 0;
    for (ActionRun past : actionRuns) {
      boolean own = past.rule().equals(rule);
      if (own || past.cured()) {
        counted.add(past.run());
      }
      itsFirst &= !own || run - past.run() >= all.millis();
      if (past.action().equals(action)) {
        same.add(past.run());
      }
    }
    Optional<Held> held = over(same, ALONE, alone && precautions.restarts(), action.text(), run);
    for (Allowance limit : precautions.limits()) {
      held = later(held, over(same, limit, true, action.text(), run));
    }
    return later(held, over(counted, all, !itsFirst, ALL, run));
  }

  private static Optional<Held> over(
      List<Long> runs, Allowance limit, boolean applies, String what, long run) {
    if (!applies) {
      return Optional.empty();
    }
    if (limit.times() == 0) {
      return Optional.of(new Held(what, limit, Long.MAX_VALUE));
    }
    int first = runs.size() - limit.times();
    return first >= 0 && run - runs.get(first) < limit.millis()
        ? Optional.of(new Held(what, limit, runs.get(first) + limit.millis()))
        : Optional.empty();
  }

  private static Optional<Held> later(Optional<Held> one, Optional<Held> other) {
    boolean second =
        other.isPresent() && (one.isEmpty() || other.get().untilRun() > one.get().untilRun());
    return second ? other : one;
  }
}
