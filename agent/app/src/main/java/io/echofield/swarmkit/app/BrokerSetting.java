package io.echofield.swarmkit.app;

import io.echofield.swarmkit.broker.BrokerSettings.Anonymous;
import java.util.Optional;

/**
 * The embedded broker.
 *
 * @param enabled whether this node runs one
 * @param bind address to listen on; one that other machines reach is for members of a closed swarm,
 *     over TLS
 * @param port 1 to 65,535; 0 for a free one, or the usual one of TLS
 * @param anonymous what a client without a user name may do
 * @param insecure listen without TLS at any {@code bind} address: passwords and messages can be
 *     read
 * @param network a second listener, for other machines, over TLS
 */
public record BrokerSetting(
    boolean enabled,
    String bind,
    int port,
    Anonymous anonymous,
    boolean insecure,
    Optional<HostPort> network) {
  private static final HostPort OWN = new HostPort("127.0.0.1", 0);

  public BrokerSetting {
    if (port < 0 || port > HostPort.PORT_MAX) {
      throw new IllegalArgumentException("broker port must be 0 to 65535 but was " + port);
    }
  }

  /** One listener, and never an insecure one. */
  public BrokerSetting(boolean enabled, String bind, int port, Anonymous anonymous) {
    this(enabled, bind, port, anonymous, false, Optional.empty());
  }

  /** For programs made for an earlier version: the broker always has a process of its own. */
  public BrokerSetting(
      boolean enabled, String bind, int port, Anonymous anonymous, boolean inProcess) {
    this(enabled, bind, port, anonymous);
  }

  /** For programs made for an earlier version. */
  public boolean inProcess() {
    return false;
  }

  /** A place that other machines can reach. */
  public static HostPort everywhere(int tlsPort) {
    return new HostPort("0.0.0.0", tlsPort);
  }

  /** The same broker, running, with a listener for other machines unless it has one. */
  public BrokerSetting openTo(HostPort address) {
    return tls().isPresent()
        ? this
        : new BrokerSetting(true, bind, port, anonymous, insecure, Optional.of(address));
  }

  /** Where it listens without TLS: on loopback, if nobody wants it otherwise. */
  public HostPort plain() {
    return insecure || HostPort.isLoopback(bind) ? new HostPort(bind, port) : OWN;
  }

  /** Where it listens over TLS. */
  public Optional<HostPort> tls() {
    boolean shared = !insecure && !HostPort.isLoopback(bind);
    int tlsPort = port == 0 ? MqttLinkSetting.TLS_PORT_DEFAULT : port;
    return shared ? Optional.of(new HostPort(bind, tlsPort)) : network;
  }
}
