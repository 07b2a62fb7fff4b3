package io.echofield.swarmkit.app.settings.shared;

import io.echofield.swarmkit.app.EffectiveSetting;
import io.echofield.swarmkit.app.Fault;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.RemediationSetting;
import io.echofield.swarmkit.app.RepairSetting;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.app.SharingSetting;
import io.echofield.swarmkit.app.settings.Consent;
import io.echofield.swarmkit.app.settings.SettingsResolver;
import io.echofield.swarmkit.app.settings.explain.RuleSentences;
import io.echofield.swarmkit.app.settings.rules.OwnServices;
import io.echofield.swarmkit.app.settings.schedules.SharedSchedules;
import io.echofield.swarmkit.app.settings.value.Bounds;
import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.app.settings.value.Layer;
import io.echofield.swarmkit.app.settings.value.SettingKey;
import io.echofield.swarmkit.app.settings.value.SourcedValue;
import io.echofield.swarmkit.check.host.CheckSettings;
import io.echofield.swarmkit.check.host.HostChecks;
import io.echofield.swarmkit.check.host.HostThresholds;
import io.echofield.swarmkit.check.host.MqttSensor;
import io.echofield.swarmkit.check.host.NamedCheck;
import io.echofield.swarmkit.check.host.Plugin;
import io.echofield.swarmkit.core.alert.Availability;
import io.echofield.swarmkit.core.heal.Allowance;
import io.echofield.swarmkit.core.heal.Precautions;
import io.echofield.swarmkit.core.heal.Rule;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.text.ShellWord;
import io.echofield.swarmkit.core.time.Spans;
import io.echofield.swarmkit.feature.alerts.AlertsModule;
import io.echofield.swarmkit.feature.collect.CollectModule;
import io.echofield.swarmkit.feature.collect.setting.SourceSetting;
import io.echofield.swarmkit.feature.shared.RolloutRemarks;
import io.echofield.swarmkit.feature.shared.SharedText;
import io.echofield.swarmkit.machine.service.ManagedUnits;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.PrecautionPolicy;
import io.echofield.swarmkit.remedy.RemedyMode;
import io.echofield.swarmkit.remedy.RiskClass;
import io.echofield.swarmkit.remedy.host.CleanDirectoryHandler;
import io.echofield.swarmkit.remedy.host.CleanableFolder;
import io.echofield.swarmkit.remedy.host.CollectDiagnosticsHandler;
import io.echofield.swarmkit.remedy.host.NotifyHandler;
import io.echofield.swarmkit.remedy.host.PowerHandler;
import io.echofield.swarmkit.remedy.host.ProgramHandler;
import io.echofield.swarmkit.remedy.host.RestartHandler;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Applies shared configurations on top of one machine's settings; later ones win. Parts that the
 * machine keeps or does not allow are skipped, and the rest still applies. Not thread-safe.
 */
public final class SharedLayers {
  private static final String REMEDIATION = "remediation";
  private static final String CHECKS_PREFIX = "health.checks.";
  private static final String RULES_PREFIX = SettingKey.RULES.name() + ".";
  private static final String ACTIONS_PREFIX = SettingKey.ACTIONS.name() + ".";

  // Set at construction.
  private final Settings local;
  private final SharingSetting sharing;
  private final SortedMap<ActionName, Action> actionByName = new TreeMap<>();

  // The merged state of the configurations applied so far.
  private final Map<String, EffectiveSetting> effectiveByKey;
  private final Map<String, NamedCheck> checks = new LinkedHashMap<>();
  private final List<Rule> rules;
  private final SortedMap<String, RemedyMode> modeByRule;
  private final SortedMap<String, List<Allowance>> limits;
  private final Map<Rule, SharedText> sourceByRule = new LinkedHashMap<>();
  private final Map<String, List<String>> remarksByTextId = new LinkedHashMap<>();
  private final SortedSet<String> missingGrants = new TreeSet<>();
  private final SharedScripts scripts;
  private final SharedSchedules schedules;
  private final SharedSources collect;
  private HostThresholds thresholds;
  private List<String> ignoredSensors;
  private Optional<List<String>> namedReadings;
  private long intervalMillis;
  private long verifyMillis;
  private Availability presence;

