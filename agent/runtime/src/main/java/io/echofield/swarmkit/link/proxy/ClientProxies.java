package io.echofield.swarmkit.link.proxy;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lets Java's HTTP client use {@link Proxies}. Thread-safe. */
public final class ClientProxies {
  /** HTTP status with which a proxy requests authentication. */
  public static final int PROXY_AUTH_REQUIRED = 407;

  /** HTTP status that some proxies return for a wrong password. */
  static final int UNAUTHORIZED = 401;

  /** Other HTTP statuses with which proxies refuse to forward a request. */
  private static final Set<Integer> REFUSAL_STATUSES = Set.of(403, 500, 502, 503, 504);

  /**
   * The HTTP client's error message when a proxy refuses a tunnel. OutgoingProxyIT verifies the
   * wording.
   */
  private static final Pattern TUNNEL_FAILED = Pattern.compile("Tunnel failed, got: ([0-9]{3})");

  private final Proxies proxies;

  public ClientProxies(Proxies proxies) {
    this.proxies = proxies;
  }

  static {
    // Unless this property is empty, the JDK, unlike curl, sends no proxy password for HTTPS.
    System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
    // Allow the "Connection: close" header. The JDK reads both properties only once.
    System.getProperties().putIfAbsent("jdk.httpclient.allowRestrictedHeaders", "connection");
  }

  /**
   * Returns the proxy for a request; empty for a direct connection.
   *
   * @throws ProxyException if the proxy is a SOCKS proxy, which the HTTP client would ignore
   */
  public Optional<ProxyServer> find(URI target) throws ProxyException {
    String host = host(target);
    Optional<ProxyServer> proxy = proxies.find(target.getScheme(), host, port(target));
    if (proxy.filter(server -> server.kind() != ProxyServer.Kind.HTTP).isPresent()) {
      throw ProxyException.socksForHttp(proxy.get(), target.getScheme(), host);
    }
    return proxy;
  }

  /** Returns the proxy error behind a failed request; empty if no proxy caused the failure. */
  public Optional<ProxyException> refusal(URI target, Throwable failure) {
    Matcher refused = TUNNEL_FAILED.matcher(String.valueOf(failure.getMessage()));
    if (refused.find()) {
      return refusal(target, Integer.parseInt(refused.group(1)));
    }
    return failure instanceof ConnectException || failure instanceof HttpConnectTimeoutException
        ? refusal(target, proxy -> ProxyException.unreachable(proxy, (IOException) failure))
        : Optional.empty();
  }

  /**
   * Returns the proxy error that an HTTP status indicates, if any. Without TLS, any status except
   * {@link #PROXY_AUTH_REQUIRED} may also come from the server.
   */
  public Optional<ProxyException> refusalForStatus(URI target, int status) {
    if (status == PROXY_AUTH_REQUIRED) {
      return refusal(target, status);
    }
    // Some proxies reject a wrong password with 401 instead of 407.
    boolean possible =
        REFUSAL_STATUSES.contains(status) || (status == UNAUTHORIZED && hasLogin(target));
    return possible && target.getScheme().equals("http")
        ? refusal(target, status)
        : Optional.empty();
  }

  private boolean hasLogin(URI target) {
    try {
      return find(target).filter(proxy -> !proxy.userName().isEmpty()).isPresent();
    } catch (ProxyException e) {
      return false;
    }
  }

  private Optional<ProxyException> refusal(URI target, int status) {
    return refusal(
        target, proxy -> ProxyException.refused(proxy, status, host(target), port(target)));
  }

  private Optional<ProxyException> refusal(
      URI target, Function<ProxyServer, ProxyException> reason) {
    try {
      return find(target).map(reason);
    } catch (ProxyException e) {
      // An unusable proxy from the environment means that the request was sent directly.
      return Optional.of(e.isProxyRequired() ? e : e.withDirectFailure(e));
    }
  }

  private static String host(URI target) {
    return target.getHost().replaceAll("[\\[\\]]", "");
  }

  private static int port(URI target) {
    if (target.getPort() >= 0) {
      return target.getPort();
    }
    return target.getScheme().equals("https") ? 443 : 80;
  }

  /**
   * Configures a client to use a proxy. Callers must also call {@link #addCredentials} for each
   * request.
   */
  public static void configure(ProxyServer proxy, HttpClient.Builder client) {
    client.proxy(ProxySelector.of(InetSocketAddress.createUnresolved(proxy.host(), proxy.port())));
  }

  /**
   * Adds the proxy credentials to a request; the client sends them only to the proxy. They are sent
   * pre-emptively, because a proxy that closes the connection after its challenge would abort the
   * request.
   */
  public static void addCredentials(ProxyServer proxy, HttpRequest.Builder request) {
    if (!proxy.userName().isEmpty()) {
      request.setHeader("Proxy-Authorization", proxy.basicLogin());
    }
  }
}
