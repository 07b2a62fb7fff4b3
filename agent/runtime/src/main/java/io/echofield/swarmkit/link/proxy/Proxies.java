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
 * Chooses the proxy for each outgoing connection: the configured one, or else one from the
 * environment variables, as curl does. Thread-safe.
 *
 * <p>Connections to this machine never use a proxy. The configured proxy is also bypassed for
 * addresses in local subnets, where the brokers of a site are.
 */
public final class Proxies {
  /** An instance that never uses a proxy. */
  public static final Proxies NONE = new Proxies(name -> Optional.empty());

  /** The environment variables that list hosts to reach without a proxy, in order of precedence. */
  public static final List<String> NO_PROXY_VARIABLES = List.of("no_proxy", "NO_PROXY");

  private static final String ALL_PROXY = "all_proxy";

  /**
   * Fallback proxy variables for schemes that curl does not know or maps to another variable. To a
   * proxy, any encrypted connection looks like HTTPS.
   */
  private static final Map<String, String> FALLBACK_VARIABLE_BY_SCHEME =
      Map.of("ws", "http_proxy", "wss", "https_proxy", "mqtts", "https_proxy");

  private static final Bytes LOOPBACK_6 = Bytes.ofHex("0".repeat(31) + "1");

  private final Function<String, Optional<String>> variables;
  private final Optional<ProxyServer> configuredProxy;
  private final Supplier<char[]> password;
  private final Optional<DirectHosts> directHosts;
  private final boolean proxyLocalhost;

  /** Creates an instance that looks up environment variables with the given function. */
  public Proxies(Function<String, Optional<String>> variables) {
    this(variables, Optional.empty(), () -> new char[0], Optional.empty(), false);
  }

  private Proxies(
      Function<String, Optional<String>> variables,
      Optional<ProxyServer> configuredProxy,
      Supplier<char[]> password,
      Optional<DirectHosts> directHosts,
      boolean proxyLocalhost) {
    this.variables = variables;
    this.configuredProxy = configuredProxy;
    this.password = password;
    this.directHosts = directHosts;
    this.proxyLocalhost = proxyLocalhost;
  }

  /**
   * Returns a copy that uses the given proxy for all schemes.
   *
   * @param secret its password, read for each connection if the proxy has a user; may throw an
   *     {@link UncheckedIOException}
   */
  public Proxies withProxy(ProxyServer proxy, Supplier<char[]> secret) {
    return new Proxies(variables, Optional.of(proxy), secret, directHosts, proxyLocalhost);
  }

  /**
   * Returns a copy that bypasses the proxy for these hosts instead of those in {@code no_proxy}.
   */
  public Proxies withDirectHosts(DirectHosts hosts) {
    return new Proxies(variables, configuredProxy, password, Optional.of(hosts), proxyLocalhost);
  }

  /**
   * Returns a copy that also applies the proxy variables to connections to this machine, as curl
   * does.
   */
  public Proxies includingLocalhost() {
    return new Proxies(variables, configuredProxy, password, directHosts, true);
  }

  /**
   * Returns the proxy for a connection; empty for a direct connection.
   *
   * @param scheme URL scheme, such as {@code https} or {@code mqtts}
   * @param host a name, or an address without brackets
   * @throws ProxyException if a variable names a proxy that cannot be used, or the password cannot
   *     be read
   */
  public Optional<ProxyServer> find(String scheme, String host, int port) throws ProxyException {
    if (isDirect(host, port)) {
      return Optional.empty();
    }
    if (configuredProxy.isPresent()) {
      return Optional.of(withPassword(configuredProxy.get()));
    }
    for (String name : variableNames(scheme)) {
      Optional<String> text = variable(name);
      if (text.isPresent()) {
        Decoded<ProxyServer> read = ProxyServer.parse(text.get(), name);
        return Optional.of(
            Decoding.orThrow(read, reason -> ProxyException.invalidVariable(name, reason)));
      }
    }
    return Optional.empty();
  }

  private ProxyServer withPassword(ProxyServer proxy) throws ProxyException {
    try {
      return proxy.userName().isEmpty() ? proxy : proxy.withPassword(new String(password.get()));
    } catch (UncheckedIOException e) {
      throw ProxyException.unreadablePassword(e);
    }
  }

  private boolean isDirect(String host, int port) {
    return (isLocal(host) && !(proxyLocalhost && configuredProxy.isEmpty()))
        || (configuredProxy.isPresent() && isInLocalSubnet(host))
        || directHosts
            .orElseGet(() ->
                DirectHosts.of(
                    NO_PROXY_VARIABLES.stream()
                        .flatMap(name -> variable(name).stream())
                        .findFirst()
                        .orElse("")))
            .contains(host, port);
  }

  /** Whether the host is a loopback name or address, or a link-local address with a zone ID. */
  private static boolean isLocal(String host) {
    String name = host.toLowerCase(Locale.ROOT);
    Optional<Bytes> address = DirectHosts.parseAddress(name);
    return name.equals("localhost")
        || name.endsWith(".localhost")
        || name.contains("%")
        || address
            .filter(bytes -> bytes.size() == 4 ? bytes.at(0) == 127 : bytes.equals(LOOPBACK_6))
            .isPresent();
  }

  /** Whether the host is an address in one of this machine's subnets. */
  private static boolean isInLocalSubnet(String host) {
    try {
      return NetworkInterface.networkInterfaces()
          .flatMap(network -> network.getInterfaceAddresses().stream())
          .filter(own -> own.getNetworkPrefixLength() > 0)
          .map(own -> DirectHosts.network(own.getAddress(), own.getNetworkPrefixLength()))
          .anyMatch(network -> network.contains(host, 0));
    } catch (SocketException e) {
      return false; // The no_proxy list still applies.
    }
  }

  /**
   * Returns the environment variables that may specify the proxy for a scheme, in order of
   * precedence.
   */
  public static List<String> variableNames(String scheme) {
    List<String> names = new ArrayList<>();
    names.add(scheme + "_proxy");
    Optional.ofNullable(FALLBACK_VARIABLE_BY_SCHEME.get(scheme)).ifPresent(names::add);
    names.add(ALL_PROXY);
    return names.stream().flatMap(name -> Stream.of(name, name.toUpperCase(Locale.ROOT))).toList();
  }

  private Optional<String> variable(String name) {
    return variables.apply(name).map(String::strip).filter(text -> !text.isEmpty());
  }
}
