package io.echofield.swarmkit.app.settings.explain;

import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.check.host.LocalService;
import io.echofield.swarmkit.check.host.NamedCheck;
import io.echofield.swarmkit.core.heal.Allowance;
import io.echofield.swarmkit.core.heal.Hold;
import io.echofield.swarmkit.core.heal.Precautions;
import io.echofield.swarmkit.core.heal.Rule;
import io.echofield.swarmkit.core.heal.Term;
import io.echofield.swarmkit.core.health.Comparison;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.ActionCatalog;
import io.echofield.swarmkit.remedy.PrecautionPolicy;
import io.echofield.swarmkit.remedy.host.PowerHandler;
import io.echofield.swarmkit.remedy.host.RestartHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds rules that are valid but do harm. It reports only what is certain: a warning about a good
 * rule teaches people to ignore all of them.
 */
final class HarmWarnings {
  private static final long DAY_MILLIS = 86_400_000;

  /**
   * The handlers that should never run on a healthy machine. Commands are excluded, since they may
   * serve any purpose.
   */
  private static final Set<String> REPAIR_HANDLERS =
      Set.of(
          RestartHandler.NAME,
          PowerHandler.REBOOT,
          PowerHandler.POWEROFF,
          ActionCatalog.CLEAN_DIRECTORY);

  private static final Set<String> POWER_HANDLERS =
      Set.of(PowerHandler.REBOOT, PowerHandler.POWEROFF);

  /**
   * Maximum reboots a day, as allowed by the shortest default interval between reboots. More are
   * treated as a reboot loop.
   */
  private static final long REBOOTS_A_DAY_MAX = perDay(Precautions.RESTART_LIMITS.getFirst());

  private final Settings settings;
  private final HealthyReadings healthyReadings;
  private final Function<ActionName, Optional<Action>> actions;
  private final PrecautionPolicy policy;

  /**
   * Creates an instance.
   *
   * @param actions finds an action by its name
   */
  HarmWarnings(
      Settings settings,
      HealthyReadings healthyReadings,
      Function<ActionName, Optional<Action>> actions,
      PrecautionPolicy policy) {
    this.settings = settings;
    this.healthyReadings = healthyReadings;
    this.actions = actions;
    this.policy = policy;
  }

  /** Returns one line for each problem, the worst last. */
  List<String> of(Rule rule) {
    List<String> lines = new ArrayList<>();
    List<Action> repairs = repairs(rule);
    Optional<Action> first =
        repairs.stream().findFirst().filter(action -> REPAIR_HANDLERS.contains(action.handler()));
    if (first.isPresent() && healthyReadings.alwaysTriggers(rule)) {
      return List.of(firesWhenHealthyWarning(rule, first.get()));
    }
    first.flatMap(action -> singleSampleWarning(rule, action)).ifPresent(lines::add);
    first
        .filter(action -> POWER_HANDLERS.contains(action.handler()))
        .flatMap(action ->
            earlyShutdownWarning(rule, action).or(() -> rebootForServiceWarning(rule, repairs)))
        .ifPresent(lines::add);
    repairs.stream()
        .filter(action -> action.handler().equals(PowerHandler.REBOOT))
        .findFirst()
        .flatMap(this::rebootLoopWarning)
        .ifPresent(lines::add);
    return List.copyOf(lines);
  }

  /** The actions of a rule that change something. */
  private List<Action> repairs(Rule rule) {
    return rule.steps().stream()
        .flatMap(step -> actions.apply(step).stream())
        .filter(action -> policy.precautions(action).makesChanges())
        .toList();
  }

  private static String firesWhenHealthyWarning(Rule rule, Action action) {
    String condition = rule.terms().stream().map(Term::text).collect(Collectors.joining(" and "));
    return "this rule would "
        + effect(action)
        + " while all is well, because `"
        + condition
        + "` is then true"
        + opposite(rule.trouble()).map(text -> "; did you mean `" + text + "`?").orElse("");
  }

  private static String effect(Action action) {
    return action.handler().equals(ActionCatalog.CLEAN_DIRECTORY)
        ? "delete files"
        : ActionText.of(action);
  }

  /** Returns the term with its comparison reversed; empty if no reading could satisfy it. */
  private static Optional<String> opposite(Term term) {
    Optional<CheckTerm> up = CheckTerm.of(term).filter(CheckTerm::isUp);
    if (up.isPresent()) {
      return Optional.of(Term.down(up.get().check(), term.hold()).text());
    }
    Comparison reversed =
        switch (term.comparison()) {
          case LESS -> Comparison.GREATER;
          case GREATER -> Comparison.LESS;
          case LESS_OR_EQUAL -> Comparison.GREATER_OR_EQUAL;
          case GREATER_OR_EQUAL -> Comparison.LESS_OR_EQUAL;
        };
    boolean isPossible =
        term.thresholdMilli() > 0
            && (!term.reading().endsWith("_pct") || term.thresholdMilli() < 100_000);
    return isPossible
        ? Optional.of(
            term.reading() + " " + reversed.symbol() + " " + Reading.decimal(term.thresholdMilli()))
        : Optional.empty();
  }