  // State of the configuration that is being applied.
  private List<String> currentRemarks = new ArrayList<>();
  private Layer layer = new Layer();

  /**
   * Merges the shared configurations, skipping any that has an error.
   *
   * @param effectiveByKey the sources of the machine's own settings, as far as they are known
   */
  public SharedLayers(
      Settings local, Map<String, EffectiveSetting> effectiveByKey, List<SharedText> texts) {
    this.local = local;
    this.effectiveByKey = new LinkedHashMap<>(effectiveByKey);
    RemediationSetting remediation = local.remediation();
    sharing = remediation.sharing();
    OwnServices.withRestarts(local).forEach(action -> actionByName.put(action.name(), action));
    local.checks().named().forEach(check -> checks.put(check.name(), check));
    rules = new ArrayList<>(remediation.rules());
    modeByRule = new TreeMap<>(remediation.repairs().modes());
    limits = new TreeMap<>(remediation.repairs().limits());
    thresholds = local.checks().thresholds();
    ignoredSensors = local.checks().ignoredSensors();
    namedReadings = local.checks().readings();
    intervalMillis = local.healthIntervalMillis();
    verifyMillis = remediation.repairs().verifyMillis();
    presence = local.features().get(AlertsModule.PRESENCE);
    scripts = new SharedScripts(local, this.effectiveByKey);
    schedules = new SharedSchedules(local, this.effectiveByKey);
    collect = new SharedSources(local, this.effectiveByKey, this::recordMissingGrant);
    texts.forEach(this::add);
  }

  /** Returns the settings of a machine with the shared configurations applied. */
  public static Settings apply(Settings local, List<SharedText> texts) {
    return texts.isEmpty() ? local : new SharedLayers(local, Map.of(), texts).settings();
  }

  /**
   * Returns the loaded settings with the shared configurations applied; the same object if there
   * are none.
   */
  public static SettingsResult.Loaded apply(SettingsResult.Loaded local, List<SharedText> texts) {
    if (texts.isEmpty()) {
      return local;
    }
    SharedLayers layers = new SharedLayers(local.settings(), local.chosen(), texts);
    Settings settings = layers.settings();
    Set<String> used = new TreeSet<>();
    settings.remediation().actions().forEach(action -> used.add(ACTIONS_PREFIX + action.name()));
    layers
        .effectiveByKey
        .keySet()
        .removeIf(key -> key.startsWith(ACTIONS_PREFIX) && !used.contains(key));
    List<String> notices = new ArrayList<>(local.notices());
    for (SharedText text : texts) {
      String which = "Shared " + text.source();
      notices.add(which + " apply on top of this machine's own.");
      layers
          .remarksByTextId
          .get(text.id())
          .forEach(remark -> notices.add(which + ": " + remark + "."));
    }
    return new SettingsResult.Loaded(
        settings, notices, groupBySection(local, layers.effectiveByKey), local.file());
  }

  /** Moves each added key to the end of its section. */
  private static Map<String, EffectiveSetting> groupBySection(
      SettingsResult.Loaded local, Map<String, EffectiveSetting> all) {
    Function<String, String> section = key -> key.replaceFirst("\\..*", "");
    List<String> order = local.chosen().keySet().stream().map(section).toList();
    Map<String, EffectiveSetting> grouped = new LinkedHashMap<>();
    all.keySet().stream()
        .sorted(Comparator.comparingInt(key -> order.indexOf(section.apply(key))))
        .forEach(key -> grouped.put(key, all.get(key)));
    return grouped;
  }

