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
record LinkOptions(Map<Part<?>, Object> given) {
  static final LinkOptions NONE = new LinkOptions(Map.of());

  private static final List<Part<?>> DECLARED = new ArrayList<>();

  static final Part<LinkName> NAME = new Part<>("name", (text, paths) -> LinkTexts.name(text));
  static final Part<String> USER_NAME =
      new Part<>("username", (text, paths) -> ValueReader.someText(text));
  static final Part<Path> PASSWORD_FILE =
      file("password_file", (text, paths) -> paths.password().apply(text));
  static final Part<Boolean> SWARM = part("swarm", ValueReader::flag);
  static final Part<Path> CA_FILE =
      file("ca_file", (text, paths) -> LinkTexts.caFile(text, paths.base(), paths.home()));
  static final Part<Bytes> PIN = part("pin", LinkTexts::pin);

  // The certificate and key are read at each connection, so the link itself reports their errors.
  static final Part<Path> CLIENT_CERT = file("client_cert", (text, paths) -> paths.read(text));
  static final Part<Path> CLIENT_KEY = file("client_key", (text, paths) -> paths.read(text));

  static final Part<String> ALPN = part("alpn", LinkTexts::alpn);
  static final Part<String> CLIENT_ID = part("client_id", LinkTexts::clientId);
  static final Part<String> TOPIC_PREFIX = part("topic_prefix", ValueReader::topicPrefix);
  static final Part<Profile> PROFILE = part("profile", LinkTexts::profile);
  static final Part<Integer> FRAME_BYTES = part("frame_bytes", LinkTexts::frameBytes);
  static final Part<Integer> RATE = part("rate", LinkTexts::rate);
  static final Part<Integer> AIRTIME = part("airtime", LinkTexts::airtime);

  /** Whether the link is metered. An empty tariff means an explicit {@code metered: false}. */
  static final Part<Optional<Tariff>> METERED = part("metered", LinkTexts::metered);

  static final Part<Boolean> DOCUMENTS = part("documents", ValueReader::flag);

  /** The options of an MQTT link besides its name and user, in the order in which they are read. */
  static final List<Part<?>> OF_MQTT = List.copyOf(DECLARED);

  /** The options of an HTTP link besides its name and user. All others are rejected as unknown. */
  static final List<Part<?>> OF_HTTP =
      List.of(PASSWORD_FILE, CA_FILE, PIN, CLIENT_CERT, CLIENT_KEY, ALPN, METERED);

  /** A link option, which may appear in the URL's query or as a sibling key. */
  record Part<T>(String name, BiFunction<String, Paths, Decoded<T>> reader) {}

  /**
   * The context for resolving paths. {@code password} parses the path of a password file, for which
   * earlier releases accepted more forms.
   */
  record Paths(Path base, Path home, Function<String, Decoded<Path>> password) {
    Decoded<Path> read(String text) {
      return PathText.read(text, base, home);
    }
  }

  private static <T> Part<T> part(String name, Function<String, Decoded<T>> reader) {
    return file(name, (text, paths) -> reader.apply(text));
  }

  private static <T> Part<T> file(String name, BiFunction<String, Paths, Decoded<T>> reader) {
    Part<T> part = new Part<>(name, reader);
    DECLARED.add(part);
    return part;
  }

  /**
   * Reads the options given as sibling keys of an address. An invalid one is reported and treated
   * as missing.
   */
  static LinkOptions beside(
      Section link, Optional<LinkName> name, List<Part<?>> parts, Paths paths) {
    Map<Part<?>, Object> given = new HashMap<>();
    name.ifPresent(value -> given.put(NAME, value));
    for (Part<?> part : Stream.concat(Stream.of(USER_NAME), parts.stream()).toList()) {
      read(link, part, paths).ifPresent(value -> given.put(part, value));
    }
    return new LinkOptions(given);
  }

  private static <T> Optional<T> read(Section link, Part<T> part, Paths paths) {
    return link.given(part.name(), text -> part.reader().apply(text, paths));
  }

  /**
   * Adds the options from a URL's query. Rejects the first invalid option, or else one that is
   * already set.
   */
  Decoded<LinkOptions> with(UriOptions address, Paths paths) {
    Map<Part<?>, Object> all = new HashMap<>();
    address.userName().ifPresent(user -> all.put(USER_NAME, user));
    List<String> faults = new ArrayList<>();
    for (Part<?> part : address.parts()) {
      Decoded<?> read = part.reader().apply(address.values().get(part.name()), paths);
      if (read instanceof Decoded.Accepted<?> good) {
        all.put(part, good.value());
      } else if (read instanceof Decoded.Rejected<?> bad) {
        faults.add(part.name() + ": " + bad.reason());
      }
    }
    if (all.keySet().stream().anyMatch(this::has)) {
      faults.add("an option is set both in the address and as a key; remove one");
    }
    all.putAll(given);
    return Decoding.unless(faults.stream().findFirst(), new LinkOptions(all));
  }

  boolean has(Part<?> part) {
    return given.containsKey(part);
  }

  @SuppressWarnings("unchecked") // Each value comes from the parser of its own option.
  <T> Optional<T> get(Part<T> part) {
    return Optional.ofNullable((T) given.get(part));
  }

  boolean ofRadio() {
    return get(PROFILE).filter(Profile.RADIO::equals).isPresent();
  }

  Optional<Tariff> tariff() {
    return get(METERED).flatMap(said -> said);
  }

  /**
   * Returns an error with advice if the login and TLS options contradict each other.
   *
   * @param tlsScheme the TLS scheme of this transport, such as {@code mqtts}
   */
  Optional<String> contradiction(boolean tls, String tlsScheme) {
    if (has(PASSWORD_FILE) && !has(USER_NAME)) {
      return Optional.of("a password needs a user name; give that too");
    }
    if (!tls && (has(PIN) || has(CA_FILE))) {
      return Optional.of("`pin` and `ca_file` are for TLS; write " + tlsScheme + "://");
    }
    if (!tls && (has(CLIENT_CERT) || has(CLIENT_KEY) || has(ALPN))) {
      return Optional.of(
          "`client_cert`, `client_key` and `alpn` are for TLS; write " + tlsScheme + "://");
    }
    return has(CLIENT_KEY) && !has(CLIENT_CERT)
        ? Optional.of("a `client_key` needs its certificate; name that as `client_cert`")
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
