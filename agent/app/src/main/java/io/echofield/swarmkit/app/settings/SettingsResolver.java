package io.echofield.swarmkit.app.settings;

import io.echofield.swarmkit.app.BrokerSetting;
import io.echofield.swarmkit.app.EffectiveSetting;
import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.HubSetting;
import io.echofield.swarmkit.app.LinkSetting;
import io.echofield.swarmkit.app.LogLevel;
import io.echofield.swarmkit.app.NoticeSetting;
import io.echofield.swarmkit.app.ProxySetting;
import io.echofield.swarmkit.app.RemediationSetting;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.app.ToolSetting;
import io.echofield.swarmkit.app.settings.schedules.ScheduleCheck;
import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.app.settings.value.Layer;
import io.echofield.swarmkit.app.settings.value.SettingKey;
import io.echofield.swarmkit.app.settings.value.SourcedValue;
import io.echofield.swarmkit.check.host.CheckSettings;
import io.echofield.swarmkit.check.host.HostChecks;
import io.echofield.swarmkit.check.host.HostThresholds;
import io.echofield.swarmkit.check.host.Limit;
import io.echofield.swarmkit.check.host.NamedCheck;
import io.echofield.swarmkit.core.heal.Allowance;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.node.context.NodeSettings;
import io.echofield.swarmkit.core.time.Spans;
import io.echofield.swarmkit.feature.carry.CarryModule;
import io.echofield.swarmkit.feature.transfer.TransferModule;
import io.echofield.swarmkit.notice.Destination;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.AlertTopic;
import io.echofield.swarmkit.remedy.UpgradeConsent;
import io.echofield.swarmkit.setting.Setting;
import io.echofield.swarmkit.setting.SettingValues;
import io.echofield.swarmkit.setting.Wording;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Builds the settings from all sources, and validates constraints that span several of them. */
public final class SettingsResolver {
  private final SettingChoices choices;
  private final Surroundings surroundings;

  public SettingsResolver(
      Layer flags, Layer file, Surroundings surroundings, Faults faults, List<String> notices) {
    this.choices = new SettingChoices(flags, file, faults, notices);
    this.surroundings = surroundings;
  }

  /** Where each setting came from; filled by {@link #settings}. */
  public Map<String, EffectiveSetting> effectiveSettings() {
    return choices.effectiveByKey;
  }

  /** Resolves all settings. {@code config} is the configuration file that was read, if any. */
  public Settings settings(Optional<Path> config) {
    Settings settings = resolve(config);
    ScheduleCheck.refuseOverLimit(
        settings, choices.listFromFile(SettingKey.SCHEDULES), choices.faults);
    return settings;
  }

  private Settings resolve(Optional<Path> config) {
    NodeAndFolder.Result nodeAndFolder =
        NodeAndFolder.find(
            choices.flags, choices.file, surroundings, choices.faults, choices.warnings);
    NodeId node = choices.recordAndGet(SettingKey.NODE_ID, nodeAndFolder.node());
    Path dataDir = choices.recordAndGet(SettingKey.DATA_DIR, nodeAndFolder.folder());
    ConsentFile.of(config, dataDir).addTo(choices.file, choices.warnings);
    OwnOrders.addTo(choices.file, config);
    boolean unprotected = choices.choose(SettingKey.UNPROTECTED_DATA);
    SortedMap<String, String> labels = labels();
    String topicRoot = choices.choose(SettingKey.TOPIC_ROOT);
    String cell = choices.choose(SettingKey.CELL);
    NetworkResolver network = new NetworkResolver(choices, surroundings);
    BrokerSetting broker = network.broker();
    List<LinkSetting> links = network.links();
    boolean mdns = choices.choose(SettingKey.MDNS);
    long health = choices.choose(SettingKey.HEALTH_INTERVAL);
    CheckSettings checks = checks(health);
    long sync = choices.choose(SettingKey.SYNC_INTERVAL);
    long maxAge = choices.choose(SettingKey.MAX_AGE);
    warnOfShortAge(health, maxAge);
    long lease = lease(sync);
    List<NodeId> peers =
        choices.choose(SettingKey.PEERS, List.<NodeId>of(), SettingsResolver::text).stream()
            .filter(peer -> !peer.equals(node))
            .distinct()
            .toList();
    RemediationSetting remediation =
        new RemediationResolver(choices).remediation(dataDir, topicRoot);
    HostPort http =
        new HostPort(choices.choose(SettingKey.HTTP_BIND), choices.choose(SettingKey.HTTP_PORT));
    HubSetting hub = network.hub();
    ToolSetting tools = tools(topicRoot);
    NoticeSetting alerts = notices(topicRoot);
    ProxySetting proxy = network.proxy();
    LogLevel level = choices.choose(SettingKey.LOG_LEVEL);
    return new Settings(
        node,
        dataDir,
        unprotected,
        labels,
        topicRoot,
        cell,
        broker,
        links,
        mdns,
        health,
        checks,
        sync,
        maxAge,
        lease,
        peers,
        remediation,
        http,
        hub,
        tools,
        alerts,
        proxy,
        level,
        withTransfers(features(), config)
            .with(Consent.ACCEPTS_NEARBY, choices.choose(SettingKey.ACCEPT_NEARBY))
            .with(CarryModule.DRIVES, choices.choose(SettingKey.ACCEPT_DRIVES))
            .with(CarryModule.LIMIT, choices.choose(SettingKey.ACCEPT_CARRY).stream().toList()));
  }

