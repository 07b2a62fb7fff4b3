package io.echofield.swarmkit.app.settings.rules;

import io.echofield.swarmkit.app.RepairSetting;
import io.echofield.swarmkit.app.plugins.Plugins;
import io.echofield.swarmkit.app.settings.value.SourcedValue;
import io.echofield.swarmkit.app.settings.yaml.Section;
import io.echofield.swarmkit.app.settings.yaml.Yaml;
import io.echofield.swarmkit.core.heal.Allowance;
import io.echofield.swarmkit.core.heal.Rule;
import io.echofield.swarmkit.core.heal.Term;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.ActionCatalog;
import io.echofield.swarmkit.remedy.Orders;
import io.echofield.swarmkit.remedy.Parameter;
import io.echofield.swarmkit.remedy.RemedyMode;
import io.echofield.swarmkit.remedy.RuleText;
import io.echofield.swarmkit.remedy.TimeSpan;
import io.echofield.swarmkit.setting.ValueReader;
import io.echofield.swarmkit.setting.Wording;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads rules, their inline actions, and the rate limits of actions. */
final class RuleReader {
  private static final Pattern LIMIT = Pattern.compile("([0-9]{1,3})\\s+(?:per|in|an?)\\s+(.+)");
  private static final Map<String, RemedyMode> MODES =
      ValueReader.keywords(RemedyMode.class, RemedyMode::word);
  private static final Map<String, String> DURATION_BY_WORD =
      Map.of("minute", "1m", "hour", "1h", "day", "1d", "week", "7d");

  private final Section remediation;
  private final Predicate<String> existsElsewhere;

  /**
   * The actions that rules may refer to. Invalid ones are included, so that each error is reported
   * only once.
   */
  private final SortedMap<String, Optional<Action>> actionByName;

  private final List<SourcedValue<Action>> inlineActions = new ArrayList<>();
  private final SortedMap<String, RemedyMode> modeByRule = new TreeMap<>();
  private final Set<String> ruleNames = new TreeSet<>();

  /**
   * Creates a reader for the {@code remediation} section.
   *
   * @param actionByName the actions of the configuration; the built-in ones are added
   * @param existsElsewhere whether rules and limits may name an action that is not known here
   */
  RuleReader(
      Section remediation,
      SortedMap<String, Optional<Action>> actionByName,
      Predicate<String> existsElsewhere) {
    this.existsElsewhere = existsElsewhere;
    this.remediation = remediation;
    this.actionByName = actionByName;
    ActionCatalog.builtIn("/")
        .forEach(builtIn -> actionByName.putIfAbsent(builtIn.name().text(), Optional.of(builtIn)));
  }

  /** Returns the inline actions of the rules read so far. */
  List<SourcedValue<Action>> actions() {
    return inlineActions;
  }

  /** Returns the per-rule mode overrides, by rule name. */
  SortedMap<String, RemedyMode> modes() {
    return modeByRule;
  }

