package io.echofield.swarmkit.app;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.link.Tariff;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A link through an MQTT broker.
 *
 * @param brokers addresses of one broker or one cluster, tried in this order; ports from 1
 * @param webSocketPath begins with a slash; absent: MQTT without WebSocket
 * @param topicPrefix levels that the broker wants before the swarm's topics; may be empty
 * @param radio present: a slow radio stands behind the broker
 * @param tariff present: each byte costs money; never together with a radio
 * @param documents whether the node publishes readable JSON for other tools here
 */
public record MqttLinkSetting(
    LinkName name,
    List<HostPort> brokers,
    Optional<String> webSocketPath,
    Security security,
    Login login,
    String topicPrefix,
    Optional<Radio> radio,
    Optional<Tariff> tariff,
    boolean documents)
    implements LinkSetting {
  /** The port of MQTT without TLS. */
  public static final int PORT_DEFAULT = 1883;

  /** The port of MQTT over TLS. */
  public static final int TLS_PORT_DEFAULT = 8883;

  /** What the medium is like. */
  public enum Profile {
    /** Fast and cheap: no limits but the broker's. */
    LAN,
    /** Slow and shared: small frames, nothing retained, a budget of airtime. */
    RADIO
  }

  /**
   * As whom the node connects.
   *
   * @param userName absent: without one, or as {@code swarm} says
   * @param passwordFile absolute; holds the password of {@code userName}
   * @param swarm with this node's account in its swarm's broker, which its keys give; excludes all
   *     others
   * @param clientId absent: made from the node's name
   */
  public record Login(
      Optional<String> userName,
      Optional<Path> passwordFile,
      boolean swarm,
      Optional<String> clientId) {
    public Login {
      if (((userName.isPresent() || clientId.isPresent()) && swarm)
          || (passwordFile.isPresent() && userName.isEmpty())) {
        throw new IllegalArgumentException("conflicting user name, password file and swarm login");
      }
    }
  }

  /**
   * A radio with an MQTT gateway.
   *
   * @param frameBytes largest payload that it carries
   * @param bitsPerSecond of the channel, which all nodes share
   * @param airtimePercent how much of the channel this node may use
   */
  public record Radio(int frameBytes, int bitsPerSecond, int airtimePercent) {
    public static final int FRAME_BYTES_DEFAULT = 200;

    /** What the slower half of the usual settings of LoRa radios gives. */
    public static final int BITS_PER_SECOND_DEFAULT = 1_000;

    /** Six nodes that all have much to say fill a channel then. */
    public static final int AIRTIME_PERCENT_DEFAULT = 15;

    /** This node's share of the channel, never more than it may use. */
    public int bytesPerSecond() {
      return (int) ((long) bitsPerSecond * airtimePercent / 800);
    }
  }

  /** How the connection is protected, and by what the broker is known. */
  public sealed interface Security {
    /** Returns what the link presents to the broker. */
    default Client client() {
      return Client.NOTHING;
    }

    /**
     * What a link presents in the TLS handshake.
     *
     * @param certificate absolute; PEM with this node's certificate, absent: none
     * @param key absolute; PEM with the key of that certificate, absent: in the same file
     * @param alpn name of the protocol to ask for, as a provider defines it
     */
    record Client(Optional<Path> certificate, Optional<Path> key, Optional<String> alpn) {
      /** What most brokers expect. */
      public static final Client NOTHING =
          new Client(Optional.empty(), Optional.empty(), Optional.empty());

      public Client {
        if (key.isPresent() && certificate.isEmpty()) {
          throw new IllegalArgumentException("a client key requires a certificate");
        }
      }
    }

    /** Plain TCP. */
    record Plain() implements Security {}

    /**
     * TLS with a certificate for the host's name.
     *
     * @param caFile absolute; PEM with the authorities to trust, absent: those of this machine
     */
    record Trusted(Optional<Path> caFile, Client client) implements Security {
      /** Presenting nothing. */
      public Trusted(Optional<Path> caFile) {
        this(caFile, Client.NOTHING);
      }
    }

    /**
     * TLS with a known key, whatever names and dates the certificate has.
     *
     * @param pin SHA-256 of the broker's public key, 32 bytes, or its beginning
     */
    record Pinned(Bytes pin, Client client) implements Security {
      public static final int PIN_BYTES = 32;

      /** For an invitation, which is good for a day. */
      static final int PIN_BYTES_MIN = 8;

      /** Presenting nothing. */
      public Pinned(Bytes pin) {
        this(pin, Client.NOTHING);
      }

      public Pinned {
        if (pin.size() < PIN_BYTES_MIN || pin.size() > PIN_BYTES) {
          throw new IllegalArgumentException("a pin must have 8 to 32 bytes, not " + pin.size());
        }
      }
    }
  }

  /** Through a broker that costs nothing by the byte. */
  public MqttLinkSetting(
      LinkName name,
      List<HostPort> brokers,
      Optional<String> webSocketPath,
      Security security,
      Login login,
      String topicPrefix,
      Optional<Radio> radio) {
    this(name, brokers, webSocketPath, security, login, topicPrefix, radio, Optional.empty());
  }

  /** Through one broker at one address. */
  public MqttLinkSetting(
      LinkName name,
      String host,
      int port,
      Optional<String> userName,
      Optional<Path> passwordFile,
      boolean swarm,
      Profile profile,
      Security security) {
    this(
        name,
        List.of(new HostPort(host, port)),
        Optional.empty(),
        security,
        new Login(userName, passwordFile, swarm, Optional.empty()),
        "",
        profile == Profile.LAN
            ? Optional.empty()
            : Optional.of(
                new Radio(
                    Radio.FRAME_BYTES_DEFAULT,
                    Radio.BITS_PER_SECOND_DEFAULT,
                    Radio.AIRTIME_PERCENT_DEFAULT)));
  }

  /** The same over plain TCP. */
  public MqttLinkSetting(
      LinkName name,
      String host,
      int port,
      Optional<String> userName,
      Optional<Path> passwordFile,
      boolean swarm,
      Profile profile) {
    this(name, host, port, userName, passwordFile, swarm, profile, new Security.Plain());
  }

  /** With documents for other tools. */
  public MqttLinkSetting(
      LinkName name,
      List<HostPort> brokers,
      Optional<String> webSocketPath,
      Security security,
      Login login,
      String topicPrefix,
      Optional<Radio> radio,
      Optional<Tariff> tariff) {
    this(name, brokers, webSocketPath, security, login, topicPrefix, radio, tariff, true);
  }

  public MqttLinkSetting {
    brokers = List.copyOf(brokers);
    if (brokers.isEmpty()
        || brokers.stream().anyMatch(one -> one.host().isBlank() || one.port() < 1)) {
      throw new IllegalArgumentException("invalid broker address: " + brokers);
    }
    if (radio.isPresent() && tariff.isPresent()) {
      throw new IllegalArgumentException("a radio link cannot have a tariff");
    }
  }

  /** For programs made for an earlier version: the host of the first broker. */
  public String host() {
    return brokers.get(0).host();
  }

  /** For programs made for an earlier version: the port of the first broker. */
  public int port() {
    return brokers.get(0).port();
  }

  public Optional<String> userName() {
    return login.userName();
  }

  public Optional<Path> passwordFile() {
    return login.passwordFile();
  }

  public boolean swarm() {
    return login.swarm();
  }

  public Profile profile() {
    return radio.isPresent() ? Profile.RADIO : Profile.LAN;
  }

  /** Whether the connection is encrypted. */
  public boolean tls() {
    return !(security instanceof Security.Plain);
  }

  @Override
  public String address() {
    return (webSocketPath.isPresent() ? "ws" : "mqtt")
        + (tls() ? "s://" : "://")
        + brokers.stream().map(HostPort::text).collect(Collectors.joining(","))
        + webSocketPath.orElse("")
        + (topicPrefix.isEmpty() ? "" : " below " + topicPrefix);
  }

  @Override
  public <R> R fold(
      Function<MqttLinkSetting, R> mqtt,
      Function<DropLinkSetting, R> drop,
      Function<HttpLinkSetting, R> http) {
    return mqtt.apply(this);
  }
}
