package io.echofield.swarmkit.link.proxy;

import static io.echofield.swarmkit.machine.ExceptionCauses.has;

import io.echofield.swarmkit.web.HttpText;
import io.echofield.swarmkit.web.LoginPage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.util.List;

/**
 * Thrown when a connection through a proxy fails. The message gives the reason, for an operator.
 */
public final class ProxyException extends IOException {
  private static final long serialVersionUID = 1L;

  /** The only port that most proxies allow. */
  private static final int HTTPS_PORT = 443;

  private static final int CAPTIVE_PORTAL_STATUS = 511;
  private static final int SERVER_ERROR_MIN = 500;

  /** Private addresses and domains (RFC 1918, 4193, 6762, 8375). */
  private static final DirectHosts PRIVATE_HOSTS =
      DirectHosts.of(
          "10.0.0.0/8 172.16.0.0/12 192.168.0.0/16 fc00::/7 .local .home.arpa .internal .lan");

  /** The exceptions that indicate an unreachable server. */
  private static final List<Class<? extends Exception>> UNREACHABLE_EXCEPTIONS =
      List.of(
          ConnectException.class,
          HttpTimeoutException.class,
          NoRouteToHostException.class,
          SocketTimeoutException.class,
          UnknownHostException.class,
          UnresolvedAddressException.class);

  private final String advice;
  private final boolean permanent;
  private final boolean proxyRequired;

  private ProxyException(
      String reason, String advice, boolean permanent, boolean proxyRequired, Throwable cause) {
    super(reason, cause);
    this.advice = advice;
    this.permanent = permanent;
    this.proxyRequired = proxyRequired;
  }

  private ProxyException(
      ProxyServer proxy, String reason, String advice, boolean permanent, Throwable cause) {
    this(reason, advice, permanent, proxy.isConfigured(), cause);
  }

  /** Returns advice for the operator. */
  public String advice() {
    return advice;
  }

  /** Whether retrying cannot succeed until a setting is changed. */
  public boolean isPermanent() {
    return permanent;
  }

  /**
   * Whether the proxy is set in the configuration, so that the node must not fall back to a direct
   * connection.
   */
  public boolean isProxyRequired() {
    return proxyRequired;
  }

  /**
   * Returns the exception to report after the direct fallback connection failed too.
   *
   * @return the failure itself if the server answered: then the proxy is not needed
   */
  public IOException afterDirectFailure(IOException failure) {
    return UNREACHABLE_EXCEPTIONS.stream().anyMatch(kind -> has(failure, kind))
        ? withDirectFailure(failure)
        : failure;
  }

  ProxyException withDirectFailure(Throwable failure) {
    boolean unknown =
        has(failure, UnknownHostException.class) || has(failure, UnresolvedAddressException.class);
    return new ProxyException(
        getMessage()
            + (unknown
                ? "; a direct connection also failed: unknown host name"
                : "; a direct connection also failed"),
        advice,
        permanent,
        proxyRequired,
        failure);
  }

  /** Returns the error for an environment variable with an invalid or unsupported proxy. */
  static ProxyException invalidVariable(String variable, String reason) {
    return new ProxyException(
        "$" + variable + " " + reason, "correct that variable", true, false, null);
  }

  /** Returns the error for a proxy password that cannot be read. */
  static ProxyException unreadablePassword(UncheckedIOException e) {
    return new ProxyException(e.getMessage(), "correct that password file", true, true, e);
  }

  /**
   * Returns the error for an HTTP request with a SOCKS proxy, which Java's HTTP client does not
   * support.
   */
  static ProxyException socksForHttp(ProxyServer proxy, String scheme, String host) {
    return new ProxyException(
        proxy,
        "only MQTT links support the SOCKS proxy set by " + proxy.source(),
        (proxy.isConfigured()
                ? "set an http:// proxy there"
                : "set an http:// proxy in " + scheme + "_proxy")
            + ", or add "
            + host
            + " to no_proxy if this machine reaches it directly",
        true,
        null);
  }