  /** Returns the first machine-independent error in a shared configuration. */
  public static Optional<String> fault(SharedText text) {
    Faults faults = new Faults();
    var _ = SharedReader.read(text.source(), text.yaml(), List.of(), ActionName::isLegal, faults);
    return faults.inOrder().stream().findFirst().map(Fault::line);
  }

  /** Returns the machine's settings with all shared configurations applied. */
  public Settings settings() {
    RemediationSetting before = local.remediation();
    Set<ActionName> used = new TreeSet<>();
    rules.forEach(rule -> used.addAll(rule.steps()));
    List<Action> actions =
        actionByName.values().stream()
            .filter(action -> !action.ownRulesOnly() || used.contains(action.name()))
            .toList();
    return local
        .with(
            new CheckSettings(
                thresholds, ignoredSensors, sortedChecks(), intervalMillis, namedReadings),
            new RemediationSetting(
                before.mode(),
                actions,
                rules,
                before.fromMembers(),
                new RepairSetting(
                    verifyMillis, cappedLimits(), before.repairs().hold(), modeByRule),
                scripts.orders(),
                new SharingSetting(
                    sharing.programs(),
                    sharing.keep(),
                    Optional.of(local),
                    sharing.scripts(),
                    sharing.repairs())))
        .with(
            schedules
                .values()
                .with(CollectModule.SOURCES, collect.all())
                .with(AlertsModule.PRESENCE, presence)
                .with(Consent.MISSING_GRANTS, List.copyOf(missingGrants)));
  }

  /** Returns remarks for the operator on how a shared configuration applies to this machine. */
  public List<String> remarks(SharedText text) {
    List<String> all = new ArrayList<>(remarksByTextId.get(text.id()));
    List<RuleSentences.Explanation> explanations = new RuleSentences(settings()).rules();
    for (int i = 0; i < rules.size(); i++) {
      if (text.equals(sourceByRule.get(rules.get(i)))) {
        all.addAll(explanations.get(i).warnings());
      }
    }
    return all;
  }

  /** Whether a rule of a shared configuration acts only because of {@code accept.repairs}. */
  public boolean actsByRepairConsent(SharedText text) {
    return sourceByRule.entrySet().stream()
        .filter(rule -> rule.getValue().equals(text))
        .map(rule -> modeByRule.getOrDefault(rule.getKey().name(), RemedyMode.OFF))
        .anyMatch(mode -> mode.compareTo(local.remediation().mode()) > 0);
  }

  private void add(SharedText text) {
    currentRemarks = new ArrayList<>();
    remarksByTextId.put(text.id(), currentRemarks);
    Faults faults = new Faults();
    SharedReader.Result read =
        SharedReader.read(
            text.source(), text.yaml(), actionByName.values(), ActionName::isLegal, faults);
    if (!faults.isEmpty()) {
      currentRemarks.add(
          "the whole configuration is ignored: " + faults.inOrder().getFirst().line());
      return;
    }
    layer = read.layer();
    applyValues();
    read.checks().forEach(this::applyCheck);
    applyScriptsAndSchedules(read, text);
    read.sources().forEach(this::source);
    // Remove replaced rules before adding any, so that rules of one configuration do not replace
    // each other.
    List<SourcedValue<Rule>> taken =
        read.rules().stream().filter(one -> isRuleAllowed(one, read)).toList();
    taken.forEach(
        rule -> List.copyOf(rules).forEach(other -> removeIfReplaced(other, rule.value())));
    taken.forEach(rule -> applyRule(rule, read, text));
    layer.get(SettingKey.LIMITS).ifPresent(this::applyLimits);
  }

