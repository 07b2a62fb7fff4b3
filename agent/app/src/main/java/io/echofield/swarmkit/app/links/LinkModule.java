package io.echofield.swarmkit.app.links;

import com.google.inject.AbstractModule;
import com.google.inject.multibindings.Multibinder;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.DropLinkSetting;
import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.HttpLinkSetting;
import io.echofield.swarmkit.app.LinkSetting;
import io.echofield.swarmkit.app.MeshtasticLinkSetting;
import io.echofield.swarmkit.app.MqttLinkSetting;
import io.echofield.swarmkit.app.MqttLinkSetting.Security;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.ProxySetting;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.membership.HubLogin;
import io.echofield.swarmkit.app.membership.Identity;
import io.echofield.swarmkit.app.membership.keys.SwarmCredentials;
import io.echofield.swarmkit.app.settings.links.PasswordFile;
import io.echofield.swarmkit.app.settings.stored.StoredSettings;
import io.echofield.swarmkit.broker.BrokerAccounts;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoding;
import io.echofield.swarmkit.core.id.Hashes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.id.OwnLinks;
import io.echofield.swarmkit.link.Link;
import io.echofield.swarmkit.link.RecordingLink;
import io.echofield.swarmkit.link.drop.DropLink;
import io.echofield.swarmkit.link.drop.DropLinkSettings;
import io.echofield.swarmkit.link.http.HttpLink;
import io.echofield.swarmkit.link.http.HttpLinkSettings;
import io.echofield.swarmkit.link.http.HubCredentials;
import io.echofield.swarmkit.link.meshtastic.MeshtasticLink;
import io.echofield.swarmkit.link.meshtastic.MeshtasticSettings;
import io.echofield.swarmkit.link.mqtt.MqttLink;
import io.echofield.swarmkit.link.mqtt.MqttLinkSettings;
import io.echofield.swarmkit.link.mqtt.MqttLinkSettings.Account;
import io.echofield.swarmkit.link.mqtt.MqttLinkSettings.Address;
import io.echofield.swarmkit.link.mqtt.MqttLinkSettings.Broker;
import io.echofield.swarmkit.link.mqtt.MqttLinkSettings.Naming;
import io.echofield.swarmkit.link.mqtt.MqttLinkSettings.Radio;
import io.echofield.swarmkit.link.proxy.DirectHosts;
import io.echofield.swarmkit.link.proxy.Proxies;
import io.echofield.swarmkit.link.proxy.ProxyServer;
import io.echofield.swarmkit.link.tls.Tls;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.security.MemberPassword;
import io.echofield.swarmkit.wire.FrameWire;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the configured links. */
public final class LinkModule extends AbstractModule {

  private static final Logger LOG = LoggerFactory.getLogger(LinkModule.class);
  private static final int TAG_CHARACTERS = 8;

  private final Settings settings;
  private final Identity identity;
  private final HubLogin hubLogin;
  private final LinkAlerts alerts;

  public LinkModule(Settings settings, Identity identity) {
    this(settings, identity, HubLogin.member(identity));
  }

  private LinkModule(Settings settings, Identity identity, HubLogin hubLogin) {
    this.settings = settings;
    this.identity = identity;
    this.hubLogin = hubLogin;
    this.alerts = new LinkAlerts(settings.topicRoot());
  }

  /** Creates links for a machine that only has an invitation of the swarm. */
  public static LinkModule forGuest(Settings settings, Identity identity, HubLogin login) {
    return new LinkModule(settings, identity, login);
  }

  /** Returns the publisher of alerts, which uses every MQTT link made here. */
  public LinkAlerts alerts() {
    return alerts;
  }

  @Override
  protected void configure() {
    Multibinder<Link> links = Multibinder.newSetBinder(binder(), Link.class);
    for (LinkSetting setting : settings.links()) {
      links.addBinding().toInstance(link(setting));
    }
  }

