package io.echofield.swarmkit.api.rule;

import io.echofield.swarmkit.core.heal.ActionRun;
import io.echofield.swarmkit.core.heal.Episode;
import io.echofield.swarmkit.core.heal.EpisodeState.Phase;
import io.echofield.swarmkit.core.heal.Healer;
import io.echofield.swarmkit.core.heal.HealingState;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.RepairNote;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.core.text.WaitCode;
import io.echofield.swarmkit.core.time.WallTime;
import io.echofield.swarmkit.machine.ThisUser;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Explains what this node's rules are doing, waiting for, and have done. Called on the driver
 * thread.
 */
public final class RuleReasons {
  private static final long WEEK_MILLIS = 7 * 86_400_000L;

  /** Number of successful repairs per week that suggests that the root cause persists. */
  private static final int FREQUENT_REPAIRS_MIN = 3;

  private final SwarmNode node;
  private final Healer healer;
  private final long nowMillis;
  private final HealingState state;

  public RuleReasons(SwarmNode node, long nowMillis) {
    this.node = node;
    this.healer = node.healer();
    this.nowMillis = nowMillis;
    this.state = node.healingState();
  }

  public Reason of(Episode episode) {
    long acted = state.runMillis() - episode.state().lastActionMillis();
    Reason reason =
        switch (episode.phase()) {
          case CALM -> idleReason(episode);
          case OPEN ->
              localWaitReason(episode)
                  .map(why -> waitReason(episode, why))
                  .orElseGet(RuleCode.RULE_WAITS::reason);
          case ACTS -> RuleCode.RULE_ACTS.reason();
          case VERIFIES ->
              RuleCode.RULE_VERIFIES
                  .reason()
                  .withSpan("ago", acted)
                  .withSpan("in", healer.verifyMillis() - acted);
          case FINISHED ->
              task(episode)
                  .flatMap(RepairNote::dryRunResult)
                  .map(would ->
                      RuleCode.RULE_REHEARSED
                          .reason()
                          .with("would", would)
                          .with(
                              "mode",
                              node.whyPassive(episode).orElseGet(WaitCode.DRY_RUN_OF_NODE::reason)))
                  .orElseGet(RuleCode.RULE_RESTS::reason);
        };
    return reason
        .with("action", reason.text("action").isEmpty() ? episode.action().text() : "")
        .with("trouble", episode.rule().trouble().text())
        .with("task", episode.task().map(TaskKey::brief).orElse(""));
  }

  /** Returns a reason if repairs wait because most nodes have the same problem. */
  public Optional<Reason> widespreadProblem() {
    return healer.episodes().stream()
        .map(this::of)
        .filter(reason -> reason.is(RuleCode.RULE_SHARED_TROUBLE))
        .findFirst();
  }

  /**
   * Returns a reason for each rule that is acting, waiting, in a dry run, or repairing often. Rules
   * that wait for approval are omitted, and those that wait because most nodes have the same
   * problem share one reason.
   */
  public List<Reason> summary() {
    List<Reason> all = new ArrayList<>(widespreadProblem().stream().toList());
    for (Episode episode : healer.episodes()) {
      Reason reason = of(episode);
      boolean hasNotified =
          reason.is(RuleCode.RULE_RESTS)
              && task(episode).filter(task -> task.status() == TaskStatus.DONE).isPresent();
      boolean isElsewhere =
          reason.is(RuleCode.RULE_ASKS) || reason.is(RuleCode.RULE_SHARED_TROUBLE);
      if (episode.phase() != Phase.CALM && !hasNotified && !isElsewhere) {
        all.add(reason);
      }
    }
    healer.episodes().forEach(episode -> frequentRepairs(episode).ifPresent(all::add));
    return all;
  }

  private Optional<TaskView> task(Episode episode) {
    return episode.task().flatMap(node.ledger()::task);
  }

  private Optional<Reason> localWaitReason(Episode episode) {
    return episode.task().flatMap(node::waitReason);
  }

  private Reason idleReason(Episode episode) {
    long pause = episode.state().notBefore() - state.runMillis();
    if (pause > 0) {
      return RuleCode.RULE_FLAPS.reason().withSpan("in", pause);
    } else if (episode.problemPresent().filter(there -> !there).isPresent()) {
      return RuleCode.RULE_CALM.reason();
    } else if (episode.remainingUntilFiring() > 0) {
      return episode.rule().trouble().hold().millis() > 0
          ? RuleCode.RULE_COUNTS_TIME.reason().withSpan("in", episode.remainingUntilFiring())
          : RuleCode.RULE_COUNTS_CHECKS.reason().with("checks", episode.remainingUntilFiring());
    }
    return episode
        .unmetTerm()
        .map(term -> RuleCode.RULE_LACKS_TERM.reason().with("term", term.text()))
        .orElseGet(RuleCode.RULE_YIELDS::reason);
  }