  private void applyScriptsAndSchedules(SharedReader.Result read, SharedText text) {
    List<ActionName> names = read.scripts().stream().map(ScriptList.Script::name).toList();
    if (names.isEmpty() && read.scheduleCount() == 0) {
      return;
    }
    if (sharing.keeps(REMEDIATION) || !sharing.scripts()) {
      String why =
          sharing.keeps(REMEDIATION)
              ? "it keeps its own " + REMEDIATION
              : recordMissingGrant("scripts");
      currentRemarks.add(RolloutRemarks.allRejected(names, read.scheduleCount() > 0, why));
    } else {
      currentRemarks.addAll(
          scripts.add(read.scripts(), text, name -> actionByName.containsKey(name)));
      if (read.scheduleCount() > 0) {
        currentRemarks.addAll(schedules.add(layer));
      }
    }
  }

  private void source(SourcedValue<SourceSetting> given) {
    if (sharing.keepsAll()) {
      currentRemarks.add(
          CollectModule.SOURCES.key(given.value()) + " is left out: it keeps its own settings");
    } else if (!isKept(SettingKey.COLLECT.name())) {
      collect.add(given).ifPresent(currentRemarks::add);
    }
  }

  /** Whether a machine takes any shared source of messages. */
  public static boolean acceptsTopics(SharingSetting sharing) {
    return sharing.scripts() && !sharing.keepsAll() && !sharing.keeps(SettingKey.COLLECT.name());
  }

  /** Records a consent grant as missing, and returns advice on how to grant it. */
  private String recordMissingGrant(String word) {
    missingGrants.add(word);
    return "its owner can allow that with sudo echofield config accept " + ShellWord.of(word);
  }

  private void applyValues() {
    if (layer.get(SettingKey.HEALTH_INTERVAL).filter(this::isIntervalTooLong).isPresent()) {
      currentRemarks.add("health.interval is left out: it is not below sync.max_age");
    } else {
      intervalMillis = mergeValue(SettingKey.HEALTH_INTERVAL, intervalMillis, Spans::text);
    }
    verifyMillis = mergeValue(SettingKey.VERIFY, verifyMillis, Spans::text);
    presence = mergeValue(SettingKey.PRESENCE, presence, SettingKey.PRESENCE::text);
    ignoredSensors =
        mergeValue(
            SettingKey.CHECK_SENSORS_IGNORED, ignoredSensors, names -> String.join(", ", names));
    if (layer.get(SettingKey.HEALTH_READINGS).isPresent()
        && !isKept(SettingKey.HEALTH_READINGS.name())) {
      namedReadings =
          Optional.of(
              mergeValue(SettingKey.HEALTH_READINGS, List.of(), names -> String.join(", ", names)));
    }
    thresholds =
        new HostThresholds(
            mergeValue(SettingKey.CHECK_DISK, thresholds.diskFreePct(), SettingsResolver::text),
            mergeValue(SettingKey.CHECK_MEMORY, thresholds.memoryPct(), SettingsResolver::text),
            mergeValue(SettingKey.CHECK_LOAD, thresholds.loadPerCore(), SettingsResolver::text),
            mergeValue(
                SettingKey.CHECK_TEMPERATURE, thresholds.temperatureC(), SettingsResolver::text),
            mergeValue(SettingKey.CHECK_BATTERY, thresholds.batteryPct(), SettingsResolver::text));
  }

  /**
   * Returns whether a health interval is so long that the machine would appear silent between two
   * reports.
   */
  private boolean isIntervalTooLong(SourcedValue<Long> interval) {
    return interval.value() >= local.maxAgeMillis();
  }

  private <T> T mergeValue(SettingKey<T> key, T before, Function<T, String> text) {
    Optional<SourcedValue<T>> given = layer.get(key);
    if (given.isEmpty() || isKept(key.name())) {
      return before;
    }
    SourcedValue<T> shared = given.get();
    recordValue(key.name(), text.apply(shared.value()), shared.origin());
    return shared.value();
  }