  /** Creates the link to the node's own broker, once that listens. */
  Link localLink(String host, int port) {
    return registerForAlerts(
        link(
            withMemberAccount(
                baseSettings(OwnLinks.LOCAL, connectableHost(host), port), Optional.empty())));
  }

  /** Returns the loopback address for a wildcard address, and any other host unchanged. */
  public static String connectableHost(String host) {
    return switch (host) {
      case "0.0.0.0" -> "127.0.0.1";
      case "::" -> "::1";
      default -> host;
    };
  }

  /**
   * Creates a link for a machine that is about to join a swarm and has none of its keys.
   *
   * @param setting the link; if it uses the swarm's account, it logs in as {@code node} with {@code
   *     password}, otherwise as configured
   * @param node the name that the machine will have
   * @param proxies the proxies to use for reaching the broker
   */
  public static Link invitedLink(
      MqttLinkSetting setting,
      NodeId node,
      String password,
      String topicRoot,
      String cell,
      Proxies proxies) {
    String tag = HexFormat.of().toHexDigits(new SecureRandom().nextInt());
    MqttLinkSettings base = baseSettings(setting, topicRoot, cell, tag, proxies);
    return link(
        setting.swarm()
            ? base.withAccount(new Account(node.text(), password::toCharArray, true))
            : withUser(base, setting));
  }

  /** Returns the settings of a client that is not a node. */
  public static MqttLinkSettings externalClientSettings(
      MqttLinkSetting setting, Settings settings) {
    Proxies proxies = proxies(settings.proxy());
    return withUser(
        baseSettings(setting, settings.topicRoot(), settings.cell(), "", proxies), setting);
  }

  /** Returns the proxy selector for this node's outgoing connections. */
  public static Proxies proxies(ProxySetting setting) {
    if (setting.server().equals(Optional.of(ProxySetting.NONE))) {
      return Proxies.NONE;
    }
    Proxies environment = new Proxies(name -> Optional.ofNullable(System.getenv(name)));
    Proxies chosen =
        setting
            .server()
            .map(LinkModule::proxy)
            .map(proxy -> environment.withProxy(proxy, () -> password(setting.passwordFile())))
            .orElse(environment);
    return setting.exceptions().map(DirectHosts::of).map(chosen::withDirectHosts).orElse(chosen);
  }

  private static ProxyServer proxy(String url) {
    return Decoding.orThrow(
        ProxyServer.parse(url, ""), reason -> new IllegalArgumentException("the proxy " + reason));
  }

  /** Creates a link that is not started yet. */
  public Link link(LinkSetting setting) {
    return switch (setting) {
      case MqttLinkSetting broker -> mqtt(broker);
      case DropLinkSetting folder -> dropLink(folder);
      case HttpLinkSetting hub -> http(hub);
      case MeshtasticLinkSetting radio -> meshtastic(radio);
    };
  }

  /**
   * Creates a link to a discovered broker, which is on the same network and needs no proxy; call
   * {@link #forget} when it ends.
   */
  Link discoveredLink(LinkSetting setting) {
    return discoveredLink(setting, Bytes.EMPTY);
  }

  /**
   * Like {@link #discoveredLink(LinkSetting)}, but presents this node's roster entry when logging
   * in to a hub.
   */
  public Link discoveredLink(LinkSetting setting, Bytes membership) {
    RecordingLink link =
        switch (setting) {
          case MqttLinkSetting broker -> mqttVia(Proxies.NONE, broker);
          case DropLinkSetting folder -> dropLink(folder);
          case HttpLinkSetting hub -> http(hub, Proxies.NONE, hubLogin.withRosterEntry(membership));
          case MeshtasticLinkSetting radio ->
              throw new IllegalStateException("a radio cannot be discovered: " + radio.name());
        };
    link.recorder.markDiscovered();
    return link;
  }