  /**
   * Warns if a rule acts on a single sample of a noisy reading: a network reply may be lost, and
   * load has peaks.
   */
  private Optional<String> singleSampleWarning(Rule rule, Action action) {
    Term trouble = rule.trouble();
    boolean isNoisy =
        trouble.reading().equals("load1")
            || settings.checks().named().stream()
                .filter(check -> check.subject().kind().equals("reach"))
                .map(NamedCheck::name)
                .anyMatch(name ->
                    trouble.reading().equals(name + "_ms")
                        || trouble.reading().equals(name + Term.UP));
    return isNoisy
            && rule.terms().stream().allMatch(term -> term.hold().equals(Hold.NOW))
            && !action.handler().equals(ActionCatalog.CLEAN_DIRECTORY)
        ? Optional.of(
            "one bad reading is enough to "
                + effect(action)
                + "; write `"
                + trouble.text()
                + " for "
                + Hold.USUAL.text()
                + "`")
        : Optional.empty();
  }

  /**
   * Warns if a rule reboots or powers off the machine before another rule could repair the same
   * failure.
   */
  private Optional<String> earlyShutdownWarning(Rule rule, Action action) {
    return milderRules(rule)
        .filter(other -> millis(rule.trouble().hold()) <= millis(other.trouble().hold()))
        .flatMap(other -> firstRepair(other).stream())
        .findFirst()
        .map(milder ->
            "another rule would "
                + effect(milder)
                + " for the same fault, but this one may "
                + effect(action)
                + " first; write one rule with both actions, this one last");
  }

  /**
   * Returns the other rules with the same trigger whose first repair is neither a reboot nor a
   * power-off.
   */
  private Stream<Rule> milderRules(Rule rule) {
    return settings.remediation().rules().stream()
        .filter(other -> !other.name().equals(rule.name()))
        .filter(other -> isSame(rule.trouble(), other.trouble()))
        .filter(other -> rule.terms().size() == 1 && other.terms().size() == 1)
        .filter(other ->
            firstRepair(other)
                .filter(step -> !POWER_HANDLERS.contains(step.handler()))
                .isPresent());
  }

  private Optional<Action> firstRepair(Rule rule) {
    return repairs(rule).stream().findFirst();
  }

  private static boolean isSame(Term one, Term other) {
    return one.reading().equals(other.reading())
        && one.comparison() == other.comparison()
        && one.thresholdMilli() == other.thresholdMilli();
  }

  private long millis(Hold hold) {
    return hold.millis() > 0 ? hold.millis() : hold.cycles() * settings.healthIntervalMillis();
  }

  /** Warns if a reboot is the only repair for a service that could simply be restarted. */
  private Optional<String> rebootForServiceWarning(Rule rule, List<Action> repairs) {
    Term trouble = rule.trouble();
    boolean onlyReboots =
        rule.terms().size() == 1
            && repairs.stream().allMatch(action -> action.handler().equals(PowerHandler.REBOOT))
            && milderRules(rule).findAny().isEmpty();
    if (!onlyReboots) {
      return Optional.empty();
    }
    return settings.checks().named().stream()
        .filter(check -> isSame(trouble, Term.down(check.name(), trouble.hold())))
        .flatMap(check ->
            check.subject() instanceof LocalService local
                ? Stream.of(local.service())
                : Stream.<String>empty())
        .findFirst()
        .map(service ->
            "this reboots the whole machine for one service; try the service first: `do: [{restart: "
                + service
                + "}, reboot]`");
  }

  /** Warns if the configured rate limits permit a reboot loop. */
  private Optional<String> rebootLoopWarning(Action reboot) {
    long most =
        policy.precautions(reboot).limits().stream()
            .mapToLong(HarmWarnings::perDay)
            .min()
            .orElse(REBOOTS_A_DAY_MAX);
    return most > REBOOTS_A_DAY_MAX
        ? Optional.of(
            "remediation.limits permits "
                + most
                + " reboots a day, so a persistent problem causes a reboot loop; "
                + "write `2 per day`")
        : Optional.empty();
  }

  private static long perDay(Allowance limit) {
    return limit.times() * Math.max(1, DAY_MILLIS / limit.millis());
  }
}
