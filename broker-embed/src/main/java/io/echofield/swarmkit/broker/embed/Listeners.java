package io.echofield.swarmkit.broker.embed;

import io.echofield.swarmkit.broker.BrokerEndpoints;
import io.echofield.swarmkit.broker.BrokerException;
import io.echofield.swarmkit.broker.BrokerSettings;
import io.echofield.swarmkit.broker.TlsListener;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;

/** The addresses on which a broker should listen, with checks for before and after its start. */
record Listeners(BindAddress plain, int port, Optional<Tls> tls) {

  /** The listener for other machines, with its address parsed. */
  record Tls(BindAddress bind, TlsListener listener, OwnKey key) {
    static Tls of(TlsListener listener) throws BrokerException {
      return new Tls(BindAddress.parse(listener.bind()), listener, OwnKey.of(listener));
    }
  }

  /**
   * @throws BrokerException if an address is not permitted, or the TLS listener's key is unreadable
   */
  static Listeners of(BrokerSettings settings) throws BrokerException {
    BindAddress plain = BindAddress.parsePlain(settings.bind(), settings.insecure());
    Optional<Tls> tls =
        settings.tls().isPresent() ? Optional.of(Tls.of(settings.tls().get())) : Optional.empty();
    return new Listeners(plain, settings.port(), tls);
  }

  Optional<OwnKey> ownKey() {
    return tls.map(Tls::key);
  }

  NavigableMap<String, String> configuration() {
    NavigableMap<String, String> values = BrokerConfiguration.values(plain.text(), port);
    tls.ifPresent(
        secure -> BrokerConfiguration.addTls(values, secure.bind().text(), secure.listener()));
    return values;
  }

  /**
   * Checks that all ports are free.
   *
   * @throws BrokerException with {@code PORT_IN_USE} if a port is in use
   */
  void requireFree() throws BrokerException {
    List<InetSocketAddress> addresses = new ArrayList<>();
    addresses.add(new InetSocketAddress(plain.address(), port));
    tls.ifPresent(secure ->
        addresses.add(new InetSocketAddress(secure.bind().address(), secure.listener().port())));
    Ports.requireFree(addresses);
  }

  /**
   * Verifies that the broker reports the expected listeners, then connects to each, because the
   * broker also reports failed listeners.
   *
   * @throws BrokerException if the broker listens elsewhere, or another program answers
   */
  BrokerEndpoints requireLive(List<LiveListener> live, ListenerProbe probe) throws BrokerException {
    List<LiveListener> requested = new ArrayList<>();
    requested.add(new LiveListener(LiveListener.PLAIN, plain.text(), port));
    tls.ifPresent(secure ->
        requested.add(
            new LiveListener(LiveListener.TLS, secure.bind().text(), secure.listener().port())));
    List<Integer> ports = LiveListener.requireOnly(live, requested);
    probe.requireOwnListener(new InetSocketAddress(plain.connectAddress(), ports.get(0)));
    Optional<Integer> tlsPort = Optional.empty();
    if (tls.isPresent()) {
      tlsPort = Optional.of(ports.get(1));
      tls.get()
          .key()
          .requireServed(new InetSocketAddress(tls.get().bind().connectAddress(), ports.get(1)));
    }
    return new BrokerEndpoints(plain.text(), ports.get(0), ProcessHandle.current().pid(), tlsPort);
  }
}
