package io.echofield.swarmkit.link.mqtt;

import io.echofield.swarmkit.link.LineSpeed;
import io.echofield.swarmkit.link.Traffic;
import io.echofield.swarmkit.link.mqtt.MqttLinkSettings.Address;
import io.echofield.swarmkit.link.proxy.ProxyException;
import io.echofield.swarmkit.link.proxy.ProxyServer;
import io.echofield.swarmkit.machine.network.Sockets;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds an address at which a broker answers. Tries the configured addresses in order, and for each
 * name all IP addresses that it resolves to.
 *
 * <p>A proxy, if used, resolves the broker's name. If a proxy from the environment refuses the
 * connection, the node tries a direct one.
 *
 * <p>The next search starts with the address that answered last, or after one that was reported to
 * {@link #skipAddress}. While there are other addresses to try, each gets only a short time; a slow
 * link gets its longer time after all of them have failed. Not thread-safe, except for {@link
 * #abort} and {@link #recordSuccess}.
 */
final class Dialler {
  /**
   * Connect timeout per address if there are several. With a single address, {@link
   * DialledSocket#DIAL_MILLIS_MAX} applies.
   */
  private static final int FAILOVER_DIAL_MILLIS = 2_000;

  /**
   * Timeout for CONNACK at one of several addresses. A broker that hangs still accepts connections,
   * because its kernel does.
   */
  private static final long FAILOVER_CONNACK_MILLIS = 4_000;

  /**
   * Maximum number of IP addresses tried per host name. Longer lists belong to load-balanced
   * services, where any address will do.
   */
  private static final int ADDRESSES_PER_NAME_MAX = 8;

  /**
   * Maximum number of failed IP addresses to remember. A name may resolve to different machines
   * every day.
   */
  private static final int AVOIDED_MAX = 64;

  // Set at construction.
  private final MqttLinkSettings.Broker broker;
  private final Traffic traffic;
  private final LineSpeed speed;

  private final Set<Address> knownBrokers = new HashSet<>();
  private final Set<InetAddress> failedAddresses = new LinkedHashSet<>();
  private InetAddress connectedAddress;
  private int currentIndex;
  private volatile int refusals;
  private volatile boolean useFullTimeouts;
  private volatile Socket socket;
  private volatile boolean aborted;

  /** Creates a dialler that counts its connections in {@code traffic}. */
  Dialler(MqttLinkSettings.Broker broker, Traffic traffic, LineSpeed speed) {
    this.speed = speed;
    this.broker = broker;
    this.traffic = traffic;
  }

  /**
   * Thrown when no broker address responds. Contains each address's failure, in the order tried.
   */
  static final class NoAnswerException extends IOException {
    private static final long serialVersionUID = 1L;
    private final transient Map<Address, IOException> failures;

    NoAnswerException(Map<Address, IOException> failures) {
      super("no address answers");
      this.failures = failures;
    }

    Map<Address, IOException> failures() {
      return failures;
    }
  }

  /** Returns the address that answered last, or the first one. */
  Address current() {
    return broker.addresses().get(currentIndex);
  }

  DialledSocket dial() throws IOException {
    List<Address> addresses = broker.addresses();
    Map<Address, IOException> failures = new LinkedHashMap<>();
    for (int i = 0; i < addresses.size(); i++) {
      int index = (currentIndex + i) % addresses.size();
      try {
        DialledSocket dialled = dial(addresses.get(index));
        currentIndex = index;
        return dialled;
      } catch (IOException e) {
        failures.put(addresses.get(index), reclassify(addresses.get(index), e));
      }
    }
    useFullTimeouts = true;
    if (failures.values().stream().anyMatch(Dialler::isTimeout)) {
      speed.onTimeout();
    }
    throw new NoAnswerException(failures);
  }

  /** Returns how long to wait for the answer to CONNECT. */
  long answerMillisMax() {
    return speed.timeoutMillis(
        useFullTimeouts || broker.addresses().size() == 1
            ? speed.retryTimeoutMillis(BrokerConnection.ANSWER_MILLIS_MAX)
            : FAILOVER_CONNACK_MILLIS);
  }

  /** Records that the broker at the current address accepted this node. */
  void recordAccepted() {
    knownBrokers.add(current());
  }

  /** Whether the broker at the current address ever accepted this node. */
  boolean isKnown() {
    return knownBrokers.contains(current());
  }

  /**
   * Records that the broker at the current address does not serve this node. The next search starts
   * with the address after it.
   *
   * @return whether an address is left that was not tried since the last working connection
   */
  boolean skipAddress() {
    if (failedAddresses.size() >= AVOIDED_MAX) {
      failedAddresses.clear();
    }
    // Remove and re-add the address, so that the latest failure sorts last.
    failedAddresses.remove(connectedAddress);
    failedAddresses.add(connectedAddress);
    int count = broker.addresses().size();
    currentIndex = (currentIndex + 1) % count;
    refusals = (refusals + 1) % count;
    useFullTimeouts |= refusals == 0 && count > 1;
    return refusals != 0;
  }

  /** Records that the broker at the current address serves this node. */
  void recordSuccess() {
    refusals = 0;
    useFullTimeouts = false;
    speed.onSuccess();
  }

  /** Aborts the current and all future connection attempts. May be called from another thread. */
  void abort() {
    aborted = true;
    Sockets.close(socket);
  }

  /** Closes the last connection. */
  void closeSocket() {
    Sockets.close(socket);
  }

  private DialledSocket dial(Address address) throws IOException {
    try {
      return dial(address, broker.proxies().find(broker.scheme(), address.host(), address.port()));
    } catch (ProxyException e) {
      if (aborted || e.isProxyRequired()) {
        throw e;
      }
      // Proxy variables are meant for web traffic, and the broker may be local, so try it directly.
      try {
        return dial(address, Optional.empty());
      } catch (IOException direct) {
        throw e.afterDirectFailure(direct);
      }
    }
  }

  private DialledSocket dial(Address address, Optional<ProxyServer> proxy) throws IOException {
    List<InetAddress> all = sortFailedLast(resolve(address, proxy), failedAddresses);
    int port = proxy.map(ProxyServer::port).orElse(address.port());
    int count = Math.min(all.size(), ADDRESSES_PER_NAME_MAX);
    boolean single = count == 1 && broker.addresses().size() == 1;
    boolean useShortTimeouts = !single && !useFullTimeouts && !speed.isSlow();
    int dialMillis =
        useShortTimeouts
            ? FAILOVER_DIAL_MILLIS
            : speed.dialTimeoutMillis(DialledSocket.DIAL_MILLIS_MAX);
    long handshakeMillis =
        useShortTimeouts
            ? FAILOVER_DIAL_MILLIS
            : speed.retryTimeoutMillis(DialledSocket.DIAL_MILLIS_MAX);
    DialledSocket.Endpoint endpoint =
        new DialledSocket.Endpoint(
            address,
            proxy,
            broker.tls(),
            broker
                .webSocketPath()
                .map(path -> new WebSocketStreams.Resource(address.text(), path)));
    IOException reason = null;
    for (int i = 0; i < count && !aborted; i++) {
      Socket raw = proxy.isPresent() ? new Socket() : broker.socket();
      socket = raw;
      try {
        // Check again, because abort() may have closed the previous socket instead of this one.
        if (!aborted) {
          DialledSocket dialled =
              DialledSocket.dial(
                  raw,
                  new InetSocketAddress(all.get(i), port),
                  dialMillis,
                  handshakeMillis,
                  endpoint,
                  traffic,
                  speed);
          connectedAddress = all.get(i);
          return dialled;
        }
      } catch (IOException e) {
        reason = reason == null || isUnreachable(reason) ? e : reason;
      }
      Sockets.close(raw);
      if (reason instanceof ProxyException refused && refused.isPermanent()) {
        break; // Do not retry: some proxies lock an account after repeated wrong passwords.
      }
    }
    throw reason == null ? new IOException("stopped") : reason;
  }

  /** Resolves the broker's host name, or the proxy's host name if a proxy is used. */
  private static List<InetAddress> resolve(Address address, Optional<ProxyServer> proxy)
      throws IOException {
    if (proxy.isEmpty()) {
      return List.of(InetAddress.getAllByName(address.host()));
    }
    try {
      return List.of(InetAddress.getAllByName(proxy.get().host()));
    } catch (UnknownHostException e) {
      throw ProxyException.unreachable(proxy.get(), e);
    }
  }

  /**
   * Sorts previously failed addresses last, because a hung broker still accepts TCP connections.
   */
  static List<InetAddress> sortFailedLast(
      List<InetAddress> all, Collection<InetAddress> failedAddresses) {
    return Stream.concat(
            all.stream().filter(each -> !failedAddresses.contains(each)),
            failedAddresses.stream().filter(all::contains))
        .toList();
  }

  /**
   * Treats a missing TLS answer as a timeout if the link is slow, or if TLS worked at this address
   * before: then the broker hangs.
   */
  private IOException reclassify(Address address, IOException e) {
    return e instanceof DialledSocket.NoTlsException
            && (knownBrokers.contains(address) || speed.seemsSlow())
        ? new SocketTimeoutException(e.getMessage())
        : e;
  }

  /** Whether the failure was caused by a timeout. */
  static boolean isTimeout(Throwable failure) {
    return failure != null
        && (failure instanceof SocketTimeoutException || isTimeout(failure.getCause()));
  }

  /**
   * Whether the address was unreachable. Other failures are more informative, so they are reported
   * in preference.
   */
  private static boolean isUnreachable(IOException e) {
    return e instanceof ConnectException
        || e instanceof SocketTimeoutException
        || e instanceof NoRouteToHostException;
  }
}