  List<SourcedValue<Rule>> rules(List<Yaml> items) {
    List<SourcedValue<Rule>> rules = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      remediation
          .section(remediation.name("rules[" + i + "]"), items.get(i))
          .flatMap(this::rule)
          .ifPresent(rules::add);
    }
    return rules;
  }

  private Optional<SourcedValue<Rule>> rule(Section section) {
    Optional<List<ActionName>> steps =
        section.entry("do").flatMap(doEntry -> steps(section, doEntry));
    Optional<SourcedValue<List<Term>>> terms = section.value("when", RuleReader::condition);
    for (String key : List.of("when", "do")) {
      if (section.entry(key).isEmpty()) {
        section.reportError(
            section.origin(),
            section.name(key) + ": is missing; write {when: CONDITION, do: ACTION}");
      }
    }
    Optional<SourcedValue<RemedyMode>> mode =
        section.value("mode", text -> ValueReader.keyword(text, MODES));
    section.finish();
    if (terms.isEmpty() || steps.isEmpty()) {
      return Optional.empty();
    }
    String name = uniqueRuleName(steps.get().getFirst().text());
    mode.ifPresent(own -> modeByRule.put(name, own.value()));
    return Optional.of(
        new SourcedValue<>(new Rule(name, terms.get().value(), steps.get()), terms.get().origin()));
  }

  /** Parses a condition like {@link RuleText}, but also accepts percent signs and short names. */
  private static Decoded<List<Term>> condition(String text) {
    return ShortNames.parse(text)
        .fold(
            Decoded.Accepted::new, reason -> new Decoded.Rejected<>("not a condition, " + reason));
  }

  /** Reads a rule's action or list of actions; empty if any is invalid. */
  private Optional<List<ActionName>> steps(Section rule, Yaml.Entry doEntry) {
    List<Yaml> items =
        doEntry.value() instanceof Yaml.Items list ? list.items() : List.of(doEntry.value());
    if (items.isEmpty() || items.size() > Rule.STEPS_MAX) {
      rule.reportError(
          doEntry.value().at(),
          rule.name("do") + ": must be 1 to " + Rule.STEPS_MAX + " actions; write [a, b]");
      return Optional.empty();
    }
    List<ActionName> steps = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      String key = rule.name(items.size() == 1 ? "do" : "do[" + i + "]");
      step(rule, key, items.get(i)).ifPresent(steps::add);
    }
    return steps.size() == items.size() ? Optional.of(steps) : Optional.empty();
  }

  private Optional<ActionName> step(Section rule, String key, Yaml value) {
    boolean named =
        value instanceof Yaml.Scalar word
            && (actionByName.containsKey(word.text()) || !InlineAction.isBareAction(word.text()));
    if (named) {
      return rule.value(key, value, this::resolveAction).map(SourcedValue::value);
    }
    Optional<Action> action = InlineAction.read(rule, key, value, actionByName);
    action
        .filter(one -> !actionByName.containsKey(one.name().text()))
        .ifPresent(one -> {
          actionByName.put(one.name().text(), Optional.of(one));
          inlineActions.add(new SourcedValue<>(one, value.at()));
        });
    return action.map(Action::name);
  }

  /**
   * Resolves an action name for a rule. The action must exist and must need no parameter without a
   * default.
   */
  private Decoded<ActionName> resolveAction(String text) {
    if (!actionByName.containsKey(text)) {
      Plugins plugins = Plugins.find();
      plugins
          .actions()
          .forEach(other -> actionByName.putIfAbsent(other.name().text(), Optional.of(other)));
      if (!actionByName.containsKey(text)
          && !plugins.describeSkipped().isEmpty()
          && ActionName.isLegal(text)) {
        // The action may belong to a broken plugin, which must not prevent the agent from starting.
        return new Decoded.Accepted<>(new ActionName(text));
      }
    }
    Optional<Action> action = actionByName.get(text);
    if (action == null && existsElsewhere.test(text)) {
      return new Decoded.Accepted<>(new ActionName(text));
    } else if (action == null) {
      return new Decoded.Rejected<>(
          "no action " + Wording.quote(text) + "; " + suggestAction(text));
    }
    Optional<Parameter> unbound = action.flatMap(InlineAction::withoutDefault);
    return unbound.isEmpty()
        ? new Decoded.Accepted<>(new ActionName(text))
        : new Decoded.Rejected<>(
            "a rule cannot pass `"
                + unbound.get().name()
                + "` to "
                + Wording.quote(text)
                + "; define an action with handler "
                + action.get().handler()
                + " where it is fixed or has a default");
  }

  private String suggestAction(String text) {
    String[] words = text.split(" ", 2);
    if (words.length == 2 && HandlerForm.BY_HANDLER.containsKey(words[0])) {
      return "write {" + words[0] + ": " + words[1] + "}";
    }
    Set<String> all = new TreeSet<>(actionByName.keySet());
    HandlerForm.BY_HANDLER.keySet().stream().filter(InlineAction::isBareAction).forEach(all::add);
    return Wording.correctionFor(text, all)
        .map(name -> "the nearest is `" + name + "`")
        .orElseGet(() -> "known actions: " + String.join(", ", all));
  }

  /** Returns a unique rule name: the action's name, with a numeric suffix if it is taken. */
  private String uniqueRuleName(String action) {
    String name = action;
    for (int number = 2; !ruleNames.add(name); number++) {
      name = action + "-" + number;
    }
    return name;
  }

  /** Reads the rate limits, by action or handler name. */
  SortedMap<String, List<Allowance>> limits(Section section) {
    SortedMap<String, List<Allowance>> limits = new TreeMap<>();
    for (Yaml.Entry entry : section.entries()) {
      String name = entry.key();
      if (!actionByName.containsKey(name)
          && !HandlerForm.BY_HANDLER.containsKey(name)
          && !name.equals(Orders.SCRIPT)
          && !existsElsewhere.test(name)
          && !name.equals(RepairSetting.ALL)) {
        section.reportError(
            entry.at(), section.name(name) + ": no such action or handler; " + suggestAction(name));
        continue;
      }
      if (entry.value() instanceof Yaml.Nothing) {
        section.reportMissingValue(entry, "write `3 per hour` or `1 in 6h`");
      }
      section
          .value(name, RuleReader::allowance)
          .ifPresent(limit -> limits.put(name, List.of(limit.value())));
    }
    return limits;
  }

  private static Decoded<Allowance> allowance(String text) {
    Matcher limit = LIMIT.matcher(text.strip());
    if (limit.matches()) {
      String span = DURATION_BY_WORD.getOrDefault(limit.group(2), limit.group(2));
      OptionalLong millis = TimeSpan.millis(span);
      if (millis.isPresent() && millis.getAsLong() > 0) {
        int times = Integer.parseInt(limit.group(1));
        return new Decoded.Accepted<>(new Allowance(times, millis.getAsLong()));
      }
    }
    return new Decoded.Rejected<>(
        "not a limit: " + Wording.quote(text) + "; write `3 per hour` or `1 in 6h`");
  }
}
