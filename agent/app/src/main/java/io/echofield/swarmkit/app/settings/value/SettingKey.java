package io.echofield.swarmkit.app.settings.value;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.LinkSetting;
import io.echofield.swarmkit.app.LogLevel;
import io.echofield.swarmkit.app.OrderSetting;
import io.echofield.swarmkit.app.RepairSetting;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SharingSetting;
import io.echofield.swarmkit.app.features.Features;
import io.echofield.swarmkit.broker.BrokerSettings.Anonymous;
import io.echofield.swarmkit.check.host.Limit;
import io.echofield.swarmkit.check.host.NamedCheck;
import io.echofield.swarmkit.core.alert.Availability;
import io.echofield.swarmkit.core.heal.Allowance;
import io.echofield.swarmkit.core.heal.Rule;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.time.Spans;
import io.echofield.swarmkit.feature.alerts.AlertsModule;
import io.echofield.swarmkit.feature.carry.CarryModule;
import io.echofield.swarmkit.feature.carry.van.CarryLimit;
import io.echofield.swarmkit.feature.collect.CollectModule;
import io.echofield.swarmkit.feature.collect.setting.SourceSetting;
import io.echofield.swarmkit.feature.dashboard.DashboardModule;
import io.echofield.swarmkit.feature.homeassistant.HomeAssistantModule;
import io.echofield.swarmkit.feature.schedules.ScheduledAction;
import io.echofield.swarmkit.feature.schedules.SchedulesModule;
import io.echofield.swarmkit.feature.transfer.TransferModule;
import io.echofield.swarmkit.notice.Destination;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.FromMembers;
import io.echofield.swarmkit.remedy.Orders;
import io.echofield.swarmkit.remedy.RemedyMode;
import io.echofield.swarmkit.setting.Setting;
import io.echofield.swarmkit.setting.ValueReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * The table of settings: every key of the configuration file, with the type of its value.
 *
 * <p>Most settings are a single {@link Value}, whose default and syntax are defined here. The
 * others are mappings or lists with a dedicated reader.
 */
public class SettingKey<T> {
  /**
   * All single-value settings. Filled while this class is initialised, and never changed
   * afterwards.
   */
  private static final List<Value<?>> VALUES = new ArrayList<>();

  private static final List<FeatureSetting<?>> FEATURE_SETTINGS = new ArrayList<>();
  private static final List<Items<?>> STRUCTURED = new ArrayList<>();

  // Settings with a single value.
  public static final Value<NodeId> NODE_ID = value("node_id", ValueReader::nodeId, NodeId::text);
  public static final Value<Path> DATA_DIR = path("data_dir");
  public static final Value<Boolean> UNPROTECTED_DATA = bool("unprotected_data", false);
  public static final Value<Path> TASK_STORE = path("task_store_path");
  public static final Value<Path> STATE_STORE = path("state_store_path");
  public static final Value<String> TOPIC_ROOT =
      text(
          "topic_root",
          Settings.TOPIC_ROOT_DEFAULT,
          text -> ValueReader.topicLevel(text, Bounds.TOPIC_ROOT_CHARACTERS));
  public static final Value<String> CELL =
      text(
          "cell",
          Settings.CELL_DEFAULT,
          text -> ValueReader.topicLevel(text, Bounds.CELL_CHARACTERS));
  public static final Value<Boolean> BROKER_ENABLED = bool("broker.enabled", false);
  public static final Value<String> BROKER_BIND =
      text("broker.bind", "127.0.0.1", AddressReader::ownAddress);
  public static final Value<Integer> BROKER_PORT = port("broker.port");
  public static final Value<Anonymous> BROKER_ANONYMOUS =
      keyword("broker.anonymous", Anonymous.HEALTH, each -> each.name().toLowerCase(Locale.ROOT));

  /** Accepted and ignored: the broker always runs in a separate process. */
  public static final Value<Boolean> BROKER_IN_PROCESS = bool("broker.in_process", false);

  public static final Value<Boolean> BROKER_INSECURE = bool("broker.insecure", false);
  public static final Value<Boolean> MDNS = bool("discovery.mdns", false);
  public static final Value<Long> HEALTH_INTERVAL = interval("health.interval", 30_000);
  public static final Value<Publishing> HEALTH_PUBLISH =
      keyword("health.publish", Publishing.CHANGES, each -> each.name().toLowerCase(Locale.ROOT));
  public static final Value<Long> SYNC_INTERVAL = interval("sync.interval", 10_000);
  public static final Value<Long> MAX_AGE =
      duration("sync.max_age", 900_000, Bounds.MAX_AGE_MILLIS_MIN, Bounds.MAX_AGE_MILLIS_MAX);