  /** Creates a link to an address that an operator shared; call {@link #forget} when it ends. */
  Link sharedLink(LinkSetting setting) {
    RecordingLink link =
        switch (setting) {
          case MqttLinkSetting broker -> mqtt(broker);
          case DropLinkSetting folder -> dropLink(folder);
          case HttpLinkSetting hub -> http(hub);
          case MeshtasticLinkSetting radio ->
              throw new IllegalStateException("a radio cannot be shared: " + radio.name());
        };
    link.recorder.markDiscovered();
    return link;
  }

  /** Stops publishing alerts over a link. */
  public void forget(LinkName name) {
    alerts.remove(name);
  }

  private RecordingLink mqtt(MqttLinkSetting setting) {
    return mqttVia(proxies(settings.proxy()), setting);
  }

  private RecordingLink mqttVia(Proxies proxies, MqttLinkSetting setting) {
    MqttLinkSettings base =
        baseSettings(setting, settings.topicRoot(), settings.cell(), tag(), proxies);
    return registerForAlerts(
        link(
            setting.swarm()
                ? withMemberAccount(base, pin(setting.security()))
                : withUser(base, setting)));
  }

  private MqttLink registerForAlerts(MqttLink link) {
    alerts.add(link);
    return link;
  }

  private static MqttLink link(MqttLinkSettings mqtt) {
    MqttLink link = new MqttLink(mqtt, new SecureRandom());
    if (mqtt.name().equals(OwnLinks.LOCAL)) {
      link.recorder.speed().assumeFast();
    }
    return link;
  }

  private MqttLinkSettings baseSettings(LinkName name, String host, int port) {
    return MqttLinkSettings.of(name, host, port, settings.topicRoot())
        .with(new Naming("", settings.topicRoot(), settings.cell(), tag(), Optional.empty()));
  }

  private static MqttLinkSettings baseSettings(
      MqttLinkSetting setting, String topicRoot, String cell, String tag, Proxies proxies) {
    HostPort first = setting.brokers().getFirst();
    MqttLinkSettings plain =
        MqttLinkSettings.of(setting.name(), first.host(), first.port(), topicRoot)
            .with(
                new Naming(setting.topicPrefix(), topicRoot, cell, tag, setting.login().clientId()))
            .with(
                new Broker(
                    setting.brokers().stream()
                        .map(broker -> new Address(broker.host(), broker.port()))
                        .toList(),
                    setting.webSocketPath(),
                    tls(setting.security()),
                    proxies))
            .withDocuments(setting.documents());
    return setting
        .radio()
        .map(radio ->
            plain.with(
                new Radio(radio.frameBytes(), radio.bytesPerSecond(), radio.bitsPerSecond())))
        .or(() -> setting.tariff().map(plain::with))
        .orElse(plain);
  }

  /** Returns a prefix of the node's key ID, which distinguishes nodes with the same name. */
  private String tag() {
    return identity.signer().author().toString().substring(0, TAG_CHARACTERS);
  }

  private static Optional<Tls> tls(Security security) {
    Optional<Tls> tls =
        security instanceof Security.Trusted trusted
            ? Optional.of(trusted.caFile().map(Tls::authorities).orElseGet(Tls::system))
            : pin(security).map(Tls::pinned);
    Security.Client client = security.client();
    Optional<Tls> withAlpn = tls.map(config -> client.alpn().map(config::withAlpn).orElse(config));
    return withAlpn.map(config ->
        client
            .certificate()
            .map(file -> config.withClientCertificate(file, client.key().orElse(file)))
            .orElse(config));
  }

  static Optional<Bytes> pin(Security security) {
    return security instanceof Security.Pinned pinned
        ? Optional.of(pinned.pin())
        : Optional.empty();
  }

  private static MqttLinkSettings withUser(MqttLinkSettings base, MqttLinkSetting setting) {
    return setting
        .userName()
        .map(user -> base.withUser(user, () -> password(setting.passwordFile())))
        .orElse(base);
  }

