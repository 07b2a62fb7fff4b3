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

/** Lets Java's HTTP client use {@link Proxies}. Any thread. */
public record ClientProxies(Proxies proxies) {
  /** Status of a proxy that wants a user name and a password. */
  public static final int LOGIN_WANTED = 407;

  /** Status with which some proxies answer to a wrong password. */
  static final int LOGIN_REFUSED = 401;

  /** Other statuses of proxies that do not pass a request on. */
  private static final Set<Integer> REFUSALS = Set.of(403, 500, 502, 503, 504);

  /** What the client says if a proxy refuses a tunnel; OutgoingProxyIT shows that it does. */
  private static final Pattern REFUSED = Pattern.compile("Tunnel failed, got: ([0-9]{3})");

  static {
    // Unless this is empty, the JDK sends a proxy no password for HTTPS. curl does.
    System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
    // Lets a request ask for the end of its connection. The JDK reads this once, too.
    System.getProperties().putIfAbsent("jdk.httpclient.allowRestrictedHeaders", "connection");
  }

  /**
   * Returns the proxy for a request; empty: it is made directly.
   *
   * @throws ProxyException if there is one that the client would ignore
   */
  public Optional<ProxyServer> find(URI target) throws ProxyException {
    String host = host(target);
    Optional<ProxyServer> proxy = proxies.find(target.getScheme(), host, port(target));
    if (proxy.filter(any -> any.kind() != ProxyServer.Kind.HTTP).isPresent()) {
      throw ProxyException.socksForHttp(proxy.get(), target.getScheme(), host);
    }
    return proxy;
  }

  /** Returns why a proxy did not pass a request on; empty if it did, or if there is none. */
  public Optional<ProxyException> refusal(URI target, Throwable failure) {
    Matcher refused = REFUSED.matcher(String.valueOf(failure.getMessage()));
    if (refused.find()) {
      return refusal(target, Integer.parseInt(refused.group(1)));
    }
    return failure instanceof ConnectException || failure instanceof HttpConnectTimeoutException
        ? refusal(target, proxy -> ProxyException.unreached(proxy, (IOException) failure))
        : Optional.empty();
  }

  /**
   * Returns why a proxy answered with this status; empty if it did not. Without TLS the server may
   * have answered so too, except with {@link #LOGIN_WANTED}.
   */
  public Optional<ProxyException> refusalBy(URI target, int status) {
    if (status == LOGIN_WANTED) {
      return refusal(target, status);
    }
    // Some proxies answer to a wrong password as if they were the server.
    boolean possible = REFUSALS.contains(status) || (status == LOGIN_REFUSED && hasLogin(target));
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
      return Optional.of(e.isOnlyWay() ? e : e.alsoDirectly(e)); // so the request went directly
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

  /** Makes a client use a proxy. Its requests need the {@link #login} too. */
  public static void use(ProxyServer proxy, HttpClient.Builder client) {
    client.proxy(ProxySelector.of(InetSocketAddress.createUnresolved(proxy.host(), proxy.port())));
  }

  /**
   * Adds the account of the proxy to a request; the client sends it to nobody else. If it only sent
   * the account when asked, a proxy that closes the connection with its question would break the
   * request off.
   */
  public static void login(ProxyServer proxy, HttpRequest.Builder request) {
    if (!proxy.userName().isEmpty()) {
      request.setHeader("Proxy-Authorization", proxy.basicLogin());
    }
  }
}