  /** The lease duration. Its default depends on the sync interval, see {@code SettingsResolver}. */
  public static final Value<Long> LEASE =
      duration("sync.lease", 0, Bounds.LEASE_MILLIS_MIN, Bounds.LEASE_MILLIS_MAX);

  public static final Value<Boolean> SHARED_PROGRAMS = bool(SharingSetting.PROGRAMS, false);
  public static final Value<FromMembers> FROM_MEMBERS =
      keyword(FromMembers.SETTING, FromMembers.HARMLESS, FromMembers::word);
  public static final Value<Boolean> ACCEPT_ORDERS = bool(Orders.SETTING, false);
  public static final Value<Boolean> ACCEPT_SCRIPTS = bool("accept.scripts", false);
  public static final Value<Boolean> ACCEPT_NEARBY = bool("accept.nearby", false);
  public static final Value<Boolean> ACCEPT_DRIVES = bool("accept.drives", false);
  public static final Value<Optional<CarryLimit>> ACCEPT_CARRY =
      withDefault(
          CarryModule.LIMIT.name(), Optional.empty(), CarrySetting::read, CarrySetting::text);
  public static final Value<RemedyMode> REMEDY_MODE =
      keyword("remediation.mode", RemedyMode.DRY_RUN, RemedyMode::word);
  public static final Value<Long> VERIFY =
      duration("remediation.verify", RepairSetting.USUAL.verifyMillis(), 1_000, 86_400_000);
  public static final Value<String> HTTP_BIND =
      text("http.bind", "127.0.0.1", AddressReader::loopback);
  public static final Value<Integer> HTTP_PORT = port("http.port");
  public static final Value<HostPort> HTTP_LINKS =
      value("http.links", AddressReader::ownHostPort, HostPort::text);
  public static final Value<Boolean> HTTP_INSECURE = bool("http.insecure", false);
  public static final Value<HostPort> HTTP_PAGE =
      value("http.page", AddressReader::ownHostPort, HostPort::text);
  public static final Value<Boolean> HTTP_METRICS = of(DashboardModule.METRICS);
  public static final Value<Boolean> HA_DISCOVERY = of(HomeAssistantModule.DISCOVERY);
  public static final Value<String> HA_PREFIX = of(HomeAssistantModule.PREFIX);
  public static final Value<Boolean> TASK_EVENTS = bool("tasks.events", false);
  public static final Value<Long> SILENT_AFTER = of(AlertsModule.SILENT_AFTER);
  public static final Value<Boolean> NOTICES_SHUTDOWNS = of(AlertsModule.SHUTDOWNS);
  public static final Value<Boolean> NOTICES_RULES = of(AlertsModule.RULES);
  public static final Value<Boolean> NOTICES_REPAIRS = of(AlertsModule.REPAIRS);
  public static final Value<String> NOTICES_ALIVE =
      add("notices.alive", UrlReader::heartbeatUrl, Optional.empty(), UrlReader::displayName);
  public static final Value<Availability> PRESENCE = of(AlertsModule.PRESENCE);
  public static final Value<String> PROXY = value("proxy", UrlReader::proxy, text -> text);
  public static final Value<Path> PROXY_PASSWORD = path("proxy_password_file");
  public static final Value<LogLevel> LOG_LEVEL =
      withDefault("log_level", LogLevel.INFO, SettingKey::logLevel, LogLevel::word);

  // shared settings may have these too
  public static final Items<ScheduledAction> SCHEDULES = items(SchedulesModule.SCHEDULES);
  public static final Items<SourceSetting> COLLECT = items(CollectModule.SOURCES);

  // Declare the feature settings that are not listed above.
  static {
    Features.settings().forEach(SettingKey::declare);
  }

  // Keys read by FileReader. Peers and links can also be command-line options.
  public static final SettingKey<SortedMap<String, SourcedValue<String>>> LABELS =
      new SettingKey<>("labels");
  public static final SettingKey<List<NodeId>> PEERS = new SettingKey<>("peers");
  public static final SettingKey<List<SourcedValue<LinkSetting>>> LINKS = new SettingKey<>("links");

