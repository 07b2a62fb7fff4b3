package io.echofield.swarmkit.app.settings.links;

import io.echofield.swarmkit.app.MqttLinkSetting.Profile;
import io.echofield.swarmkit.app.MqttLinkSetting.Security;
import io.echofield.swarmkit.app.settings.value.PathText;
import io.echofield.swarmkit.app.settings.yaml.Section;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.Decoding;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.link.Tariff;
import io.echofield.swarmkit.setting.ValueReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The options of a link, given in its URL's query or as sibling keys in the file. Paths are
 * absolute.
 */
record LinkOptions(Map<Option<?>, Object> valueByOption) {
  static final LinkOptions NONE = new LinkOptions(Map.of());

  private static final List<Option<?>> DECLARED = new ArrayList<>();

  static final Option<LinkName> NAME = new Option<>("name", (text, paths) -> LinkTexts.name(text));
  static final Option<String> USER_NAME =
      new Option<>("username", (text, paths) -> ValueReader.nonBlank(text));
  static final Option<Path> PASSWORD_FILE =
      declareWithPaths("password_file", (text, paths) -> paths.password().apply(text));
  static final Option<Boolean> SWARM = declare("swarm", ValueReader::flag);
  static final Option<Path> CA_FILE =
      declareWithPaths(
          "ca_file", (text, paths) -> LinkTexts.caFile(text, paths.base(), paths.home()));
  static final Option<Bytes> PIN = declare("pin", LinkTexts::pin);

  // The certificate and key are read at each connection, so the link itself reports their errors.
  static final Option<Path> CLIENT_CERT =
      declareWithPaths("client_cert", (text, paths) -> paths.read(text));
  static final Option<Path> CLIENT_KEY =
      declareWithPaths("client_key", (text, paths) -> paths.read(text));

  static final Option<String> ALPN = declare("alpn", LinkTexts::alpn);
  static final Option<String> CLIENT_ID = declare("client_id", LinkTexts::clientId);
  static final Option<String> TOPIC_PREFIX = declare("topic_prefix", ValueReader::topicPrefix);
  static final Option<Profile> PROFILE = declare("profile", LinkTexts::profile);
  static final Option<Integer> FRAME_BYTES = declare("frame_bytes", LinkTexts::frameBytes);
  static final Option<Integer> RATE = declare("rate", LinkTexts::rate);
  static final Option<Integer> AIRTIME = declare("airtime", LinkTexts::airtime);

  /** Whether the link is metered. An empty tariff means an explicit {@code metered: false}. */
  static final Option<Optional<Tariff>> METERED = declare("metered", LinkTexts::metered);

  static final Option<Boolean> DOCUMENTS = declare("documents", ValueReader::flag);

  /** The options of an MQTT link besides its name and user, in the order in which they are read. */
  static final List<Option<?>> MQTT_OPTIONS = List.copyOf(DECLARED);

  /** The options of an HTTP link besides its name and user. All others are rejected as unknown. */
  static final List<Option<?>> HTTP_OPTIONS =
      List.of(PASSWORD_FILE, CA_FILE, PIN, CLIENT_CERT, CLIENT_KEY, ALPN, METERED);

  /** A link option, which may appear in the URL's query or as a sibling key. */
  record Option<T>(String name, BiFunction<String, Paths, Decoded<T>> reader) {}

  /**
   * The context for resolving paths. {@code password} parses the path of a password file, which in
   * {@code --link} may have any name if it exists.
   */
  record Paths(Path base, Path home, Function<String, Decoded<Path>> password) {
    Decoded<Path> read(String text) {
      return PathText.read(text, base, home);
    }
  }

  private static <T> Option<T> declare(String name, Function<String, Decoded<T>> reader) {
    return declareWithPaths(name, (text, paths) -> reader.apply(text));
  }

  private static <T> Option<T> declareWithPaths(
      String name, BiFunction<String, Paths, Decoded<T>> reader) {
    Option<T> option = new Option<>(name, reader);
    DECLARED.add(option);
    return option;
  }

  /**
   * Reads the options given as sibling keys of an address. An invalid one is reported and treated
   * as missing.
   */
  static LinkOptions fromSiblingKeys(
      Section link, Optional<LinkName> name, List<Option<?>> parts, Paths paths) {
    Map<Option<?>, Object> valueByOption = new HashMap<>();
    name.ifPresent(value -> valueByOption.put(NAME, value));
    for (Option<?> option : Stream.concat(Stream.of(USER_NAME), parts.stream()).toList()) {
      read(link, option, paths).ifPresent(value -> valueByOption.put(option, value));
    }
    return new LinkOptions(valueByOption);
  }

  private static <T> Optional<T> read(Section link, Option<T> option, Paths paths) {
    return link.parse(option.name(), text -> option.reader().apply(text, paths));
  }

  /**
   * Adds the options from a URL's query. Rejects the first invalid option, or else one that is
   * already set.
   */
  Decoded<LinkOptions> with(UriOptions address, Paths paths) {
    Map<Option<?>, Object> all = new HashMap<>();
    address.userName().ifPresent(user -> all.put(USER_NAME, user));
    List<String> faults = new ArrayList<>();
    for (Option<?> option : address.parts()) {
      Decoded<?> read = option.reader().apply(address.values().get(option.name()), paths);
      if (read instanceof Decoded.Accepted<?> good) {
        all.put(option, good.value());
      } else if (read instanceof Decoded.Rejected<?> bad) {
        faults.add(option.name() + ": " + bad.reason());
      }
    }
    if (all.keySet().stream().anyMatch(this::has)) {
      faults.add("an option is set both in the address and as a key; remove one");
    }
    all.putAll(valueByOption);
    return Decoding.acceptUnless(faults.stream().findFirst(), new LinkOptions(all));
  }

  boolean has(Option<?> option) {
    return valueByOption.containsKey(option);
  }

  @SuppressWarnings("unchecked") // Each value comes from the parser of its own option.
  <T> Optional<T> get(Option<T> option) {
    return Optional.ofNullable((T) valueByOption.get(option));
  }

  boolean isRadio() {
    return get(PROFILE).filter(Profile.RADIO::equals).isPresent();
  }

  Optional<Tariff> tariff() {
    return get(METERED).flatMap(tariff -> tariff);
  }

  /**
   * Returns an error with advice if the login and TLS options contradict each other.
   *
   * @param tlsScheme the TLS scheme of this transport, such as {@code mqtts}
   */
  Optional<String> contradiction(boolean tls, String tlsScheme) {
    if (has(PASSWORD_FILE) && !has(USER_NAME)) {
      return Optional.of("a password needs a user name; add one");
    }
    if (!tls && (has(PIN) || has(CA_FILE))) {
      return Optional.of("`pin` and `ca_file` are for TLS; write " + tlsScheme + "://");
    }
    if (!tls && (has(CLIENT_CERT) || has(CLIENT_KEY) || has(ALPN))) {
      return Optional.of(
          "`client_cert`, `client_key` and `alpn` are for TLS; write " + tlsScheme + "://");
    }
    return has(CLIENT_KEY) && !has(CLIENT_CERT)
        ? Optional.of("a `client_key` needs its certificate; set `client_cert`")
        : Optional.empty();
  }

  Security security(boolean tls) {
    if (!tls) {
      return new Security.Plain();
    }
    Security.Client client = new Security.Client(get(CLIENT_CERT), get(CLIENT_KEY), get(ALPN));
    return has(PIN)
        ? new Security.Pinned(get(PIN).orElseThrow(), client)
        : new Security.Trusted(get(CA_FILE), client);
  }
}
