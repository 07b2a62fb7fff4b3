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
import io.echofield.swarmkit.check.host.NamedCheck;
import io.echofield.swarmkit.check.host.Plugin;
import io.echofield.swarmkit.core.heal.Allowance;
import io.echofield.swarmkit.core.heal.Precautions;
import io.echofield.swarmkit.core.heal.Rule;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.text.ShellWord;
import io.echofield.swarmkit.core.time.Spans;
import io.echofield.swarmkit.feature.collect.CollectModule;
import io.echofield.swarmkit.feature.collect.CollectSource;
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
  private static final String CHECKS = "health.checks.";
  private static final String RULES = SettingKey.RULES.name() + ".";
  private static final String ACTIONS = SettingKey.ACTIONS.name() + ".";

  // Set at construction.
  private final Settings own;
  private final SharingSetting sharing;
  private final SortedMap<ActionName, Action> known = new TreeMap<>();

  // The merged state of the configurations applied so far.
  private final Map<String, EffectiveSetting> chosen;
  private final Map<String, NamedCheck> checks = new LinkedHashMap<>();
  private final List<Rule> rules;
  private final SortedMap<String, RemedyMode> modes;
  private final SortedMap<String, List<Allowance>> limits;
  private final Map<Rule, SharedText> sources = new LinkedHashMap<>();
  private final Map<String, List<String>> remarks = new LinkedHashMap<>();
  private final SortedSet<String> needs = new TreeSet<>();
  private final SharedScripts scripts;
  private final SharedSchedules schedules;
  private final SharedSources collect;
  private HostThresholds thresholds;
  private List<String> ignored;
  private long intervalMillis;
  private long verifyMillis;

  // State of the configuration that is being applied.
  private List<String> said = new ArrayList<>();
  private Layer layer = new Layer();

  /**
   * Merges the shared configurations, skipping any that has an error.
   *
   * @param chosen the sources of the machine's own settings, as far as they are known
   */
  public SharedLayers(Settings own, Map<String, EffectiveSetting> chosen, List<SharedText> texts) {
    this.own = own;
    this.chosen = new LinkedHashMap<>(chosen);
    RemediationSetting remediation = own.remediation();
    sharing = remediation.sharing();
    OwnServices.withRestarts(own).forEach(action -> known.put(action.name(), action));
    own.checks().named().forEach(check -> checks.put(check.name(), check));
    rules = new ArrayList<>(remediation.rules());
    modes = new TreeMap<>(remediation.repairs().modes());
    limits = new TreeMap<>(remediation.repairs().limits());
    thresholds = own.checks().thresholds();
    ignored = own.checks().ignoredSensors();
    intervalMillis = own.healthIntervalMillis();
    verifyMillis = remediation.repairs().verifyMillis();
    scripts = new SharedScripts(own, this.chosen);
    schedules = new SharedSchedules(own, this.chosen);
    collect = new SharedSources(own, this.chosen, this::need);
    texts.forEach(this::add);
  }

  /** Returns the settings of a machine with the shared configurations applied. */
  public static Settings over(Settings own, List<SharedText> texts) {
    return texts.isEmpty() ? own : new SharedLayers(own, Map.of(), texts).settings();
  }

  /**
   * Returns the loaded settings with the shared configurations applied; the same object if there
   * are none.
   */
  public static SettingsResult.Loaded over(SettingsResult.Loaded own, List<SharedText> texts) {
    if (texts.isEmpty()) {
      return own;
    }
    SharedLayers layers = new SharedLayers(own.settings(), own.chosen(), texts);
    Settings settings = layers.settings();
    Set<String> used = new TreeSet<>();
    settings.remediation().actions().forEach(action -> used.add(ACTIONS + action.name()));
    layers.chosen.keySet().removeIf(key -> key.startsWith(ACTIONS) && !used.contains(key));
    List<String> notices = new ArrayList<>(own.notices());
    for (SharedText text : texts) {
      String which = "Shared " + text.source();
      notices.add(which + " apply on top of this machine's own.");
      layers.remarks.get(text.id()).forEach(remark -> notices.add(which + ": " + remark + "."));
    }
    return new SettingsResult.Loaded(settings, notices, grouped(own, layers.chosen), own.file());
  }

  /** Moves each added key to the end of its section. */
  private static Map<String, EffectiveSetting> grouped(
      SettingsResult.Loaded own, Map<String, EffectiveSetting> all) {
    Function<String, String> section = key -> key.replaceFirst("\\..*", "");
    List<String> order = own.chosen().keySet().stream().map(section).toList();
    Map<String, EffectiveSetting> grouped = new LinkedHashMap<>();
    all.keySet().stream()
        .sorted(Comparator.comparing(key -> order.indexOf(section.apply(key))))
        .forEach(key -> grouped.put(key, all.get(key)));
    return grouped;
  }

  /** Returns the first machine-independent error in a shared configuration. */
  public static Optional<String> fault(SharedText text) {
    Faults faults = new Faults();
    SharedReader.Read unused =
        SharedReader.read(text.source(), text.yaml(), List.of(), ActionName::isLegal, faults);
    return faults.inOrder().stream().findFirst().map(Fault::line);
  }

  /** Returns the machine's settings with all shared configurations applied. */
  public Settings settings() {
    RemediationSetting before = own.remediation();
    Set<ActionName> used = new TreeSet<>();
    rules.forEach(rule -> used.addAll(rule.steps()));
    List<Action> actions =
        known.values().stream()
            .filter(action -> !action.ownRulesOnly() || used.contains(action.name()))
            .toList();
    return own.with(
            new CheckSettings(thresholds, ignored, ordered(), intervalMillis),
            new RemediationSetting(
                before.mode(),
                actions,
                rules,
                before.fromMembers(),
                new RepairSetting(verifyMillis, cappedLimits(), before.repairs().hold(), modes),
                scripts.orders(),
                new SharingSetting(
                    sharing.programs(),
                    sharing.keep(),
                    Optional.of(own),
                    sharing.scripts(),
                    sharing.repairs())))
        .with(
            schedules
                .values()
                .with(CollectModule.SOURCES, collect.all())
                .with(Consent.NEEDS, List.copyOf(needs)));
  }

  /** Returns remarks for the operator on how a shared configuration applies to this machine. */
  public List<String> remarks(SharedText text) {
    List<String> all = new ArrayList<>(remarks.get(text.id()));
    List<RuleSentences.Told> told = new RuleSentences(settings()).rules();
    for (int i = 0; i < rules.size(); i++) {
      if (text.equals(sources.get(rules.get(i)))) {
        all.addAll(told.get(i).warnings());
      }
    }
    return all;
  }

  /** Whether a rule of a shared configuration acts only because of {@code accept.repairs}. */
  public boolean repairs(SharedText text) {
    return sources.entrySet().stream()
        .filter(rule -> rule.getValue().equals(text))
        .map(rule -> modes.getOrDefault(rule.getKey().name(), RemedyMode.OFF))
        .anyMatch(mode -> mode.compareTo(own.remediation().mode()) > 0);
  }

  private void add(SharedText text) {
    said = new ArrayList<>();
    remarks.put(text.id(), said);
    Faults faults = new Faults();
    SharedReader.Read read =
        SharedReader.read(text.source(), text.yaml(), known.values(), ActionName::isLegal, faults);
    if (!faults.isEmpty()) {
      said.add("all is left out: " + faults.inOrder().get(0).line());
      return;
    }
    layer = read.layer();
    values();
    read.checks().forEach(this::check);
    scriptsAndSchedules(read, text);
    read.sources().forEach(this::source);
    // Remove replaced rules before adding any, so that rules of one configuration do not replace
    // each other.
    List<SourcedValue<Rule>> taken = read.rules().stream().filter(one -> fits(one, read)).toList();
    taken.forEach(rule -> List.copyOf(rules).forEach(other -> replace(other, rule.value())));
    taken.forEach(rule -> rule(rule, read, text));
    layer.get(SettingKey.LIMITS).ifPresent(this::limits);
  }

  private void scriptsAndSchedules(SharedReader.Read read, SharedText text) {
    List<ActionName> names = read.scripts().stream().map(ScriptList.Listed::name).toList();
    if (names.isEmpty() && read.schedules() == 0) {
      return;
    }
    if (sharing.keeps(REMEDIATION) || !sharing.scripts()) {
      String why = sharing.keeps(REMEDIATION) ? "it keeps its own " + REMEDIATION : need("scripts");
      said.add(RolloutRemarks.lacksAll(names, read.schedules() > 0, why));
    } else {
      said.addAll(scripts.add(read.scripts(), text, name -> known.containsKey(name)));
      if (read.schedules() > 0) {
        said.addAll(schedules.add(layer));
      }
    }
  }

  private void source(SourcedValue<CollectSource> given) {
    // Keeping both sections means that the machine takes nothing at all.
    if (sharing.keeps("health") && sharing.keeps(REMEDIATION)) {
      said.add(
          CollectModule.SOURCES.key(given.value()) + " is left out: it keeps its own settings");
    } else if (!isKept(SettingKey.COLLECT.name())) {
      collect.add(given).ifPresent(said::add);
    }
  }

  /** Records a consent grant as missing, and returns advice on how to grant it. */
  private String need(String word) {
    needs.add(word);
    return "its owner can allow that with sudo echofield config accept " + ShellWord.of(word);
  }

  private void values() {
    if (layer.get(SettingKey.HEALTH_INTERVAL).filter(this::isTooRare).isPresent()) {
      said.add("health.interval is left out: it is not below sync.max_age");
    } else {
      intervalMillis = value(SettingKey.HEALTH_INTERVAL, intervalMillis, Spans::text);
    }
    verifyMillis = value(SettingKey.VERIFY, verifyMillis, Spans::text);
    ignored = value(SettingKey.CHECK_SENSORS_IGNORED, ignored, names -> String.join(", ", names));
    thresholds =
        new HostThresholds(
            value(SettingKey.CHECK_DISK, thresholds.diskFreePct(), SettingsResolver::text),
            value(SettingKey.CHECK_MEMORY, thresholds.memoryPct(), SettingsResolver::text),
            value(SettingKey.CHECK_LOAD, thresholds.loadPerCore(), SettingsResolver::text),
            value(SettingKey.CHECK_TEMPERATURE, thresholds.temperatureC(), SettingsResolver::text),
            value(SettingKey.CHECK_BATTERY, thresholds.batteryPct(), SettingsResolver::text));
  }

  /**
   * Returns whether a health interval is so long that the machine would appear silent between two
   * reports.
   */
  private boolean isTooRare(SourcedValue<Long> interval) {
    return interval.value() >= own.maxAgeMillis();
  }

  private <T> T value(SettingKey<T> key, T before, Function<T, String> text) {
    Optional<SourcedValue<T>> given = layer.get(key);
    if (given.isEmpty() || isKept(key.name())) {
      return before;
    }
    SourcedValue<T> shared = given.get();
    note(key.name(), text.apply(shared.value()), shared.origin());
    return shared.value();
  }

  /** Whether the machine keeps its own setting, which is then reported. */
  private boolean isKept(String key, String... otherNames) {
    if (!sharing.keeps(key) && Stream.of(otherNames).noneMatch(sharing::keeps)) {
      return false;
    }
    String remark = "keeps its own " + key;
    if (!said.contains(remark)) {
      said.add(remark);
    }
    chosen.computeIfPresent(
        key,
        (name, setting) ->
            setting.origin().line() == 0
                ? setting
                : new EffectiveSetting(
                    setting.value(), Origin.file(setting.origin().text() + ", kept")));
    return true;
  }

  private void check(SourcedValue<NamedCheck> given) {
    NamedCheck check = given.value();
    String before = HostChecks.keyOf(checks.getOrDefault(check.name(), check));
    if (isKept(before, CHECKS + check.name())) {
      return;
    } else if (check.subject() instanceof Plugin && !sharing.programs()) {
      said.add("the check " + check.name() + " is left out: " + needsConsent("runs a program"));
      return;
    }
    chosen.remove(before);
    checks.put(check.name(), check);
    note(HostChecks.keyOf(check), check.text(), given.origin());
  }

  /** Returns the checks, sorted so that each follows its {@code after} dependency. */
  private List<NamedCheck> ordered() {
    Map<String, NamedCheck> left = new LinkedHashMap<>(checks);
    List<NamedCheck> ordered = new ArrayList<>();
    checks.keySet().forEach(name -> place(name, left, ordered));
    return ordered;
  }

  private static void place(String name, Map<String, NamedCheck> left, List<NamedCheck> ordered) {
    NamedCheck check = left.remove(name);
    if (check != null) {
      check.after().ifPresent(other -> place(other, left, ordered));
      ordered.add(check);
    }
  }

  /**
   * Returns whether a shared rule is allowed here. It applies entirely or not at all, since
   * skipping a mild step would run a harsh one first.
   */
  private boolean fits(SourcedValue<Rule> given, SharedReader.Read read) {
    Rule rule = given.value();
    boolean kept =
        own.remediation().rules().stream()
            .anyMatch(other -> isAboutSame(other, rule) && isKept(RULES + other.name()));
    if (kept || isKept(SettingKey.RULES.name())) {
      return false;
    }
    Optional<String> why =
        rule.steps().stream()
            .map(
                step ->
                    read.actions()
                        .getOrDefault(step.text(), Optional.empty())
                        .map(this::forbidden)
                        .orElseGet(
                            () ->
                                Optional.of(
                                    scripts.has(step)
                                        ? step + " is a script, which only orders run"
                                        : "this machine has no action " + step)))
            .flatMap(Optional::stream)
            // Evaluate every step, so that each records the consent that it needs.
            .reduce((first, later) -> first);
    why.ifPresent(text -> said.add("the rule in line " + line(given) + " is left out: " + text));
    return why.isEmpty();
  }

  private static int line(SourcedValue<Rule> rule) {
    return rule.origin().line();
  }

  /** Returns why a shared rule must not run an action here. */
  private Optional<String> forbidden(Action action) {
    Map<String, String> fixed = action.fixed();
    if (!action.ownRulesOnly()) {
      return Optional.empty(); // The owner already offers this action to operators' tasks.
    } else if (fixed.containsKey(ProgramHandler.AS)
        || fixed.containsKey(CleanableFolder.SURE)
        || !action.variable().isEmpty()) {
      return Optional.of(action.name() + " is only for this machine's own rules");
    } else if (scripts.has(action.name()) && !own.remediation().actions().contains(action)) {
      return Optional.of("its action would take the name of the script " + action.name());
    }
    return switch (action.handler()) {
      case NotifyHandler.NAME, CollectDiagnosticsHandler.NAME -> Optional.empty();
      case RestartHandler.NAME ->
          Optional.of(fixed.get("service"))
              .filter(
                  name -> !OwnServices.acceptsAll(own) && !OwnServices.names(own).contains(name))
              .map(
                  name ->
                      "it restarts "
                          + name
                          + "; "
                          + ManagedUnits.danger(name, "").orElseGet(() -> need("repairs=" + name)));
      case CleanDirectoryHandler.NAME -> consent("deletes files");
      case PowerHandler.REBOOT, PowerHandler.POWEROFF ->
          (fixed.isEmpty() ? Optional.<String>empty() : consent("runs a program"))
              .or(() -> unnamed(action));
      default -> consent("runs a program");
    };
  }

  private Optional<String> consent(String what) {
    return sharing.programs() ? Optional.empty() : Optional.of(needsConsent(what));
  }

  private static String needsConsent(String what) {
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
  private Optional<String> unnamed(Action action) {
    return own.remediation().actions().contains(action)
        ? Optional.empty()
        : Optional.of("this machine's own file does not name the action " + action.handler());
  }

  /**
   * Returns the limits. For a reboot and a poweroff, those of the machine's own file still apply.
   */
  private SortedMap<String, List<Allowance>> cappedLimits() {
    SortedMap<String, List<Allowance>> capped = new TreeMap<>(limits);
    PrecautionPolicy owners = new PrecautionPolicy(own.remediation().repairs().limits());
    for (Action action : own.remediation().actions()) {
      Precautions before = owners.precautions(action);
      List<Allowance> shared = new PrecautionPolicy(limits).precautions(action).limits();
      List<Allowance> lifted =
          before.limits().stream().filter(limit -> !isWithin(shared, limit)).toList();
      if (before.restarts() && !lifted.isEmpty()) {
        capped.put(action.name().text(), Stream.concat(lifted.stream(), shared.stream()).toList());
      }
    }
    return capped;
  }

  private static boolean isWithin(List<Allowance> limits, Allowance most) {
    return limits.stream()
        .anyMatch(one -> one.times() <= most.times() && one.millis() >= most.millis());
  }

  private static boolean isAboutSame(Rule one, Rule other) {
    return one.trouble().reading().equals(other.trouble().reading());
  }

  private void replace(Rule earlier, Rule by) {
    if (isAboutSame(earlier, by)) {
      rules.remove(earlier);
      modes.remove(earlier.name());
      chosen.remove(RULES + earlier.name());
      if (sources.remove(earlier) == null && !earlier.text().equals(by.text())) {
        said.add("replaces its own rule " + earlier.name());
      }
    }
  }

  private void rule(SourcedValue<Rule> given, SharedReader.Read read, SharedText text) {
    Rule written = given.value();
    if (rules.size() >= Bounds.RULES_MAX) {
      said.add("the rule in line " + line(given) + " is left out: there are too many rules");
      return;
    }
    List<String> names = rules.stream().map(Rule::name).toList();
    String name = written.name();
    for (int number = 2; names.contains(name); number++) {
      name = written.steps().get(0) + "-" + number;
    }
    Rule rule = new Rule(name, written.terms(), written.steps());
    rules.add(rule);
    sources.put(rule, text);
    note(RULES + name, rule.text(), given.origin());
    for (ActionName step : rule.steps()) {
      Action action = read.actions().get(step.text()).orElseThrow();
      if (action.ownRulesOnly()) {
        known.put(step, action);
        chosen.putIfAbsent(
            ACTIONS + step, new EffectiveSetting(SettingsResolver.text(action), given.origin()));
      }
    }
    RemedyMode machine = own.remediation().mode();
    RemedyMode usual =
        machine == RemedyMode.DRY_RUN && isAcceptedRepair(rule, read) ? RemedyMode.AUTO : machine;
    RemedyMode wanted =
        layer.get(SettingKey.RULE_MODES).orElseThrow().value().getOrDefault(written.name(), usual);
    RemedyMode mode = wanted.moreCareful(boldest(rule, usual));
    if (mode != machine) {
      modes.put(name, mode);
    }
    if (mode != wanted) {
      said.add("the rule in line " + line(given) + " has this machine's mode, " + mode.word());
    }
  }

  /**
   * Returns whether a rule's only changes are restarts of services in {@code accept.repairs}.
   * Records any consent that is missing for that.
   */
  private boolean isAcceptedRepair(Rule rule, SharedReader.Read read) {
    List<Action> changes =
        rule.steps().stream()
            .map(step -> read.actions().get(step.text()).orElseThrow())
            .filter(action -> action.risk() != RiskClass.R0)
            .toList();
    List<Action> others =
        changes.stream().filter(one -> !OwnServices.isAcceptedRepair(one, own)).toList();
    if (others.stream().allMatch(OwnServices::isPlainRestart)) {
      others.stream()
          .map(restart -> restart.fixed().get("service"))
          .filter(service -> ManagedUnits.danger(service, "").isEmpty())
          .forEach(service -> needs.add("repairs=" + service));
    }
    return !changes.isEmpty() && others.isEmpty();
  }

  /**
   * Returns the most permissive mode for a shared rule: the default, lowered to that of any local
   * rule with the same reading or action.
   */
  private RemedyMode boldest(Rule rule, RemedyMode usual) {
    return own.remediation().rules().stream()
        .filter(
            other -> isAboutSame(other, rule) || !Collections.disjoint(other.steps(), rule.steps()))
        .map(other -> own.remediation().repairs().modes().getOrDefault(other.name(), usual))
        .reduce(usual, RemedyMode::moreCareful);
  }

  private void limits(SourcedValue<SortedMap<String, List<Allowance>>> given) {
    String key = SettingKey.LIMITS.name();
    given
        .value()
        .forEach(
            (name, limit) -> {
              if (!isKept(key + "." + name)) {
                limits.put(name, limit);
                note(key + "." + name, limit.get(0).text(), given.origin());
              }
            });
    if (!cappedLimits().equals(limits)) {
      said.add("its own limits for reboot and poweroff still apply");
    }
    // List under the machine's own limits only those that no shared limit overrides.
    SortedMap<String, List<Allowance>> left = new TreeMap<>(own.remediation().repairs().limits());
    left.keySet().removeIf(name -> chosen.containsKey(key + "." + name));
    chosen.computeIfPresent(
        key, (name, before) -> new EffectiveSetting(SettingsResolver.text(left), before.origin()));
  }

  private void note(String key, String value, Origin origin) {
    chosen.put(key, new EffectiveSetting(value, origin));
  }
}