  /** Returns whether {@code keep} protects a local setting, and adds a remark if so. */
  private boolean isKept(String key, String... otherNames) {
    if (!sharing.keeps(key) && Stream.of(otherNames).noneMatch(sharing::keeps)) {
      return false;
    }
    String remark = "keeps its own " + key;
    if (!currentRemarks.contains(remark)) {
      currentRemarks.add(remark);
    }
    effectiveByKey.computeIfPresent(
        key,
        (name, setting) ->
            setting.origin().line() == 0
                ? setting
                : new EffectiveSetting(
                    setting.value(), Origin.file(setting.origin().text() + ", kept")));
    return true;
  }

  private void applyCheck(SourcedValue<NamedCheck> given) {
    NamedCheck check = given.value();
    String before = HostChecks.keyOf(checks.getOrDefault(check.name(), check));
    if (isKept(before, CHECKS_PREFIX + check.name())) {
      return;
    }
    Optional<String> refusal = checkRefusal(check.subject());
    if (refusal.isPresent()) {
      currentRemarks.add("the check " + check.name() + " is left out: " + refusal.get());
      return;
    }
    effectiveByKey.remove(before);
    checks.put(check.name(), check);
    recordValue(HostChecks.keyOf(check), check.text(), given.origin());
  }

  /** Returns why a shared check must not run here. */
  private Optional<String> checkRefusal(NamedCheck.Subject subject) {
    if (subject instanceof MqttSensor sensor) {
      if (!SharedReader.hasLocalBroker(sensor)) {
        return Optional.of("its broker is not on loopback");
      }
      return sharing.scripts() ? Optional.empty() : Optional.of(recordMissingGrant("scripts"));
    }
    return subject instanceof Plugin ? requireProgramConsent("runs a program") : Optional.empty();
  }

  /** Returns the checks, sorted so that each follows its {@code after} dependency. */
  private List<NamedCheck> sortedChecks() {
    Map<String, NamedCheck> left = new LinkedHashMap<>(checks);
    List<NamedCheck> ordered = new ArrayList<>();
    checks.keySet().forEach(name -> addAfterDependency(name, left, ordered));
    return ordered;
  }

  private static void addAfterDependency(
      String name, Map<String, NamedCheck> left, List<NamedCheck> ordered) {
    NamedCheck check = left.remove(name);
    if (check != null) {
      check.after().ifPresent(other -> addAfterDependency(other, left, ordered));
      ordered.add(check);
    }
  }

  /**
   * Returns whether a shared rule is allowed here. It applies entirely or not at all, since
   * skipping a mild step would run a harsh one first.
   */
  private boolean isRuleAllowed(SourcedValue<Rule> given, SharedReader.Result read) {
    Rule rule = given.value();
    boolean kept =
        local.remediation().rules().stream()
            .anyMatch(other -> hasSameReading(other, rule) && isKept(RULES_PREFIX + other.name()));
    if (kept || isKept(SettingKey.RULES.name())) {
      return false;
    }
    Optional<String> why =
        rule.steps().stream()
            .map(step ->
                read.actions()
                    .getOrDefault(step.text(), Optional.empty())
                    .map(this::refusalReason)
                    .orElseGet(() ->
                        Optional.of(
                            scripts.has(step)
                                ? step + " is a script, which only orders run"
                                : "this machine has no action " + step)))
            .flatMap(Optional::stream)
            // Evaluate every step, so that each records the consent that it needs.
            .reduce((first, later) -> first);
    why.ifPresent(
        text -> currentRemarks.add("the rule in line " + line(given) + " is left out: " + text));
    return why.isEmpty();
  }

  private static int line(SourcedValue<Rule> rule) {
    return rule.origin().line();
  }

