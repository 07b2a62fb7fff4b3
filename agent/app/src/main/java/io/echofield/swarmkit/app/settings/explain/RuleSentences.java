package io.echofield.swarmkit.app.settings.explain;

import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.plugins.Plugins;
import io.echofield.swarmkit.core.heal.Allowance;
import io.echofield.swarmkit.core.heal.Hold;
import io.echofield.swarmkit.core.heal.Precautions;
import io.echofield.swarmkit.core.heal.Rule;
import io.echofield.swarmkit.core.heal.Term;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.time.Spans;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.ActionCatalog;
import io.echofield.swarmkit.remedy.PrecautionPolicy;
import io.echofield.swarmkit.remedy.RemedyMode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains the rules of a configuration in sentences. Has no side effects. */
public final class RuleSentences {
  private static final long HOUR_MILLIS = 3_600_000;

  private final Settings settings;
  private final PrecautionPolicy policy;
  private final Plugins plugins = Plugins.find();
  private final RuleWarnings warnings;
  private final HarmWarnings harmWarnings;

  public RuleSentences(Settings settings) {
    this.settings = settings;
    this.policy = new PrecautionPolicy(settings.remediation().repairs().limits());
    HealthyReadings healthy = new HealthyReadings(settings.checks().named());
    this.warnings = new RuleWarnings(settings.checks().named(), healthy, plugins);
    this.harmWarnings = new HarmWarnings(settings, healthy, this::action, policy);
  }

  /**
   * A human-readable explanation of a rule.
   *
   * @param condition the condition in configuration syntax, with the full names of readings
   * @param sentence a description of the rule's condition and actions
   * @param limits the rule's rate limits
   * @param warnings the reasons why the rule may never fire or never help
   * @param dangers the ways in which the rule may do harm
   */
  public record Explanation(
      String rule,
      String condition,
      String sentence,
      String limits,
      List<String> warnings,
      List<String> dangers) {
    public Explanation {
      warnings = List.copyOf(warnings);
      dangers = List.copyOf(dangers);
    }

    public String text() {
      return sentence + " " + limits;
    }

    /** Returns the explanation as a JSON document. */
    public Map<String, Object> document() {
      return new Row()
          .with("rule", rule)
          .with("condition", condition)
          .with("text", text())
          .with("warnings", Stream.concat(warnings.stream(), dangers.stream()).toList());
    }
  }

  /** Returns an explanation of each rule, in configuration order. */
  public List<Explanation> rules() {
    return settings.remediation().rules().stream().map(this::explain).toList();
  }

  private Explanation explain(Rule rule) {
    List<Action> steps = rule.steps().stream().flatMap(step -> action(step).stream()).toList();
    return new Explanation(
        rule.name(),
        rule.condition(),
        whenClause(rule) + ": " + steps(rule) + "." + ownMode(rule),
        limits(rule),
        warnings.of(rule, steps),
        harmWarnings.of(rule));
  }

  /** Returns a sentence about the rule's own mode; empty if it uses the node's mode. */
  private String ownMode(Rule rule) {
    RemedyMode mode = settings.remediation().repairs().modes().get(rule.name());
    return mode == null || mode == settings.remediation().mode()
        ? ""
        : switch (mode) {
          case OFF -> " This rule is off.";
          case DRY_RUN -> " This rule only says what it would do.";
          case APPROVE -> " This rule waits for your approval.";
          case AUTO -> " This rule acts, whatever the mode of the others.";
        };
  }

  /**
   * Describes the rate limits of all rule actions in one sentence; empty if there are no repair
   * actions.
   */
  public Optional<String> limits() {
    Map<List<Allowance>, Set<String>> byLimit = new LinkedHashMap<>();
    settings.remediation().rules().stream()
        .flatMap(rule -> rule.steps().stream())
        .filter(step -> precautions(step).makesChanges())
        .forEach(step ->
            byLimit
                .computeIfAbsent(precautions(step).limits(), limit -> new LinkedHashSet<>())
                .add(action(step).map(RuleSentences::name).orElse(step.text())));
    Set<String> withDefaultLimit = byLimit.remove(Precautions.DEFAULT_LIMITS);
    List<String> parts = new ArrayList<>();
    byLimit.forEach((limit, names) -> parts.add(String.join(" and ", names) + " " + text(limit)));
    if (withDefaultLimit != null) {
      parts.add(
          (parts.isEmpty() ? "each action " : "any other action ")
              + text(Precautions.DEFAULT_LIMITS));
    }
    return parts.isEmpty()
        ? Optional.empty()
        : Optional.of("At most: " + String.join("; ", parts) + ".");
  }

  /** Returns a short description of an action. Cleaning has none, so the action's name is used. */
  private static String name(Action action) {
    return action.handler().equals(ActionCatalog.CLEAN_DIRECTORY)
        ? action.name().text()
        : ActionText.of(action);
  }

  /** Describes the rate limit shared by all rules; empty if no rule has a repair action. */
  public Optional<String> sharedLimit() {
    boolean repairs =
        settings.remediation().rules().stream()
            .flatMap(rule -> rule.steps().stream())
            .anyMatch(step -> precautions(step).makesChanges());
    Allowance all = settings.remediation().repairs().all();
    String most =
        all.times() == 0
            ? "none"
            : "at most "
                + all.times()
                + " repairs"
                + periodText(all.millis())
                + ", then one for each rule; one at a time";
    return repairs ? Optional.of("All rules together: " + most + ".") : Optional.empty();
  }