  private SettingValues features() {
    SettingValues values = SettingValues.DEFAULTS;
    for (SettingKey.FeatureSetting<?> declared : SettingKey.featureSettings()) {
      values = withChosen(values, declared);
    }
    for (SettingKey.Items<?> key : SettingKey.structured()) {
      values = withItems(values, key);
    }
    return values;
  }

  private <E> SettingValues withItems(SettingValues values, SettingKey.Items<E> key) {
    Setting.Structured<E> setting = key.setting();
    List<SourcedValue<E>> items = choices.listFromFile(key);
    items.forEach(each ->
        choices.recordValue(
            setting.key(each.value()), setting.formatter().apply(each.value()), each.origin()));
    return values.with(setting, items.stream().map(SourcedValue::value).toList());
  }

  private SettingValues withTransfers(SettingValues values, Optional<Path> config) {
    List<String> logs = choices.chooseNames(SettingKey.ACCEPT_LOGS);
    List<String> folders = new ArrayList<>(choices.chooseNames(SettingKey.ACCEPT_FILES));
    if (!choices.chooseNames(SettingKey.ACCEPT_UPGRADES).isEmpty()) {
      folders.add(UpgradeConsent.FOLDER);
    }
    boolean needed = !logs.isEmpty() || !folders.isEmpty();
    return values
        .with(TransferModule.LOGS, logs)
        .with(TransferModule.FILES, List.copyOf(folders))
        .with(TransferModule.CONFIGURATION, needed ? config.stream().toList() : List.of());
  }

  private <T> SettingValues withChosen(
      SettingValues values, SettingKey.FeatureSetting<T> declared) {
    return values.with(declared.setting(), choices.choose(declared.key()));
  }

  private SortedMap<String, String> labels() {
    SortedMap<String, String> labels = new TreeMap<>();
    choices
        .file
        .orElse(SettingKey.LABELS, new TreeMap<>())
        .forEach((name, value) -> {
          labels.put(name, value.value());
          choices.recordValue("labels." + name, value.value(), value.origin());
        });
    return labels;
  }

  private ToolSetting tools(String topicRoot) {
    Optional<HostPort> page = choices.chooseOptional(SettingKey.HTTP_PAGE);
    boolean metrics = choices.choose(SettingKey.HTTP_METRICS);
    boolean discovery = choices.choose(SettingKey.HA_DISCOVERY);
    String prefix = choices.choose(SettingKey.HA_PREFIX);
    if (prefix.equals(topicRoot) || prefix.startsWith(topicRoot + "/")) {
      choices.refuse(
          SettingKey.HA_PREFIX,
          "must not be below "
              + topicRoot
              + "/, where the nodes exchange their own data; use Home Assistant's discovery prefix");
    }
    return new ToolSetting(
        page,
        metrics,
        discovery ? Optional.of(prefix) : Optional.empty(),
        choices.choose(SettingKey.TASK_EVENTS),
        choices.choose(SettingKey.HEALTH_PUBLISH) == SettingKey.Publishing.ALWAYS);
  }