  /**
   * Explains why a rule is waiting. {@code localReason} is why this node does not start the rule's
   * task.
   */
  private Reason waitReason(Episode episode, Reason localReason) {
    if (localReason.is(WaitCode.WAIT_APPROVAL)) {
      return RuleCode.RULE_ASKS.reason();
    } else if (localReason.is(WaitCode.WAIT_OTHERS_UNWELL)) {
      return new Reason(RuleCode.RULE_SHARED_TROUBLE, localReason.fields());
    }
    Optional<Healer.Delay> longest = longestDelay(episode, localReason);
    Reason why = longest.map(Healer.Delay::reason).orElse(localReason);
    Optional<ActionName> instead =
        longest.flatMap(held -> healer.fallbackAction(episode, held, true, state.runMillis()));
    if (instead.isPresent()) {
      return RuleCode.RULE_WAITS.reason().with("here", why).with("action", instead.get().text());
    }
    // An unprivileged service acts through the root helper, which also applies the rate limit to
    // tasks that users add.
    RuleCode limit = ThisUser.isRoot() ? RuleCode.RULE_AT_LIMIT : RuleCode.RULE_AT_ROOTS_LIMIT;
    Reason waits =
        (why.is(WaitCode.WAIT_LIMIT) ? limit : RuleCode.RULE_WAITS).reason().with("here", why);
    return longest
        .map(held -> waits.withSpan("in", held.untilRunMillis() - state.runMillis()))
        .orElse(waits);
  }

  /**
   * Returns the longest delay of the rule's action, if a pause or rate limit is currently holding
   * the action back.
   */
  private Optional<Healer.Delay> longestDelay(Episode episode, Reason localReason) {
    List<Healer.Delay> timed =
        Stream.of(
                healer.readinessDelay(episode, state.runMillis()),
                healer.rateLimitDelay(episode, false, false, state.runMillis()),
                healer.rateLimitDelay(episode, false, true, state.runMillis()))
            .flatMap(Optional::stream)
            .filter(held -> held.untilRunMillis() < Long.MAX_VALUE)
            .toList();
    return timed.stream().map(Healer.Delay::reason).anyMatch(localReason::equals)
        ? timed.stream().max(Comparator.comparingLong(Healer.Delay::untilRunMillis))
        : Optional.empty();
  }

  /** Returns a reason if the rule repaired its problem many times in the last week. */
  public Optional<Reason> frequentRepairs(Episode episode) {
    int cures = healer.countSuccesses(episode, state.runMillis());
    Reason often = RuleCode.RULE_REPAIRS_OFTEN.reason().with("times", cures);
    return cures < FREQUENT_REPAIRS_MIN
        ? Optional.empty()
        : Optional.of(often.with("trouble", episode.rule().trouble().text()));
  }

  /** Returns how often each action of the rule helped in the last week. */
  public List<Reason> actionOutcomes(Episode episode) {
    List<Reason> tried = new ArrayList<>();
    actionRuns().stream()
        .filter(past -> past.rule().equals(episode.rule().name()))
        .collect(
            Collectors.groupingBy(past -> past.action().text(), TreeMap::new, Collectors.toList()))
        .forEach((action, actionRuns) ->
            tried.add(
                withLastRepairAge(
                    successRate(action, countSuccesses(actionRuns), actionRuns.size()),
                    actionRuns)));
    return tried;
  }

  /** Counts all repairs of the last week. */
  public Reason weeklySummary() {
    List<ActionRun> actionRuns = actionRuns();
    Reason week = RuleCode.WEEK_WITH_REPAIRS.reason().with("tried", actionRuns.size());
    return actionRuns.isEmpty()
        ? RuleCode.WEEK_WITHOUT_REPAIRS.reason()
        : withLastRepairAge(week.with("helped", countSuccesses(actionRuns)), actionRuns);
  }

  /** Returns the repairs of the last week whose outcome is known. */
  private List<ActionRun> actionRuns() {
    List<ActionRun> actionRuns = new ArrayList<>(state.actionRuns());
    for (Episode episode : healer.episodes()) {
      if (episode.phase() == Phase.ACTS || episode.phase() == Phase.VERIFIES) {
        state.actionRuns().stream()
            .filter(past -> past.rule().equals(episode.rule().name()))
            .max(Comparator.comparingLong(ActionRun::startRunMillis))
            .ifPresent(actionRuns::remove);
      }
    }
    actionRuns.removeIf(past -> state.runMillis() - past.startRunMillis() > WEEK_MILLIS);
    return actionRuns;
  }

  private static long countSuccesses(List<ActionRun> actionRuns) {
    return actionRuns.stream().filter(ActionRun::successful).count();
  }

  static Reason successRate(String action, long helped, long tried) {
    RuleCode code =
        tried == 1 && helped == 1 ? RuleCode.ACTION_HELPED_ONCE : RuleCode.ACTION_HELPED;
    return code.reason().with("action", action).with("helped", helped).with("tried", tried);
  }

  private Reason withLastRepairAge(Reason reason, List<ActionRun> actionRuns) {
    long ago = state.runMillis() - actionRuns.getLast().startRunMillis();
    return withLastRepairAge(reason, state.wallMillis() - ago, nowMillis);
  }

  /** Adds how long ago the last repair was, unless the clock was not set then. */
  static Reason withLastRepairAge(Reason reason, long wallMillis, long nowMillis) {
    return WallTime.isPlausible(wallMillis)
        ? reason.withSpan("ago", nowMillis - wallMillis)
        : reason;
  }
}