  // Keys read by FileReader.
  public static final SettingKey<List<String>> ACCEPT_REPAIRS = new SettingKey<>("accept.repairs");
  public static final SettingKey<List<String>> ACCEPT_LOGS =
      new SettingKey<>(TransferModule.LOGS.name());
  public static final SettingKey<List<String>> ACCEPT_FILES =
      new SettingKey<>(TransferModule.FILES.name());
  public static final SettingKey<List<String>> ACCEPT_UPGRADES =
      new SettingKey<>("accept.upgrades");

  // Derived by OwnOrders.
  public static final SettingKey<OrderSetting> ORDERS = new SettingKey<>("orders");

  // Key read by KeepReader.
  public static final SettingKey<List<String>> KEEP = new SettingKey<>("keep");

  // Key read by ProxyReader.
  public static final SettingKey<String> NO_PROXY = new SettingKey<>("no_proxy");

  // Key read by AlertSettingReader.
  public static final SettingKey<List<Destination>> NOTICES_TO = new SettingKey<>("notices.to");

  // Keys read by ChecksReader.
  public static final SettingKey<Limit> CHECK_DISK = new SettingKey<>("health.checks.disk");
  public static final SettingKey<Limit> CHECK_MEMORY = new SettingKey<>("health.checks.memory");
  public static final SettingKey<Limit> CHECK_LOAD = new SettingKey<>("health.checks.load");
  public static final SettingKey<Limit> CHECK_TEMPERATURE =
      new SettingKey<>("health.checks.temperature");
  public static final SettingKey<List<String>> CHECK_SENSORS_IGNORED =
      new SettingKey<>("health.checks.temperature.ignore");
  public static final SettingKey<Limit> CHECK_BATTERY = new SettingKey<>("health.checks.battery");
  public static final SettingKey<List<String>> HEALTH_READINGS =
      new SettingKey<>("health.readings");
  public static final SettingKey<List<SourcedValue<NamedCheck>>> CHECKS_NAMED =
      new SettingKey<>("health.checks.named");

  // Keys read by RemediationReader.
  public static final SettingKey<List<SourcedValue<Action>>> ACTIONS =
      new SettingKey<>("remediation.actions");
  public static final SettingKey<List<SourcedValue<Action>>> RULE_ACTIONS =
      new SettingKey<>("remediation.rules.actions");
  public static final SettingKey<List<SourcedValue<Rule>>> RULES =
      new SettingKey<>("remediation.rules");
  public static final SettingKey<SortedMap<String, RemedyMode>> RULE_MODES =
      new SettingKey<>("remediation.rules.modes");
  public static final SettingKey<SortedMap<String, List<Allowance>>> LIMITS =
      new SettingKey<>("remediation.limits");
  public static final SettingKey<List<Path>> HOLD = new SettingKey<>("remediation.hold");

  /** A setting of a feature, and its entry in this table. */
  public record FeatureSetting<T>(Setting<T> setting, Value<T> key) {}

  /** When the health document is published. */
  public enum Publishing {
    CHANGES,
    ALWAYS
  }

  private final String name;

  private SettingKey(String name) {
    this.name = name;
  }

  /** Returns the key's dotted name, such as {@code broker.port}. */
  public String name() {
    return name;
  }

  /** All single values, in the order of the table. */
  public static List<Value<?>> values() {
    return Collections.unmodifiableList(VALUES);
  }

  /** Returns the settings of all features. */
  public static List<FeatureSetting<?>> featureSettings() {
    return Collections.unmodifiableList(FEATURE_SETTINGS);
  }

  /** Returns the structured settings of all features. */
  public static List<Items<?>> structured() {
    return Collections.unmodifiableList(STRUCTURED);
  }

  /**
   * Casts a stored value. This is safe because {@link Layer} stores only values of a key's type
   * under that key.
   */
  @SuppressWarnings("unchecked")
  SourcedValue<T> cast(SourcedValue<?> stored) {
    return (SourcedValue<T>) stored;
  }

  /**
   * Parses a setting's value. {@code paths} resolves paths, whose base directory differs between
   * options and files.
   */
  private interface Parser<T> {
    Decoded<T> read(String text, Function<String, Decoded<Path>> paths);
  }

  /** A setting that is written as a single string. */
  public static final class Value<T> extends SettingKey<T> {
    private final Parser<T> parser;
    private final Optional<T> defaultValue;
    private final Function<T, String> text;

    private Value(
        String name, Parser<T> parser, Optional<T> defaultValue, Function<T, String> text) {
      super(name);
      this.parser = parser;
      this.defaultValue = defaultValue;
      this.text = text;
    }

