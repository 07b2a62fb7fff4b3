package io.echofield.swarmkit.link.mqtt;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.core.time.Spans;
import io.echofield.swarmkit.link.Tariff;
import io.echofield.swarmkit.link.proxy.Proxies;
import io.echofield.swarmkit.link.tls.Tls;
import io.echofield.swarmkit.web.HttpText;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The configuration of one MQTT link.
 *
 * @param account the broker login; empty to connect anonymously
 * @param radio present if the broker is a bridge to a slow radio
 * @param tariff present if the link is metered; never combined with a radio
 * @param documents whether the link publishes readable JSON for other tools
 */
public record MqttLinkSettings(
    LinkName name,
    Broker broker,
    Naming naming,
    Optional<Account> account,
    Times times,
    Optional<Radio> radio,
    Optional<Tariff> tariff,
    boolean documents) {

  /**
   * The default keep-alive interval. The link notices a vanished broker within 20 s, at the price
   * of one 2-byte ping every 10 s.
   */
  public static final long KEEP_ALIVE_MILLIS = 10_000;

  /**
   * System property that overrides the keep-alive, for benchmarks whose agents wait minutes for a
   * CPU.
   */
  public static final String KEEP_ALIVE_PROPERTY = "echofield.mqtt.keep-alive-ms";

  public static final long BACKOFF_BASE_MILLIS = 500;

  /** Maximum reconnect delay, which bounds the time to notice that a broker is back. */
  public static final long BACKOFF_CAP_MILLIS = 10_000;

  public static final String DEFAULT_CELL = "all";

  /**
   * Addresses of the broker.
   *
   * @param addresses the addresses of one broker or cluster, tried in this order
   * @param webSocketPath the WebSocket path, starting with a slash; empty for MQTT without
   *     WebSocket
   * @param tls the TLS settings; empty for plain TCP
   * @param proxies the proxies that may be used to reach the broker
   */
  public record Broker(
      List<Address> addresses, Optional<String> webSocketPath, Optional<Tls> tls, Proxies proxies) {
    public Broker {
      addresses = List.copyOf(addresses);
      if (addresses.isEmpty()) {
        throw new IllegalArgumentException("a link needs an address");
      }
    }

    /** Creates broker settings without a proxy. */
    public Broker(List<Address> addresses, Optional<String> webSocketPath, Optional<Tls> tls) {
      this(addresses, webSocketPath, tls, Proxies.NONE);
    }

    /** Returns an unconnected socket. */
    Socket socket() throws IOException {
      return tls.isPresent() ? tls.get().socket() : new Socket();
    }

    /** Returns the addresses as a person writes them: {@code mast-1:8883,mast-2:8883/mqtt}. */
    String text() {
      return addresses.stream().map(Address::text).collect(Collectors.joining(","))
          + webSocketPath.orElse("");
    }

    String scheme() {
      return (webSocketPath.isPresent() ? "ws" : "mqtt") + (tls.isPresent() ? "s" : "");
    }
  }

  /**
   * One address of a broker.
   *
   * @param host name or address
   * @param port 1 to 65,535
   */
  public record Address(String host, int port) {
    public Address {
      if (host.isBlank()) {
        throw new IllegalArgumentException("broker host must not be empty");
      }
      if (port < 1 || port > 65_535) {
        throw new IllegalArgumentException("broker port must be 1 to 65535 but was " + port);
      }
    }

    /** Returns {@code host:port}, with an IPv6 address in brackets. */
    String text() {
      return HttpText.hostPort(host, port);
    }
  }

  /**
   * Topics and client ID on the broker.
   *
   * @param topicPrefix levels before the swarm's own topics, without a slash at either end; may be
   *     empty
   * @param topicRoot first topic level of the swarm, {@code [a-z0-9-]{1,8}}
   * @param cell last level of the sync topic, {@code [a-z0-9-]{1,32}}
   * @param clientTag distinguishes this node's connections from those of another node with the same
   *     name, {@code [a-z0-9-]{0,8}}
   * @param clientId if empty, it is built from the node's name, the tag and the link
   */
  public record Naming(
      String topicPrefix,
      String topicRoot,
      String cell,
      String clientTag,
      Optional<String> clientId) {
    private static final Pattern ROOT = Pattern.compile("[a-z0-9-]{1,8}");
    private static final Pattern TAG = Pattern.compile("[a-z0-9-]{0,8}");
    private static final Pattern LEVEL = Pattern.compile("[a-z0-9-]{1,32}");

    public Naming {
      Texts.requireMatch("topic root", ROOT, topicRoot);
      Texts.requireMatch("cell", LEVEL, cell);
      Texts.requireMatch("client tag", TAG, clientTag);
    }

    Topics topics() {
      return new Topics(topicPrefix, topicRoot, cell);
    }
  }

  /**
   * The credentials for the broker.
   *
   * @param password read for each connection, so that a changed file takes effect
   * @param isSwarmAccount whether the account comes from the swarm's keys and not from an operator
   */
  public record Account(String userName, Supplier<char[]> password, boolean isSwarmAccount) {}

  /**
   * Time limits in milliseconds.
   *
   * @param keepAliveMillis 1,000 to 300,000; the link notices a silent broker within twice this
   *     time. A metered link ignores this value and adapts its keep-alive automatically
   * @param backoffBaseMillis pause before the first retry, 1 or more
   * @param backoffCapMillis longest pause between retries, not below the base
   */
  public record Times(long keepAliveMillis, long backoffBaseMillis, long backoffCapMillis) {
    private static final long KEEP_ALIVE_MILLIS_MIN = 1_000;
    private static final long KEEP_ALIVE_MILLIS_MAX = 300_000;

    public Times {
      if (keepAliveMillis < KEEP_ALIVE_MILLIS_MIN || keepAliveMillis > KEEP_ALIVE_MILLIS_MAX) {
        throw new IllegalArgumentException(
            "keep-alive must be 1 s to 300 s but was " + Spans.exact(keepAliveMillis));
      }
      if (backoffBaseMillis < 1 || backoffCapMillis < backoffBaseMillis) {
        throw new IllegalArgumentException(
            "backoff must be 1 ms or more and not above its cap but was "
                + Spans.exact(backoffBaseMillis)
                + " to "
                + Spans.exact(backoffCapMillis));
      }
    }
  }

  /**
   * The limits of a radio network that the broker forwards to.
   *
   * @param frameBytes maximum payload size of the radio
   * @param bytesPerSecond this node's share of the channel
   * @param bitsPerSecond capacity of the whole channel
   */
  public record Radio(int frameBytes, int bytesPerSecond, int bitsPerSecond) {}

  /** Returns default settings: anonymous, in the cell {@value #DEFAULT_CELL}, over plain TCP. */
  public static MqttLinkSettings of(LinkName name, String host, int port, String topicRoot) {
    return new MqttLinkSettings(
        name,
        new Broker(List.of(new Address(host, port)), Optional.empty(), Optional.empty()),
        new Naming("", topicRoot, DEFAULT_CELL, "", Optional.empty()),
        Optional.empty(),
        new Times(
            Long.getLong(KEEP_ALIVE_PROPERTY, KEEP_ALIVE_MILLIS),
            BACKOFF_BASE_MILLIS,
            BACKOFF_CAP_MILLIS),
        Optional.empty(),
        Optional.empty(),
        true);
  }

  public MqttLinkSettings with(Broker changed) {
    return new MqttLinkSettings(name, changed, naming, account, times, radio, tariff, documents);
  }

  public MqttLinkSettings with(Naming changed) {
    return new MqttLinkSettings(name, broker, changed, account, times, radio, tariff, documents);
  }

  public MqttLinkSettings with(Radio changed) {
    return new MqttLinkSettings(
        name, broker, naming, account, times, Optional.of(changed), tariff, documents);
  }

  /** Returns a copy for a metered link with this tariff. */
  public MqttLinkSettings with(Tariff changed) {
    return new MqttLinkSettings(
        name, broker, naming, account, times, radio, Optional.of(changed), documents);
  }

  public MqttLinkSettings withAccount(Account changed) {
    return new MqttLinkSettings(
        name, broker, naming, Optional.of(changed), times, radio, tariff, documents);
  }

  public MqttLinkSettings withDocuments(boolean on) {
    return new MqttLinkSettings(name, broker, naming, account, times, radio, tariff, on);
  }

  /** Returns a copy that logs in with a user name and password. */
  public MqttLinkSettings withUser(String userName, Supplier<char[]> password) {
    return withAccount(new Account(userName, password, false));
  }
}
