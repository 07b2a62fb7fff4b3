package io.echofield.swarmkit.core.heal;

import io.echofield.swarmkit.core.id.ActionName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The actions of the last week, for limits that a restart does not reset.
 *
 * <p>Times are running time, see {@link RunningTime}. One thread.
 */
public final class ActionHistory {
  /** Older ones are forgotten. */
  static final long KEPT_MILLIS = 7 * 86_400_000L;

  /** Most deeds. */
  static final int KEPT_MAX = 512;

  /** Default of {@link #all}. */
  public static final Allowance NODE = new Allowance(6, 3_600_000);

  /** Limit for restarting a machine that can reach no other node. */
  static final Allowance ALONE = new Allowance(1, 86_400_000);

  /** Names the limit of all rules together, in place of an action. */
  public static final String ALL = "all repairs of this node";

  private final List<ActionRun> actionRuns;

  /**
   * Limit of all rules together. A rule that had no repair in that time may still have one, and
   * attempts that did not help count only for their own rule: they must not hold others back.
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

  /** Returns the oldest deed of the most frequent action, so that rare ones keep their limits. */
  private ActionRun oldestOfMost() {
    SortedMap<ActionName, Integer> times = new TreeMap<>();
    actionRuns.forEach(past -> times.merge(past.action(), 1, Integer::sum));
    return actionRuns.stream()
        .max(Comparator.comparing(past -> times.get(past.action())))
        .orElseThrow();
  }

  /** Marks the newest action of a rule as successful, or as not if the trouble returned. */
  void mark(String rule, boolean cured) {
    for (int i = actionRuns.size() - 1; i >= 0; i--) {
      ActionRun past = actionRuns.get(i);
      if (past.rule().equals(rule)) {
        actionRuns.set(i, new ActionRun(rule, past.action(), past.run(), cured));
        return;
      }
    }
  }

  /** Returns how often a rule's actions helped within the last week. */
  int cures(String rule, long run) {
    return (int)
        actionRuns.stream()
            .filter(past -> past.rule().equals(rule) && past.cured())
            .filter(past -> run - past.run() <= KEPT_MILLIS)
            .count();
  }

  /** A limit that is reached. {@code untilRun}: when it permits the next action. */
  record Held(String what, Allowance limit, long untilRun) {}

  /** Returns the limit that holds an action back the longest; empty if it may start. */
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