    /** Parses a value, or rejects it with a reason. */
    public Decoded<T> read(String input, Function<String, Decoded<Path>> paths) {
      return parser.read(input, paths);
    }

    /** Returns the default value; throws if the setting has none. */
    public T defaultValue() {
      return defaultValue.orElseThrow();
    }

    /** The value as {@code config show} prints it. */
    public String text(T value) {
      return text.apply(value);
    }
  }

  /** A structured setting of a feature; each item has its origin. */
  public static final class Items<E> extends SettingKey<List<SourcedValue<E>>> {
    private final Setting.Structured<E> setting;

    private Items(Setting.Structured<E> setting) {
      super(setting.name());
      this.setting = setting;
    }

    public Setting.Structured<E> setting() {
      return setting;
    }
  }

  private static void declare(Setting<?> setting) {
    if (setting instanceof Setting.Structured<?> list) {
      if (STRUCTURED.stream().noneMatch(known -> known.setting().equals(list))) {
        items(list);
      }
    } else if (setting instanceof Setting.Single<?>
        && FEATURE_SETTINGS.stream().noneMatch(known -> known.setting().equals(setting))) {
      of(setting);
    }
  }

  @CanIgnoreReturnValue
  private static <E> Items<E> items(Setting.Structured<E> setting) {
    Items<E> key = new Items<>(setting);
    STRUCTURED.add(key);
    return key;
  }

  private static <T> Value<T> add(
      String name, Parser<T> parser, Optional<T> defaultValue, Function<T, String> text) {
    Value<T> value = new Value<>(name, parser, defaultValue, text);
    VALUES.add(value);
    return value;
  }

  @CanIgnoreReturnValue
  private static <T> Value<T> of(Setting<T> declared) {
    Setting.Single<T> setting = (Setting.Single<T>) declared;
    Value<T> key =
        withDefault(setting.name(), setting.byDefault(), setting.parser(), setting.formatter());
    FEATURE_SETTINGS.add(new FeatureSetting<>(setting, key));
    return key;
  }

  private static <T> Value<T> value(
      String name, Function<String, Decoded<T>> read, Function<T, String> text) {
    return add(name, (input, paths) -> read.apply(input), Optional.empty(), text);
  }

  private static <T> Value<T> withDefault(
      String name, T defaultValue, Function<String, Decoded<T>> read, Function<T, String> text) {
    return add(name, (input, paths) -> read.apply(input), Optional.of(defaultValue), text);
  }

  private static Value<String> text(
      String name, String defaultValue, Function<String, Decoded<String>> read) {
    return withDefault(name, defaultValue, read, text -> text);
  }

  private static Value<Path> path(String name) {
    return add(name, (text, paths) -> paths.apply(text), Optional.empty(), Path::toString);
  }

  private static Value<Boolean> bool(String name, boolean defaultValue) {
    return withDefault(name, defaultValue, ValueReader::flag, String::valueOf);
  }

  /** Declares a port setting whose default, 0, means any free port. */
  private static Value<Integer> port(String name) {
    return withDefault(
        name, 0, text -> ValueReader.integer(text, 0, HostPort.PORT_MAX), String::valueOf);
  }

  private static Value<Long> interval(String name, long defaultMillis) {
    return duration(name, defaultMillis, Bounds.INTERVAL_MILLIS_MIN, Bounds.INTERVAL_MILLIS_MAX);
  }

  private static Value<Long> duration(
      String name, long defaultMillis, long minMillis, long maxMillis) {
    return withDefault(
        name, defaultMillis, text -> ValueReader.duration(text, minMillis, maxMillis), Spans::text);
  }

  /** Declares a setting whose value is the keyword of an enum constant. */
  private static <E extends Enum<E>> Value<E> keyword(
      String name, E defaultValue, Function<E, String> wordOf) {
    Map<String, E> words = ValueReader.keywords(defaultValue.getDeclaringClass(), wordOf);
    return withDefault(name, defaultValue, text -> ValueReader.keyword(text, words), wordOf);
  }

  /** Parses a log level, ignoring case. Accepts {@code warning} as an alias of {@code warn}. */
  private static Decoded<LogLevel> logLevel(String text) {
    String word = text.toLowerCase(Locale.ROOT);
    return ValueReader.keyword(
        word.equals("warning") ? "warn" : word,
        ValueReader.keywords(LogLevel.class, LogLevel::word));
  }
}
