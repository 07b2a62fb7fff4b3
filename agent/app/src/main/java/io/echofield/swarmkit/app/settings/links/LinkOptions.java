package io.echofield.swarmkit.app.settings.links;

import io.echofield.swarmkit.app.MqttLinkSetting.Profile;
import io.echofield.swarmkit.app.MqttLinkSetting.Security;
import io.echofield.swarmkit.app.settings.value.PathText;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.link.Tariff;
import io.echofield.swarmkit.setting.ValueReader;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The parts of a link that options in its address or keys beside it may give.
 *
 * @param passwordFile absolute
 * @param caFile absolute; it was read
 * @param pin 32 bytes
 * @param clientCert absolute; read at each connection, so the link reports what is wrong with it
 * @param clientKey as {@code clientCert}
 * @param metered with an empty tariff: said that bytes cost nothing
 */
record LinkOptions(
    Optional<LinkName> name,
    Optional<String> userName,
    Optional<Path> passwordFile,
    Optional<Boolean> swarm,
    Optional<Path> caFile,
    Optional<Bytes> pin,
    Optional<Path> clientCert,
    Optional<Path> clientKey,
    Optional<String> alpn,
    Optional<String> clientId,
    Optional<String> topicPrefix,
    Optional<Profile> profile,
    Optional<Integer> frameBytes,
    Optional<Integer> rate,
    Optional<Integer> airtime,
    Optional<Optional<Tariff>> metered,
    Optional<Boolean> documents) {
  static LinkOptions read(
      UriOptions.Parts parts,
      Optional<LinkName> name,
      Optional<String> userName,
      Path base,
      Path home,
      Function<String, Decoded<Path>> password) {
    return new LinkOptions(
        name,
        userName,
        parts.read(MqttUri.PASSWORD_FILE, password),
        parts.read(MqttUri.SWARM, ValueReader::flag),
        parts.read(MqttUri.CA_FILE, text -> LinkTexts.caFile(text, base, home)),
        parts.read(MqttUri.PIN, LinkTexts::pin),
        parts.read(MqttUri.CLIENT_CERT, text -> PathText.read(text, base, home)),
        parts.read(MqttUri.CLIENT_KEY, text -> PathText.read(text, base, home)),
        parts.read(MqttUri.ALPN, LinkTexts::alpn),
        parts.read(MqttUri.CLIENT_ID, LinkTexts::clientId),
        parts.read(MqttUri.TOPIC_PREFIX, ValueReader::topicPrefix),
        parts.read(MqttUri.PROFILE, LinkTexts::profile),
        parts.read(MqttUri.FRAME_BYTES, LinkTexts::frameBytes),
        parts.read(MqttUri.RATE, LinkTexts::rate),
        parts.read(MqttUri.AIRTIME, LinkTexts::airtime),
        parts.read(MqttUri.METERED, LinkTexts::metered),
        parts.read(MqttUri.DOCUMENTS, ValueReader::flag));
  }

  /** Reads the options of an address. */
  static Decoded<LinkOptions> of(
      Map<String, String> query,
      Optional<String> userName,
      Path base,
      Path home,
      Function<String, Decoded<Path>> password) {
    UriOptions reader = new UriOptions(query);
    Optional<LinkName> name = reader.read(MqttUri.NAME, LinkTexts::name);
    LinkOptions options = read(reader::read, name, userName, base, home, password);
    return reader.fault().isPresent()
        ? new Decoded.Rejected<>(reader.fault().get())
        : new Decoded.Accepted<>(options);
  }

  private Stream<Optional<?>> all() {
    return Stream.of(
        name,
        userName,
        passwordFile,
        swarm,
        caFile,
        pin,
        clientCert,
        clientKey,
        alpn,
        clientId,
        topicPrefix,
        profile,
        frameBytes,
        rate,
        airtime,
        metered,
        documents);
  }

  /** Adds the parts from keys beside the address; refuses a part that both give. */
  Decoded<LinkOptions> with(LinkOptions other) {
    LinkOptions both =
        new LinkOptions(
            name.or(other::name),
            userName.or(other::userName),
            passwordFile.or(other::passwordFile),
            swarm.or(other::swarm),
            caFile.or(other::caFile),
            pin.or(other::pin),
            clientCert.or(other::clientCert),
            clientKey.or(other::clientKey),
            alpn.or(other::alpn),
            clientId.or(other::clientId),
            topicPrefix.or(other::topicPrefix),
            profile.or(other::profile),
            frameBytes.or(other::frameBytes),
            rate.or(other::rate),
            airtime.or(other::airtime),
            metered.or(other::metered),
            documents.or(other::documents));
    long said = Stream.concat(all(), other.all()).filter(Optional::isPresent).count();
    return said == both.all().filter(Optional::isPresent).count()
        ? new Decoded.Accepted<>(both)
        : new Decoded.Rejected<>("a key says what the address says too; remove it from one");
  }

  boolean ofRadio() {
    return profile.filter(Profile.RADIO::equals).isPresent();
  }

  Optional<Tariff> tariff() {
    return metered.flatMap(said -> said);
  }

  /**
   * Why the login and the parts for TLS do not fit together, with what to do; empty if they do.
   *
   * @param tlsScheme how an address of this kind begins if it uses TLS
   */
  Optional<String> contradiction(boolean tls, String tlsScheme) {
    if (passwordFile.isPresent() && userName.isEmpty()) {
      return Optional.of("a password needs a user name; give that too");
    }
    if (!tls && (pin.isPresent() || caFile.isPresent())) {
      return Optional.of("`pin` and `ca_file` are for TLS; write " + tlsScheme + "://");
    }
    if (!tls && Stream.of(clientCert, clientKey, alpn).anyMatch(Optional::isPresent)) {
      return Optional.of(
          "`client_cert`, `client_key` and `alpn` are for TLS; write " + tlsScheme + "://");
    }
    return clientKey.isPresent() && clientCert.isEmpty()
        ? Optional.of("a `client_key` needs its certificate; name that as `client_cert`")
        : Optional.empty();
  }

  Security security(boolean tls) {
    if (!tls) {
      return new Security.Plain();
    }
    Security.Client client = new Security.Client(clientCert, clientKey, alpn);
    return pin.isPresent()
        ? new Security.Pinned(pin.get(), client)
        : new Security.Trusted(caFile, client);
  }
}