  /**
   * Returns a sentence on how the remediation mode affects the rules; empty if there are no rules.
   */
  public Optional<String> mode() {
    RemedyMode mode = settings.remediation().mode();
    return settings.remediation().rules().isEmpty()
        ? Optional.empty()
        : Optional.of("Mode " + mode.word() + ": " + meaning(mode) + ".");
  }

  private static String meaning(RemedyMode mode) {
    return switch (mode) {
      case OFF -> "rules do nothing; to let them act, set remediation.mode: auto";
      case DRY_RUN ->
          "rules only say what they would do, but orders run; to let rules act, set"
              + " remediation.mode: auto";
      case APPROVE -> "each repair waits until somebody types: echofield task approve ID";
      case AUTO -> "rules start their actions";
    };
  }

  private String whenClause(Rule rule) {
    List<String> terms = new ArrayList<>();
    rule.terms().forEach(term -> terms.add(text(term)));
    return "When " + String.join(" and ", terms);
  }

  /** Describes a term, such as {@code web has been down for 3 checks (6 s)}. */
  private String text(Term term) {
    return term.hold().equals(Hold.NOW)
        ? subject(term) + " is " + state(term)
        : subject(term) + " has been " + state(term) + " " + text(term.hold());
  }

  private static String subject(Term term) {
    return CheckTerm.of(term).map(CheckTerm::check).orElse(term.reading());
  }

  private static String state(Term term) {
    Optional<CheckTerm> check = CheckTerm.of(term);
    if (check.isPresent()) {
      return check.get().isUp() ? "up" : "down";
    }
    String limit = Reading.decimal(term.thresholdMilli());
    return switch (term.comparison()) {
      case LESS -> "below " + limit;
      case GREATER -> "above " + limit;
      case LESS_OR_EQUAL -> limit + " or less";
      case GREATER_OR_EQUAL -> limit + " or more";
    };
  }

  private String text(Hold hold) {
    if (hold.millis() > 0) {
      return "for " + Spans.exact(hold.millis());
    }
    String time = " (" + Spans.exact(hold.of() * settings.healthIntervalMillis()) + ")";
    return hold.of() == hold.cycles()
        ? "for " + hold.cycles() + " checks" + time
        : "in " + hold.cycles() + " of " + hold.of() + " checks" + time;
  }

  private String steps(Rule rule) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < rule.steps().size(); i++) {
      if (i > 0) {
        text.append(stepSeparator(rule, rule.steps().get(i - 1), rule.steps().get(i)));
      }
      ActionName step = rule.steps().get(i);
      text.append(action(step).map(ActionText::of).orElse(step.text()));
    }
    return text.toString();
  }

  private String stepSeparator(Rule rule, ActionName before, ActionName after) {
    if (!precautions(before).makesChanges()) {
      return ", then ";
    }
    long verify = settings.remediation().repairs().verifyMillis();
    long hold = precautions(after).makesChanges() ? rule.trouble().hold().millis() : 0;
    return "; if that does not help within " + Spans.exact(Math.max(verify, hold)) + ": ";
  }

  /** Describes a rule's rate limits, grouping actions that have the same limits. */
  private String limits(Rule rule) {
    Map<List<Allowance>, List<String>> byLimit = new LinkedHashMap<>();
    for (ActionName step : rule.steps().stream().distinct().toList()) {
      Precautions precautions = precautions(step);
      if (precautions.makesChanges()) {
        String what = action(step).map(ActionText::of).orElse(step.text());
        byLimit.computeIfAbsent(precautions.limits(), limit -> new ArrayList<>()).add(what);
      }
    }
    if (byLimit.isEmpty()) {
      return "Once, until the condition clears.";
    } else if (byLimit.size() == 1) {
      String each = byLimit.values().iterator().next().size() == 1 ? "" : "Each at most ";
      String limit = text(byLimit.keySet().iterator().next());
      return (each.isEmpty() ? "At most " : each) + limit + ".";
    }
    return byLimit.entrySet().stream()
        .map(same -> String.join(" and ", same.getValue()) + " " + text(same.getKey()))
        .collect(Collectors.joining("; ", "At most: ", "."));
  }

  private static String text(List<Allowance> limits) {
    List<String> texts = new ArrayList<>();
    for (Allowance limit : limits) {
      String times =
          switch (limit.times()) {
            case 0 -> "never";
            case 1 -> "once";
            default -> limit.times() + (texts.isEmpty() ? " times" : "");
          };
      texts.add(limit.times() == 0 ? times : times + periodText(limit.millis()));
    }
    return String.join(", ", texts);
  }

  private static String periodText(long millis) {
    if (millis == HOUR_MILLIS) {
      return " an hour";
    }
    return millis == 24 * HOUR_MILLIS ? " a day" : " in " + Spans.exact(millis);
  }

  private Precautions precautions(ActionName name) {
    return action(name).map(policy::precautions).orElse(Precautions.NONE);
  }

  private Optional<Action> action(ActionName name) {
    return settings.remediation().actions().stream()
        .filter(action -> action.name().equals(name))
        .findFirst()
        .or(() -> plugins.action(name));
  }
}
