package io.echofield.swarmkit.app;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.link.Tariff;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A link through an MQTT broker.
 *
 * @param brokers addresses of one broker or one cluster, tried in this order; ports must be at
 *     least 1
 * @param webSocketPath the WebSocket path with a leading slash; empty for MQTT without WebSocket
 * @param topicPrefix the prefix that the broker requires before the swarm's topics; may be empty
 * @param radio the radio's limits, if the broker is a gateway to a slow radio
 * @param tariff the data plan, if the link is metered; cannot be combined with a radio
 * @param documents whether the node publishes JSON documents for other tools on this broker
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

  /** The characteristics of the transport. */
  public enum Profile {
    /** A fast, unmetered network; only the broker's limits apply. */
    LAN,
    /**
     * A slow, shared radio channel with small frames, no retained messages and an airtime budget.
     */
    RADIO
  }

  /**
   * The credentials with which the node connects to the broker.
   *
   * @param userName the user name; empty to connect anonymously or with the swarm account
   * @param passwordFile the absolute path of the file with the password of {@code userName}
   * @param swarm whether to use this node's account in the swarm's broker, derived from its keys;
   *     excludes all other components
   * @param clientId the MQTT client ID; if empty, it is derived from the node's name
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
   * @param frameBytes the radio's maximum payload size
   * @param bitsPerSecond the bit rate of the channel, which all nodes share
   * @param airtimePercent how much of the channel this node may use
   */
  public record Radio(int frameBytes, int bitsPerSecond, int airtimePercent) {
    public static final int FRAME_BYTES_DEFAULT = 200;

    /** Default bit rate, typical of the slower half of common LoRa settings. */
    public static final int BITS_PER_SECOND_DEFAULT = 1_000;

    /** Default share of airtime. At this value, six busy nodes fill a channel. */
    public static final int AIRTIME_PERCENT_DEFAULT = 15;

    /** Returns this node's share of the channel's bandwidth, rounded down. */
    public int bytesPerSecond() {
      return (int) ((long) bitsPerSecond * airtimePercent / 800);
    }
  }

  /** How the connection is encrypted and how the broker is authenticated. */
  public sealed interface Security {
    /** Returns the client's TLS options. */
    default Client client() {
      return Client.NOTHING;
    }

    /**
     * The client certificate and ALPN name that a link presents in the TLS handshake.
     *
     * @param certificate the absolute path of the client certificate in PEM format, if any
     * @param key the absolute path of its private key in PEM format; empty if the certificate file
     *     contains it
     * @param alpn the ALPN protocol name that the provider requires
     */
    record Client(Optional<Path> certificate, Optional<Path> key, Optional<String> alpn) {
      /** No client certificate and no ALPN name, which suits most brokers. */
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
     * TLS with a trusted certificate that matches the host name.
     *
     * @param caFile the absolute path of a PEM file with trusted CAs; empty for the system's CAs
     */
    record Trusted(Optional<Path> caFile, Client client) implements Security {
      /** Creates TLS settings without a client certificate or ALPN name. */
      public Trusted(Optional<Path> caFile) {
        this(caFile, Client.NOTHING);
      }
    }

    /**
     * TLS with a pinned public key. The certificate's names and dates are ignored.
     *
     * @param pin the SHA-256 hash of the broker's public key (32 bytes), or a prefix of it
     */
    record Pinned(Bytes pin, Client client) implements Security {
      public static final int PIN_BYTES = 32;

      /** Minimum pin length. It suffices for an invitation, which is valid for only a day. */
      static final int PIN_BYTES_MIN = 8;

      /** Creates TLS settings without a client certificate or ALPN name. */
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

  public Optional<String> userName() {
    return login.userName();
  }

  public Optional<Path> passwordFile() {
    return login.passwordFile();
  }

  public boolean swarm() {
    return login.swarm();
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
}
