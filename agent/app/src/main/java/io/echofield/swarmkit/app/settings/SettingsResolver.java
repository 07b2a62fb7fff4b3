package io.echofield.swarmkit.app.settings;

import io.echofield.swarmkit.app.BrokerSetting;
import io.echofield.swarmkit.app.EffectiveSetting;
import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.HubSetting;
import io.echofield.swarmkit.app.LinkSetting;
import io.echofield.swarmkit.app.LogLevel;
import io.echofield.swarmkit.app.NoticeSetting;
import io.echofield.swarmkit.app.OrderSetting;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.ProxySetting;
import io.echofield.swarmkit.app.RemediationSetting;
import io.echofield.swarmkit.app.RepairSetting;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SharingSetting;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.app.ToolSetting;
import io.echofield.swarmkit.app.settings.schedules.ScheduleCheck;
import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.app.settings.value.Layer;
import io.echofield.swarmkit.app.settings.value.SettingKey;
import io.echofield.swarmkit.app.settings.value.SourcedValue;
import io.echofield.swarmkit.broker.BrokerSettings.Anonymous;
import io.echofield.swarmkit.check.host.CheckSettings;
import io.echofield.swarmkit.check.host.HostChecks;
import io.echofield.swarmkit.check.host.HostThresholds;
import io.echofield.swarmkit.check.host.Limit;
import io.echofield.swarmkit.check.host.NamedCheck;
import io.echofield.swarmkit.core.heal.Allowance;
import io.echofield.swarmkit.core.heal.Hold;
import io.echofield.swarmkit.core.heal.Rule;
import io.echofield.swarmkit.core.health.Comparison;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.node.context.NodeSettings;
import io.echofield.swarmkit.core.time.Spans;
import io.echofield.swarmkit.feature.transfer.TransferModule;
import io.echofield.swarmkit.link.Tariff;
import io.echofield.swarmkit.link.proxy.Proxies;
import io.echofield.swarmkit.link.proxy.ProxyServer;
import io.echofield.swarmkit.notice.Destination;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.ActionCatalog;
import io.echofield.swarmkit.remedy.FromMembers;
import io.echofield.swarmkit.remedy.NoticeTopic;
import io.echofield.swarmkit.remedy.Parameter;
import io.echofield.swarmkit.remedy.RemedyMode;
import io.echofield.swarmkit.remedy.host.NotifyHandler;
import io.echofield.swarmkit.setting.Setting;
import io.echofield.swarmkit.setting.SettingValues;
import io.echofield.swarmkit.setting.Wording;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Takes each setting from the first source that gives it, and records the source. */
public final class SettingsResolver {
  /** The default rule: if the disk is nearly full, clean this node's temporary folder. */
  static final Rule RULE =
      new Rule(
          ActionCatalog.CLEAN_OWN_TEMP,
          "disk_free_pct",
          Comparison.LESS,
          10_000,
          Hold.USUAL.cycles(),
          new ActionName(ActionCatalog.CLEAN_OWN_TEMP));

  private final Layer flags;
  private final Layer file;
  private final Surroundings surroundings;
  private final Faults faults;
  private final List<String> notices;
  private final Map<String, EffectiveSetting> chosen = new LinkedHashMap<>();

  public SettingsResolver(
      Layer flags, Layer file, Surroundings surroundings, Faults faults, List<String> notices) {
    this.flags = flags;
    this.file = file;
    this.surroundings = surroundings;
    this.faults = faults;
    this.notices = notices;
  }

  /** Where each setting came from; filled by {@link #settings}. */
  public Map<String, EffectiveSetting> chosen() {
    return chosen;
  }

  /** {@code config}: the file that was read. */
  public Settings settings(Optional<Path> config) {
    Settings settings = resolved(config);
    ScheduleCheck.refuseOverLimit(settings, listed(SettingKey.SCHEDULES), faults);
    return settings;
  }