  /** Returns why a shared rule must not run an action here. */
  private Optional<String> refusalReason(Action action) {
    Map<String, String> fixed = action.fixed();
    if (!action.ownRulesOnly()) {
      return Optional.empty(); // The owner already offers this action to operators' tasks.
    } else if (fixed.containsKey(ProgramHandler.RUN_AS)
        || fixed.containsKey(CleanableFolder.SURE_PARAMETER)
        || !action.variable().isEmpty()) {
      return Optional.of(action.name() + " is only for this machine's own rules");
    } else if (scripts.has(action.name()) && !local.remediation().actions().contains(action)) {
      return Optional.of("its action has the same name as the script " + action.name());
    }
    return switch (action.handler()) {
      case NotifyHandler.NAME, CollectDiagnosticsHandler.NAME -> Optional.empty();
      case RestartHandler.NAME ->
          Optional.of(fixed.get("service"))
              .filter(name ->
                  !OwnServices.acceptsAll(local) && !OwnServices.names(local).contains(name))
              .map(name ->
                  "it restarts "
                      + name
                      + "; "
                      + ManagedUnits.dangerReason(name, "")
                          .orElseGet(() -> recordMissingGrant("repairs=" + name)));
      case CleanDirectoryHandler.NAME -> requireProgramConsent("deletes files");
      case PowerHandler.REBOOT, PowerHandler.POWEROFF ->
          (fixed.isEmpty() ? Optional.<String>empty() : requireProgramConsent("runs a program"))
              .or(() -> requireLocalAction(action));
      default -> requireProgramConsent("runs a program");
    };
  }

  private Optional<String> requireProgramConsent(String what) {
    return sharing.programs() ? Optional.empty() : Optional.of(programConsentMessage(what));
  }

  private static String programConsentMessage(String what) {
    return "it "
        + what
        + ", which needs "
        + SharingSetting.PROGRAMS
        + ": true in this machine's file";
  }

  /**
   * Refuses a reboot or power-off that the machine's own file does not name, since only the owner
   * may allow one.
   */
  private Optional<String> requireLocalAction(Action action) {
    return local.remediation().actions().contains(action)
        ? Optional.empty()
        : Optional.of("this machine's own file does not name the action " + action.handler());
  }

  /** Returns the rate limits. The local limits for reboot and poweroff always apply. */
  private SortedMap<String, List<Allowance>> cappedLimits() {
    SortedMap<String, List<Allowance>> capped = new TreeMap<>(limits);
    PrecautionPolicy owners = new PrecautionPolicy(local.remediation().repairs().limits());
    for (Action action : local.remediation().actions()) {
      Precautions before = owners.precautions(action);
      List<Allowance> shared = new PrecautionPolicy(limits).precautions(action).limits();
      List<Allowance> lifted =
          before.limits().stream().filter(limit -> !isWithin(shared, limit)).toList();
      if (before.restartsMachine() && !lifted.isEmpty()) {
        capped.put(action.name().text(), Stream.concat(lifted.stream(), shared.stream()).toList());
      }
    }
    return capped;
  }

  private static boolean isWithin(List<Allowance> limits, Allowance most) {
    return limits.stream()
        .anyMatch(one -> one.times() <= most.times() && one.millis() >= most.millis());
  }

  private static boolean hasSameReading(Rule one, Rule other) {
    return one.trouble().reading().equals(other.trouble().reading());
  }

  private void removeIfReplaced(Rule earlier, Rule replacement) {
    if (hasSameReading(earlier, replacement)) {
      rules.remove(earlier);
      modeByRule.remove(earlier.name());
      effectiveByKey.remove(RULES_PREFIX + earlier.name());
      if (sourceByRule.remove(earlier) == null && !earlier.text().equals(replacement.text())) {
        currentRemarks.add("replaces its own rule " + earlier.name());
      }
    }
  }

