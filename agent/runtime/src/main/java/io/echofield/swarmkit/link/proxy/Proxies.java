package io.echofield.swarmkit.link.proxy;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.Decoding;
import java.io.UncheckedIOException;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Chooses the proxy for each connection of a node to others: the configured one, or else that of
 * the environment, as curl does. Any thread.
 *
 * <p>Connections to this machine itself use none. The configured proxy does not serve addresses in
 * this machine's own networks either, where the brokers of a site are.
 */
public final class Proxies {
  /** Everything is reached directly. */
  public static final Proxies NONE = new Proxies(name -> Optional.empty());

  /** The variables that may list the hosts without a proxy, in their order. */
  public static final List<String> EXCEPTIONS = List.of("no_proxy", "NO_PROXY");

  private static final String ALL = "all_proxy";

  /**
   * Variables for schemes that curl does not know, or for which it has another one: an encrypted
   * connection looks like HTTPS to a proxy.
   */
  private static final Map<String, String> RELATED =
      Map.of("ws", "http_proxy", "wss", "https_proxy", "mqtts", "https_proxy");

  private static final Bytes LOOPBACK_6 = Bytes.ofHex("0".repeat(31) + "1");

  private final Function<String, Optional<String>> variables;
  private final Optional<ProxyServer> configured;
  private final Supplier<char[]> password;
  private final Optional<DirectHosts> exceptions;
  private final boolean evenLocal;

  /** {@code variables}: the environment. */
  public Proxies(Function<String, Optional<String>> variables) {
    this(variables, Optional.empty(), () -> new char[0], Optional.empty(), false);
  }

  private Proxies(
      Function<String, Optional<String>> variables,
      Optional<ProxyServer> configured,
      Supplier<char[]> password,
      Optional<DirectHosts> exceptions,
      boolean evenLocal) {
    this.variables = variables;
    this.configured = configured;
    this.password = password;
    this.exceptions = exceptions;
    this.evenLocal = evenLocal;
  }

  /**
   * With one proxy for everything.
   *
   * @param secret its password, read for each connection if the proxy has a user; may throw an
   *     {@link UncheckedIOException}
   */
  public Proxies always(ProxyServer proxy, Supplier<char[]> secret) {
    return new Proxies(variables, Optional.of(proxy), secret, exceptions, evenLocal);
  }

  /** With these exceptions instead of those of the environment. */
  public Proxies except(DirectHosts hosts) {
    return new Proxies(variables, configured, password, Optional.of(hosts), evenLocal);
  }

  /** With the variables used for this machine itself too, as curl does. */
  public Proxies evenLocal() {
    return new Proxies(variables, configured, password, exceptions, true);
  }

  /**
   * Returns the proxy for a connection; empty: it is made directly.
   *
   * @param scheme of the address: {@code https}, {@code mqtts}
   * @param host a name, or an address without brackets
   * @throws ProxyException if a variable names a proxy that cannot be used, or the password cannot
   *     be read
   */
  public Optional<ProxyServer> find(String scheme, String host, int port) throws ProxyException {
    if (isDirect(host, port)) {
      return Optional.empty();
    }
    if (configured.isPresent()) {
      return Optional.of(withPassword(configured.get()));
    }
    for (String name : names(scheme)) {
      Optional<String> text = variable(name);
      if (text.isPresent()) {
        Decoded<ProxyServer> read = ProxyServer.parse(text.get(), name);
        return Optional.of(Decoding.orThrow(read, reason -> ProxyException.unusable(name, reason)));
      }
    }
    return Optional.empty();
  }

  private ProxyServer withPassword(ProxyServer proxy) throws ProxyException {
    try {
      return proxy.userName().isEmpty() ? proxy : proxy.withPassword(new String(password.get()));
    } catch (UncheckedIOException e) {
      throw ProxyException.unreadable(e);
    }
  }

  private boolean isDirect(String host, int port) {
    return (isLocal(host) && !(evenLocal && configured.isEmpty()))
        || (configured.isPresent() && isNeighbour(host))
        || exceptions
            .orElseGet(
                () ->
                    DirectHosts.of(
                        EXCEPTIONS.stream()
                            .flatMap(name -> variable(name).stream())
                            .findFirst()
                            .orElse("")))
            .contains(host, port);
  }

  /** Whether only this machine itself can answer there. An address with a zone is its neighbour. */
  private static boolean isLocal(String host) {
    String name = host.toLowerCase(Locale.ROOT);
    Optional<Bytes> address = DirectHosts.address(name);
    return name.equals("localhost")
        || name.endsWith(".localhost")
        || name.contains("%")
        || address
            .filter(bytes -> bytes.size() == 4 ? bytes.at(0) == 127 : bytes.equals(LOOPBACK_6))
            .isPresent();
  }

  /** Whether this is an address in a network to which this machine itself belongs. */
  private static boolean isNeighbour(String host) {
    try {
      return NetworkInterface.networkInterfaces()
          .flatMap(network -> network.getInterfaceAddresses().stream())
          .filter(own -> own.getNetworkPrefixLength() > 0)
          .map(own -> DirectHosts.network(own.getAddress(), own.getNetworkPrefixLength()))
          .anyMatch(network -> network.contains(host, 0));
    } catch (SocketException e) {
      return false; // no_proxy remains
    }
  }

  /** Returns the variables that may name the proxy, in their order. */
  public static List<String> names(String scheme) {
    List<String> names = new ArrayList<>();
    names.add(scheme + "_proxy");
    Optional.ofNullable(RELATED.get(scheme)).ifPresent(names::add);
    names.add(ALL);
    return names.stream().flatMap(name -> Stream.of(name, name.toUpperCase(Locale.ROOT))).toList();
  }

  private Optional<String> variable(String name) {
    return variables.apply(name).map(String::strip).filter(text -> !text.isEmpty());
  }
}