  private Settings resolved(Optional<Path> config) {
    NodeAndFolder.Found place = NodeAndFolder.find(flags, file, surroundings, faults, notices);
    NodeId node = noted(SettingKey.NODE_ID, place.node());
    Path dataDir = noted(SettingKey.DATA_DIR, place.folder());
    ConsentFile.of(config, dataDir).addTo(file, notices);
    OwnOrders.addTo(file, config);
    boolean unprotected = choose(SettingKey.UNPROTECTED_DATA);
    SortedMap<String, String> labels = labels();
    String topicRoot = choose(SettingKey.TOPIC_ROOT);
    String cell = choose(SettingKey.CELL);
    BrokerSetting broker = broker();
    List<LinkSetting> links = links();
    boolean mdns = choose(SettingKey.MDNS);
    long health = choose(SettingKey.HEALTH_INTERVAL);
    CheckSettings checks = checks(health);
    long sync = choose(SettingKey.SYNC_INTERVAL);
    long maxAge = choose(SettingKey.MAX_AGE);
    warnOfShortAge(health, maxAge);
    long lease = lease(sync);
    List<NodeId> peers =
        choose(SettingKey.PEERS, List.<NodeId>of(), SettingsResolver::text).stream()
            .filter(peer -> !peer.equals(node))
            .distinct()
            .toList();
    RemediationSetting remediation = remediation(dataDir, topicRoot);
    HostPort http = new HostPort(choose(SettingKey.HTTP_BIND), choose(SettingKey.HTTP_PORT));
    HubSetting hub = hub();
    ToolSetting tools = tools(topicRoot);
    NoticeSetting told = notices(topicRoot);
    ProxySetting proxy = proxy();
    LogLevel level = choose(SettingKey.LOG_LEVEL);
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
        told,
        proxy,
        level,
        withTransfers(features(), config)
            .with(Consent.ACCEPTS_NEARBY, choose(SettingKey.ACCEPT_NEARBY)));
  }

  private SettingValues features() {
    SettingValues values = SettingValues.DEFAULTS;
    for (SettingKey.Declared<?> declared : SettingKey.ofFeatures()) {
      values = withChosen(values, declared);
    }
    for (SettingKey.Items<?> key : SettingKey.structured()) {
      values = withItems(values, key);
    }
    return values;
  }

  private <E> SettingValues withItems(SettingValues values, SettingKey.Items<E> key) {
    Setting.Structured<E> setting = key.setting();
    List<SourcedValue<E>> items = listed(key);
    items.forEach(
        each ->
            note(
                setting.key(each.value()), setting.formatter().apply(each.value()), each.origin()));
    return values.with(setting, items.stream().map(SourcedValue::value).toList());
  }

  private SettingValues withTransfers(SettingValues values, Optional<Path> config) {
    List<String> logs = accepted(SettingKey.ACCEPT_LOGS);
    List<String> folders = new ArrayList<>(accepted(SettingKey.ACCEPT_FILES));
    if (!accepted(SettingKey.ACCEPT_UPGRADES).isEmpty()) {
      folders.add(UpgradeOrder.FOLDER);
    }
    boolean needed = !logs.isEmpty() || !folders.isEmpty();
    return values
        .with(TransferModule.LOGS, logs)
        .with(TransferModule.FILES, List.copyOf(folders))
        .with(TransferModule.CONFIGURATION, config.filter(any -> needed).stream().toList());
  }

  private List<String> accepted(SettingKey<List<String>> key) {
    return choose(key, List.<String>of(), names -> String.join(", ", names));
  }

  private <T> SettingValues withChosen(SettingValues values, SettingKey.Declared<T> declared) {
    return values.with(declared.setting(), choose(declared.key()));
  }

  private SortedMap<String, String> labels() {
    SortedMap<String, String> labels = new TreeMap<>();
    file.get(SettingKey.LABELS)
        .ifPresent(
            given ->
                given
                    .value()
                    .forEach(
                        (name, value) -> {
                          labels.put(name, value.value());
                          note("labels." + name, value.value(), value.origin());
                        }));
    return labels;
  }

  private BrokerSetting broker() {
    boolean enabled = choose(SettingKey.BROKER_ENABLED);
    String bind = choose(SettingKey.BROKER_BIND);
    int port = choose(SettingKey.BROKER_PORT);
    Anonymous anonymous = choose(SettingKey.BROKER_ANONYMOUS);
    if (choose(SettingKey.BROKER_IN_PROCESS)) {
      notices.add(
          "broker.in_process has no effect: the broker always runs in a process of its own;"
              + " delete the line");
    }
    boolean insecure = choose(SettingKey.BROKER_INSECURE);

    if (enabled && insecure && !HostPort.isLoopback(bind)) {
      notices.add(
          "the broker listens on "
              + bind
              + " without TLS: everybody on that network can read passwords and messages");
    }
    return new BrokerSetting(enabled, bind, port, anonymous, insecure, Optional.empty());
  }

  private HubSetting hub() {
    HubSetting hub =
        new HubSetting(ifGiven(SettingKey.HTTP_LINKS), choose(SettingKey.HTTP_INSECURE));
    if (hub.insecure()) {
      hub.address()
          .filter(at -> !HostPort.isLoopback(at.host()))
          .ifPresent(
              at ->
                  notices.add(
                      "links are answered on "
                          + at.text()
                          + " without TLS: everybody on that network can read messages"));
    }
    return hub;
  }

  private ToolSetting tools(String topicRoot) {
    Optional<HostPort> page = ifGiven(SettingKey.HTTP_PAGE);
    boolean metrics = choose(SettingKey.HTTP_METRICS);
    boolean discovery = choose(SettingKey.HA_DISCOVERY);
    String prefix = choose(SettingKey.HA_PREFIX);
    if (prefix.equals(topicRoot) || prefix.startsWith(topicRoot + "/")) {
      faults.add(
          chosen.get(SettingKey.HA_PREFIX.name()).origin(),
          SettingKey.HA_PREFIX.name()
              + ": must not be below "
              + topicRoot
              + "/, where the nodes exchange their own data; write what Home Assistant has as its "
              + "discovery prefix");
    }
    return new ToolSetting(
        page,
        metrics,
        discovery ? Optional.of(prefix) : Optional.empty(),
        choose(SettingKey.TASK_EVENTS),
        choose(SettingKey.HEALTH_PUBLISH) == SettingKey.Publishing.ALWAYS);
  }

  private NoticeSetting notices(String topicRoot) {
    List<Destination> to =
        choose(
            SettingKey.NOTICES_TO,
            NoticeSetting.USUAL.to(),
            all -> all.stream().map(Destination::name).collect(Collectors.joining(", ")));
    // Checked here because the swarm's name may come from an option.
    for (Destination one : to) {
      if (one.kind() == Destination.Kind.TOPIC) {
        NoticeTopic.fault(one.address(), topicRoot)
            .ifPresent(
                fault ->
                    faults.add(
                        chosen.get(SettingKey.NOTICES_TO.name()).origin(),
                        SettingKey.NOTICES_TO.name()
                            + ": the topic "
                            + fault
                            + ", not "
                            + Wording.shown(one.address())
                            + "; correct it"));
      }
    }
    return new NoticeSetting(
        to,
        choose(SettingKey.SILENT_AFTER),
        ifGiven(SettingKey.ALIVE),
        choose(SettingKey.PRESENCE) == SettingKey.Presence.SOMETIMES,
        choose(SettingKey.NOTICES_SHUTDOWNS),
        choose(SettingKey.NOTICES_RULES),
        choose(SettingKey.NOTICES_REPAIRS));
  }

  private ProxySetting proxy() {
    Optional<String> server = ifGiven(SettingKey.PROXY);
    Optional<Path> password = ifGiven(SettingKey.PROXY_PASSWORD);
    if (password.isPresent() && !server.orElse("").contains("@")) {
      faults.add(
          chosen.get(SettingKey.PROXY_PASSWORD.name()).origin(),
          SettingKey.PROXY_PASSWORD.name()
              + ": a password needs a user name; write proxy: http://USER@HOST:PORT");
    }
    if (server.isEmpty()) {
      List<String> names =
          Stream.of("https", "http").flatMap(scheme -> Proxies.names(scheme).stream()).toList();
      noteVariable(SettingKey.PROXY, names, ProxySetting.NONE, this::proxyOfVariable);
    }
    Optional<SourcedValue<String>> exceptions = given(SettingKey.NO_PROXY);
    exceptions.ifPresentOrElse(
        hosts -> note(SettingKey.NO_PROXY.name(), hosts.value(), hosts.origin()),
        () -> noteVariable(SettingKey.NO_PROXY, Proxies.EXCEPTIONS, "", (name, hosts) -> hosts));
    return new ProxySetting(server, password, exceptions.map(SourcedValue::value));
  }

  /** Records what the first of some variables says that is set, for a key that is missing. */
  private void noteVariable(
      SettingKey<?> setting,
      List<String> names,
      String usual,
      BiFunction<String, String, String> text) {
    Optional<String> name =
        names.stream().filter(each -> surroundings.variable(each).isPresent()).findFirst();
    note(
        setting.name(),
        name.map(each -> text.apply(each, surroundings.variable(each).get())).orElse(usual),
        name.map(Origin::environment).orElse(Origin.DEFAULT));
  }

  private String proxyOfVariable(String name, String text) {
    return ProxyServer.parse(text, name)
        .fold(
            ProxyServer::toString,
            reason -> {
              notices.add("$" + name + " " + reason);
              return "unusable";
            });
  }

  private List<LinkSetting> links() {
    Optional<SourcedValue<List<SourcedValue<LinkSetting>>>> typed = flags.get(SettingKey.LINKS);
    Optional<SourcedValue<List<SourcedValue<LinkSetting>>>> written = file.get(SettingKey.LINKS);
    if (typed.isPresent() && written.isPresent() && !written.get().value().isEmpty()) {
      notices.add(
          typed.get().origin().text()
              + ": the links of "
              + written.get().origin().source()
              + " are not used, flags win; name them as --link too to keep them");
    }
    List<LinkSetting> links = new ArrayList<>();
    for (SourcedValue<LinkSetting> link :
        typed.or(() -> written).map(SourcedValue::value).orElse(List.of())) {
      links.add(link.value());
      note("links." + link.value().name(), text(link.value()), link.origin());
      tight(link.value()).ifPresent(budget -> notices.add(link.origin().text() + ": " + budget));
    }
    return links;
  }

  /** Warns of a budget that cannot last. */
  private static Optional<String> tight(LinkSetting link) {
    return link.tariff()
        .filter(tariff -> tariff.hasBudget() && tariff.monthBytesMax() < Tariff.ALIVE_MONTH_BYTES)
        .map(
            tariff ->
                "the link %s has a budget of %s and needs about %s to stay alive, so it will move more than that; write a larger budget, or metered: true for none"
                    .formatted(
                        link.name(), tariff.text(), new Tariff(Tariff.ALIVE_MONTH_BYTES).text()));
  }

  private static String text(LinkSetting link) {
    return place(link) + link.tariff().map(tariff -> " metered: " + tariff.text()).orElse("");
  }

  private static String place(LinkSetting link) {
    return link.fold(
        mqtt ->
            mqtt.address()
                + mqtt.userName().map(user -> " user " + user).orElse("")
                + mqtt.passwordFile().map(password -> " password in " + password).orElse("")
                + (mqtt.swarm() ? " swarm's account" : ""),
        LinkSetting::address,
        http ->
            http.address()
                + http.userName().map(user -> " user " + user).orElse("")
                + http.passwordFile().map(password -> " password in " + password).orElse(""),
        radio -> radio.address() + radio.channel().map(name -> " channel " + name).orElse(""));
  }

  private CheckSettings checks(long cycleMillis) {
    HostThresholds usual = HostThresholds.DEFAULT;
    HostThresholds thresholds =
        new HostThresholds(
            limit(SettingKey.CHECK_DISK, usual.diskFreePct()),
            limit(SettingKey.CHECK_MEMORY, usual.memoryPct()),
            limit(SettingKey.CHECK_LOAD, usual.loadPerCore()),
            limit(SettingKey.CHECK_TEMPERATURE, usual.temperatureC()),
            limit(SettingKey.CHECK_BATTERY, usual.batteryPct()));
    List<String> ignored =
        choose(
            SettingKey.CHECK_SENSORS_IGNORED, List.<String>of(), names -> String.join(", ", names));
    List<NamedCheck> named = new ArrayList<>();
    for (SourcedValue<NamedCheck> check : listed(SettingKey.CHECKS_NAMED)) {
      named.add(check.value());
      note(HostChecks.keyOf(check.value()), check.value().text(), check.origin());
    }
    return new CheckSettings(thresholds, ignored, named, cycleMillis);
  }

  private Limit limit(SettingKey<Limit> key, Limit usual) {
    return choose(key, usual, SettingsResolver::text);
  }

  /** Returns a limit as {@code config show} prints it. */
  public static String text(Limit limit) {
    return "degraded "
        + Reading.decimal(limit.degradedMilli())
        + ", critical "
        + Reading.decimal(limit.criticalMilli());
  }

  /** A lease must outlast a few lost beacons. */
  private long lease(long syncMillis) {
    long lease = choose(SettingKey.LEASE, NodeSettings.usualLeaseMillis(syncMillis));
    long min = NodeSettings.BEACONS_A_LEASE * syncMillis;
    if (lease < min) {
      faults.add(
          chosen.get(SettingKey.LEASE.name()).origin(),
          "sync.lease: must be "
              + NodeSettings.BEACONS_A_LEASE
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

  /** Warns only: a test may want it, but it is hardly intended. */
  private void warnOfShortAge(long healthMillis, long maxAgeMillis) {
    if (maxAgeMillis <= healthMillis) {
      notices.add(
          chosen.get(SettingKey.MAX_AGE.name()).origin().text()
              + ": peers show as silent between two reports, because sync.max_age ("
              + Spans.text(maxAgeMillis)
              + ") is not above health.interval ("
              + Spans.text(healthMillis)
              + "); raise it");
    }
  }

  private RemediationSetting remediation(Path dataDir, String topicRoot) {
    FromMembers fromMembers = choose(SettingKey.FROM_MEMBERS);
    choose(SettingKey.ACCEPT_ORDERS); // only for `config show`
    RemedyMode mode = choose(SettingKey.REMEDY_MODE);
    SortedMap<ActionName, SourcedValue<Action>> actions = new TreeMap<>();
    ActionCatalog.builtIn(Settings.ownTemp(dataDir).toString())
        .forEach(action -> actions.put(action.name(), new SourcedValue<>(action, Origin.DEFAULT)));
    Stream.concat(listed(SettingKey.ACTIONS).stream(), listed(SettingKey.RULE_ACTIONS).stream())
        .forEach(action -> actions.put(action.value().name(), action));
    actions.forEach(
        (name, action) ->
            note("remediation.actions." + name, text(action.value()), action.origin()));
    actions.values().forEach(action -> refuseTopicsOfSwarm(action, topicRoot));
    List<SourcedValue<Rule>> rules =
        file.get(SettingKey.RULES)
            .map(SourcedValue::value)
            .orElseGet(() -> List.of(new SourcedValue<>(RULE, Origin.DEFAULT)));
    rules.forEach(
        rule ->
            note("remediation.rules." + rule.value().name(), rule.value().text(), rule.origin()));
    return new RemediationSetting(
        mode,
        actions.values().stream().map(SourcedValue::value).toList(),
        rules.stream().map(SourcedValue::value).toList(),
        fromMembers,
        repairs(),
        file.get(SettingKey.ORDERS).map(SourcedValue::value).orElse(OrderSetting.USUAL),
        sharing());
  }

  private SharingSetting sharing() {
    boolean programs = choose(SettingKey.SHARED_PROGRAMS);
    List<String> keep =
        new ArrayList<>(
            choose(SettingKey.KEEP, List.<String>of(), keys -> String.join(", ", keys)));
    // Options win over shared settings too.
    flags
        .get(SettingKey.HEALTH_INTERVAL)
        .ifPresent(any -> keep.add(SettingKey.HEALTH_INTERVAL.name()));
    boolean scripts = choose(SettingKey.ACCEPT_SCRIPTS);
    List<String> repairs = accepted(SettingKey.ACCEPT_REPAIRS);
    return new SharingSetting(programs, keep, Optional.empty(), scripts, repairs);
  }

  /** Checked here because the swarm's name may come from an option. */
  private void refuseTopicsOfSwarm(SourcedValue<Action> action, String topicRoot) {
    List<String> topics = new ArrayList<>();
    Optional.ofNullable(action.value().fixed().get("topic")).ifPresent(topics::add);
    for (Parameter parameter : action.value().variable()) {
      if (parameter.name().equals("topic") && parameter.kind() instanceof Parameter.OneOf oneOf) {
        topics.addAll(oneOf.words());
      }
    }
    for (String topic :
        action.value().handler().equals(NotifyHandler.NAME) ? topics : List.<String>of()) {
      NoticeTopic.fault(topic, topicRoot)
          .ifPresent(
              fault ->
                  faults.add(
                      action.origin(),
                      "topic: " + fault + ", not " + Wording.shown(topic) + "; correct it"));
    }
  }

  private RepairSetting repairs() {
    RepairSetting usual = RepairSetting.USUAL;
    return new RepairSetting(
        choose(SettingKey.VERIFY),
        choose(SettingKey.LIMITS, usual.limits(), SettingsResolver::text),
        choose(SettingKey.HOLD, usual.hold(), List::toString),
        file.get(SettingKey.RULE_MODES).map(SourcedValue::value).orElse(usual.modes()));
  }

  /** Returns the limits of repairs as {@code config show} prints them. */
  public static String text(SortedMap<String, List<Allowance>> limits) {
    return limits.entrySet().stream()
        .map(limit -> limit.getKey() + ": " + limit.getValue().get(0).text())
        .collect(Collectors.joining(", ", "{", "}"));
  }

  /** The handler, its fixed parameters, and the names of variable ones. */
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

  private <T> T choose(SettingKey.Value<T> setting) {
    return choose(setting, setting.defaultValue());
  }

  private <T> T choose(SettingKey.Value<T> setting, T usual) {
    return noted(setting, given(setting).orElse(new SourcedValue<>(usual, Origin.DEFAULT)));
  }

  private <T> T choose(SettingKey<T> setting, T usual, Function<T, String> text) {
    SourcedValue<T> value = given(setting).orElse(new SourcedValue<>(usual, Origin.DEFAULT));
    note(setting.name(), text.apply(value.value()), value.origin());
    return value.value();
  }

  /** A setting without a default. */
  private <T> Optional<T> ifGiven(SettingKey.Value<T> setting) {
    return given(setting).map(value -> noted(setting, value));
  }

  private <T> Optional<SourcedValue<T>> given(SettingKey<T> setting) {
    return flags.get(setting).or(() -> file.get(setting));
  }

  private <T> T noted(SettingKey.Value<T> setting, SourcedValue<T> value) {
    note(setting.name(), setting.text(value.value()), value.origin());
    return value.value();
  }

  private void note(String key, String value, Origin origin) {
    chosen.put(key, new EffectiveSetting(value, origin));
  }

  private <T> List<T> listed(SettingKey<List<T>> setting) {
    return file.get(setting).map(SourcedValue::value).orElse(List.of());
  }
}