  private void applyRule(SourcedValue<Rule> given, SharedReader.Result read, SharedText text) {
    Rule written = given.value();
    if (rules.size() >= Bounds.RULES_MAX) {
      currentRemarks.add(
          "the rule in line " + line(given) + " is left out: there are too many rules");
      return;
    }
    List<String> names = rules.stream().map(Rule::name).toList();
    String name = written.name();
    for (int number = 2; names.contains(name); number++) {
      name = written.steps().getFirst() + "-" + number;
    }
    Rule rule = new Rule(name, written.terms(), written.steps());
    rules.add(rule);
    sourceByRule.put(rule, text);
    recordValue(RULES_PREFIX + name, rule.text(), given.origin());
    for (ActionName step : rule.steps()) {
      Action action = read.actions().get(step.text()).orElseThrow();
      if (action.ownRulesOnly()) {
        actionByName.put(step, action);
        effectiveByKey.putIfAbsent(
            ACTIONS_PREFIX + step,
            new EffectiveSetting(SettingsResolver.text(action), given.origin()));
      }
    }
    RemedyMode machine = local.remediation().mode();
    RemedyMode defaultMode =
        machine == RemedyMode.DRY_RUN && isAcceptedRepair(rule, read) ? RemedyMode.AUTO : machine;
    RemedyMode wanted =
        layer
            .get(SettingKey.RULE_MODES)
            .orElseThrow()
            .value()
            .getOrDefault(written.name(), defaultMode);
    RemedyMode mode = wanted.moreCareful(maximumMode(rule, defaultMode));
    if (mode != machine) {
      modeByRule.put(name, mode);
    }
    if (mode != wanted) {
      currentRemarks.add(
          "the rule in line " + line(given) + " has this machine's mode, " + mode.word());
    }
  }

  /**
   * Returns whether a rule's only changes are restarts of services in {@code accept.repairs}.
   * Records any consent that is missing for that.
   */
  private boolean isAcceptedRepair(Rule rule, SharedReader.Result read) {
    List<Action> changes =
        rule.steps().stream()
            .map(step -> read.actions().get(step.text()).orElseThrow())
            .filter(action -> action.risk() != RiskClass.R0)
            .toList();
    List<Action> others =
        changes.stream().filter(one -> !OwnServices.isAcceptedRepair(one, local)).toList();
    if (others.stream().allMatch(OwnServices::isPlainRestart)) {
      others.stream()
          .map(restart -> restart.fixed().get("service"))
          .filter(service -> ManagedUnits.dangerReason(service, "").isEmpty())
          .forEach(service -> missingGrants.add("repairs=" + service));
    }
    return !changes.isEmpty() && others.isEmpty();
  }

  /**
   * Returns the most permissive mode for a shared rule: the default, lowered to that of any local
   * rule with the same reading or action.
   */
  private RemedyMode maximumMode(Rule rule, RemedyMode defaultMode) {
    return local.remediation().rules().stream()
        .filter(other ->
            hasSameReading(other, rule) || !Collections.disjoint(other.steps(), rule.steps()))
        .map(other -> local.remediation().repairs().modes().getOrDefault(other.name(), defaultMode))
        .reduce(defaultMode, RemedyMode::moreCareful);
  }

  private void applyLimits(SourcedValue<SortedMap<String, List<Allowance>>> given) {
    String key = SettingKey.LIMITS.name();
    given
        .value()
        .forEach((name, limit) -> {
          if (!isKept(key + "." + name)) {
            limits.put(name, limit);
            recordValue(key + "." + name, limit.getFirst().text(), given.origin());
          }
        });
    if (!cappedLimits().equals(limits)) {
      currentRemarks.add("its own limits for reboot and poweroff still apply");
    }
    // List under the machine's own limits only those that no shared limit overrides.
    SortedMap<String, List<Allowance>> left = new TreeMap<>(local.remediation().repairs().limits());
    left.keySet().removeIf(name -> effectiveByKey.containsKey(key + "." + name));
    effectiveByKey.computeIfPresent(
        key, (name, before) -> new EffectiveSetting(SettingsResolver.text(left), before.origin()));
  }

  private void recordValue(String key, String value, Origin origin) {
    effectiveByKey.put(key, new EffectiveSetting(value, origin));
  }
}