  /** Returns the error for a proxy that cannot be reached. */
  public static ProxyException unreachable(ProxyServer proxy, IOException e) {
    String name = "the proxy " + proxy.address();
    String reason;
    if (has(e, UnknownHostException.class) || has(e, UnresolvedAddressException.class)) {
      reason = "the host name of " + name + " is not known";
    } else if (has(e, SocketTimeoutException.class) || has(e, HttpTimeoutException.class)) {
      reason = "no answer from " + name + " in time";
    } else if (has(e, NoRouteToHostException.class)) {
      reason = "no route to " + name;
    } else {
      reason = "nothing listens on " + name;
    }
    return new ProxyException(proxy, reason, "check " + proxy.source(), false, e);
  }

  /** Returns the error for a proxy that timed out or sent an invalid response. */
  static ProxyException noValidResponse(ProxyServer proxy, String host, int port, IOException e) {
    String target = HttpText.hostPort(host, port);
    return e instanceof SocketTimeoutException
        ? new ProxyException(
            proxy,
            "the proxy " + proxy.address() + " did not connect to " + target + " in time",
            "check the proxy and that address" + portAdvice(port),
            false,
            e)
        : new ProxyException(
            proxy,
            proxy.address() + " does not answer as a proxy: " + e.getMessage(),
            "check " + proxy.source(),
            true,
            e);
  }

  /**
   * Returns the error for a request that the proxy refused.
   *
   * @param status the HTTP status, or the HTTP equivalent of a SOCKS reply
   */
  static ProxyException refused(ProxyServer proxy, int status, String host, int port) {
    String name = "the proxy " + proxy.address();
    String target = HttpText.hostPort(host, port);
    String statusSuffix = proxy.kind() == ProxyServer.Kind.HTTP ? " (status " + status + ")" : "";
    if (status == ClientProxies.PROXY_AUTH_REQUIRED || status == ClientProxies.UNAUTHORIZED) {
      if (proxy.userName().isEmpty()) {
        return new ProxyException(
            proxy,
            name + " requires a user name and a password",
            proxy.isConfigured()
                ? "set proxy: "
                    + proxy.scheme()
                    + "://USER@"
                    + proxy.address()
                    + " and a proxy_password_file"
                : "add them to "
                    + proxy.source()
                    + ": "
                    + proxy.scheme()
                    + "://USER:PASSWORD@"
                    + proxy.address(),
            true,
            null);
      }
      return new ProxyException(
          proxy,
          name + " does not accept this node's user name and password",
          proxy.isConfigured()
              ? "correct the user in `proxy`, or the proxy_password_file"
              : "correct them in " + proxy.source(),
          true,
          null);
    }
    if (status == CAPTIVE_PORTAL_STATUS || (status >= 300 && status < 400)) {
      return new ProxyException(
          proxy,
          LoginPage.REASON + statusSuffix,
          "open any http:// page in a browser that uses the proxy " + proxy.address(),
          false,
          null);
    }
    // Only a configured proxy needs this advice: with one from the environment, the node tries a
    // direct connection anyway.
    String bypassAdvice = "if this machine reaches " + host + " directly, add it to no_proxy";
    if (status >= SERVER_ERROR_MIN) {
      return new ProxyException(
          proxy,
          name + " cannot reach " + target + statusSuffix,
          "check that address, and that the server is running"
              + (proxy.isConfigured() ? "; " + bypassAdvice : ""),
          false,
          null);
    }
    String askOperator =
        port == HTTPS_PORT
            ? "ask its operator to allow that host"
            : "ask its operator to allow port " + port + portAdvice(port);
    return new ProxyException(
        proxy,
        name + " does not allow connections to " + target + statusSuffix,
        proxy.isConfigured() && isPrivateHost(host) ? bypassAdvice : askOperator,
        true,
        null);
  }

  /** Whether a host is probably on the local network, and so needs no proxy. */
  private static boolean isPrivateHost(String host) {
    return !host.matches(".*[.:].*") || PRIVATE_HOSTS.contains(host, 0);
  }

  private static String portAdvice(int port) {
    return port == HTTPS_PORT
        ? ""
        : "; many proxies allow only port 443, so let the other side listen there too";
  }
}