  private NoticeSetting notices(String topicRoot) {
    List<Destination> to =
        choices.choose(
            SettingKey.NOTICES_TO,
            NoticeSetting.USUAL.to(),
            all -> all.stream().map(Destination::name).collect(Collectors.joining(", ")));
    // Topics are checked here because the swarm's name may come from an option.
    for (Destination one : to) {
      if (one.kind() == Destination.Kind.TOPIC) {
        AlertTopic.validate(one.address(), topicRoot)
            .ifPresent(fault ->
                choices.refuse(
                    SettingKey.NOTICES_TO,
                    "the topic "
                        + fault
                        + ", not "
                        + Wording.quote(one.address())
                        + "; correct it"));
      }
    }
    return new NoticeSetting(
        to,
        choices.choose(SettingKey.SILENT_AFTER),
        choices.chooseOptional(SettingKey.NOTICES_ALIVE),
        choices.choose(SettingKey.PRESENCE).intermittent(),
        choices.choose(SettingKey.NOTICES_SHUTDOWNS),
        choices.choose(SettingKey.NOTICES_RULES),
        choices.choose(SettingKey.NOTICES_REPAIRS));
  }

  private CheckSettings checks(long cycleMillis) {
    HostThresholds defaults = HostThresholds.DEFAULT;
    HostThresholds thresholds =
        new HostThresholds(
            limit(SettingKey.CHECK_DISK, defaults.diskFreePct()),
            limit(SettingKey.CHECK_MEMORY, defaults.memoryPct()),
            limit(SettingKey.CHECK_LOAD, defaults.loadPerCore()),
            limit(SettingKey.CHECK_TEMPERATURE, defaults.temperatureC()),
            limit(SettingKey.CHECK_BATTERY, defaults.batteryPct()));
    List<String> ignored = choices.chooseNames(SettingKey.CHECK_SENSORS_IGNORED);
    List<NamedCheck> named = new ArrayList<>();
    for (SourcedValue<NamedCheck> check : choices.listFromFile(SettingKey.CHECKS_NAMED)) {
      named.add(check.value());
      choices.recordValue(HostChecks.keyOf(check.value()), check.value().text(), check.origin());
    }
    Optional<List<String>> readings =
        choices.find(SettingKey.HEALTH_READINGS).isPresent()
            ? Optional.of(choices.chooseNames(SettingKey.HEALTH_READINGS))
            : Optional.empty();
    return new CheckSettings(thresholds, ignored, named, cycleMillis, readings);
  }

  private Limit limit(SettingKey<Limit> key, Limit defaults) {
    return choices.choose(key, defaults, SettingsResolver::text);
  }

  /** Returns a limit as {@code config show} prints it. */
  public static String text(Limit limit) {
    return "degraded "
        + Reading.decimal(limit.degradedMilli())
        + ", critical "
        + Reading.decimal(limit.criticalMilli());
  }

  /** Resolves the lease duration, which must outlast a few lost beacons. */
  private long lease(long syncMillis) {
    long lease = choices.choose(SettingKey.LEASE, NodeSettings.defaultLeaseMillis(syncMillis));
    long min = NodeSettings.BEACONS_PER_LEASE * syncMillis;
    if (lease < min) {
      choices.refuse(
          SettingKey.LEASE,
          "must be "
              + NodeSettings.BEACONS_PER_LEASE
              + " times sync.interval ("
              + Spans.text(syncMillis)
              + ") or more, not `"
              + Spans.text(lease)
              + "`; write "
              + Spans.text(min));
      return min;
    }
    return lease;
  }

  /**
   * Warns if the maximum report age is not above the health interval. This is not an error, because
   * a test may want it.
   */
  private void warnOfShortAge(long healthMillis, long maxAgeMillis) {
    if (maxAgeMillis <= healthMillis) {
      choices.warnings.add(
          choices.effectiveByKey.get(SettingKey.MAX_AGE.name()).origin().text()
              + ": peers show as silent between two reports, because sync.max_age ("
              + Spans.text(maxAgeMillis)
              + ") is not above health.interval ("
              + Spans.text(healthMillis)
              + "); raise it");
    }
  }

  /** Returns the limits of repairs as {@code config show} prints them. */
  public static String text(SortedMap<String, List<Allowance>> limits) {
    return limits.entrySet().stream()
        .map(limit -> limit.getKey() + ": " + limit.getValue().getFirst().text())
        .collect(Collectors.joining(", ", "{", "}"));
  }

  /**
   * Formats an action as its handler, its fixed parameters, and the names of its variable
   * parameters.
   */
  public static String text(Action action) {
    StringBuilder text = new StringBuilder(action.handler());
    action
        .fixed()
        .forEach((name, value) -> text.append(' ').append(name).append('=').append(value));
    action.variable().forEach(parameter -> text.append(' ').append(parameter.name()).append("=?"));
    return text.toString();
  }

  private static String text(List<NodeId> nodes) {
    return nodes.stream().map(NodeId::text).collect(Collectors.joining(" "));
  }
}