  /**
   * Adds this node's account in the swarm's own broker.
   *
   * @param pin the key that the broker must have before it receives a password: a member's password
   *     in a closed swarm is signed for this key. Empty for a plain connection
   */
  private MqttLinkSettings withMemberAccount(MqttLinkSettings base, Optional<Bytes> pin) {
    NodeId node = settings.nodeId();
    SwarmCredentials swarm = identity.swarm();
    Supplier<char[]> password;
    if (pin.isPresent() && !swarm.open()) {
      password = () -> MemberPassword.of(identity.signer(), pin.get(), node).toCharArray();
    } else {
      password =
          () -> BrokerAccounts.password(identity.keys().currentSwarmKey(), node).toCharArray();
    }
    return base.withAccount(new Account(node.text(), password, true));
  }

  private RecordingLink dropLink(DropLinkSetting setting) {
    return new DropLink(
        dropSettings(settings, setting), identity.signer().author(), FrameWire::senderOf);
  }

  private RecordingLink http(HttpLinkSetting setting) {
    return http(setting, proxies(settings.proxy()).includingLocalhost(), hubLogin);
  }

  private RecordingLink http(HttpLinkSetting setting, Proxies proxies, HubCredentials login) {
    HttpLinkSettings http =
        new HttpLinkSettings(
            setting.name(),
            URI.create(setting.address()),
            settings.cell(),
            setting
                .userName()
                .map(user ->
                    new HttpLinkSettings.Account(user, () -> password(setting.passwordFile()))),
            tls(setting.security()),
            proxies,
            setting.tariff());
    return new HttpLink(http, login, new SecureRandom());
  }

  private Link meshtastic(MeshtasticLinkSetting radio) {
    return new MeshtasticLink(
        new MeshtasticSettings(
            radio.name(),
            radio.radio(),
            radio.channel(),
            radio.frameBytes(),
            radio.airtimePercent(),
            identity.swarm().open(),
            this::channelKey));
  }

  /**
   * Derives the radio channel's key. Anyone with access to a radio can read this key, so it must
   * not reveal a swarm key.
   */
  private Bytes channelKey() {
    byte[] purpose = "meshtastic channel v1".getBytes(StandardCharsets.US_ASCII);
    return Hashes.hmac(identity.keys().get().current(), purpose);
  }

  private static DropLinkSettings dropSettings(Settings settings, DropLinkSetting setting) {
    return new DropLinkSettings(
        setting.name(), setting.folder(), settings.topicRoot(), settings.syncIntervalMillis());
  }

  /** Removes the data that a machine left on a stopped link under a temporary name. */
  public void removeGuestData(LinkSetting link, NodeId temporaryName) {
    // Only shared folders need cleaning: brokers retain no guest data, and hubs soon forget stopped
    // clients.
    if (link instanceof DropLinkSetting drop) {
      try {
        DropLink.remove(dropSettings(settings, drop), temporaryName);
      } catch (IOException e) {
        LOG.info("link={} left={} reason=\"{}\"", drop.name(), temporaryName, FileErrors.of(e));
      }
    }
  }

  /**
   * Removes the files that a stopped node wrote to shared folders with its old key. With its new
   * key, the node would treat these files as another node's and never replace them.
   */
  public static void forgetKey(Settings settings, Author oldKey) {
    for (LinkSetting link : settings.links()) {
      if (link instanceof DropLinkSetting drop) {
        try {
          DropLink.removeOwn(
              dropSettings(settings, drop), settings.nodeId(), oldKey, FrameWire::senderOf);
        } catch (IOException e) {
          LOG.warn(
              "link={} left={} reason=\"{}\"", drop.name(), settings.nodeId(), FileErrors.of(e));
        }
      }
    }
  }

  /** Reads the password at each connection, so that a changed file takes effect. */
  static char[] password(Optional<Path> file) {
    try {
      return file.isEmpty() ? new char[0] : PasswordFile.read(file.get()).toCharArray();
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  /** Returns the setting of a link that this node has found, or that was shared with it. */
  public LinkSetting setting(String address, LinkName name) throws AgentException {
    return StoredSettings.parseLink(address, Origin.DEFAULT, settings.dataDir())
        .factory()
        .apply(name);
  }
}
