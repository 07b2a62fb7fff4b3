package io.echofield.swarmkit.app;

import io.echofield.swarmkit.broker.BrokerSettings.Anonymous;
import java.util.Optional;

/**
 * Settings of the embedded broker.
 *
 * @param enabled whether this node runs a broker
 * @param bind the address to listen on; a non-loopback address uses TLS and serves members of a
 *     closed swarm
 * @param port 1 to 65,535; 0 selects a free port on loopback, and otherwise 8883, or 1883 without
 *     TLS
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
  private static final HostPort LOOPBACK_ANY_PORT = new HostPort("127.0.0.1", 0);

  public BrokerSetting {
    if (port < 0 || port > HostPort.PORT_MAX) {
      throw new IllegalArgumentException("broker port must be 0 to 65535 but was " + port);
    }
  }

  /** Returns the address that listens on all network interfaces at this port. */
  public static HostPort everywhere(int tlsPort) {
    return new HostPort("0.0.0.0", tlsPort);
  }

  /**
   * Returns these settings if they have a TLS listener, otherwise an enabled copy with a TLS
   * listener at this address.
   */
  public BrokerSetting openTo(HostPort address) {
    return tls().isPresent()
        ? this
        : new BrokerSetting(true, bind, port, anonymous, insecure, Optional.of(address));
  }

  /**
   * Returns the address of the plain TCP listener, which is on loopback unless {@code insecure} is
   * set.
   */
  public HostPort plain() {
    if (HostPort.isLoopback(bind)) {
      return new HostPort(bind, port);
    }
    return insecure
        ? new HostPort(bind, port == 0 ? MqttLinkSetting.PORT_DEFAULT : port)
        : LOOPBACK_ANY_PORT;
  }

  /** Returns the address of the TLS listener, if there is one. */
  public Optional<HostPort> tls() {
    boolean shared = !insecure && !HostPort.isLoopback(bind);
    int tlsPort = port == 0 ? MqttLinkSetting.TLS_PORT_DEFAULT : port;
    return shared ? Optional.of(new HostPort(bind, tlsPort)) : network;
  }
}
