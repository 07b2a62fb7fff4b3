package io.echofield.swarmkit.link.proxy;

import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.web.HttpText;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address and credentials of an outgoing proxy.
 *
 * @param host a name, or an address without brackets
 * @param userName empty if the proxy needs no login
 * @param variable the environment variable that specifies the proxy; empty if the configuration
 *     does
 */
public record ProxyServer(
    Kind kind, String host, int port, String userName, String password, String variable) {
  /** The proxy protocol. */
  public enum Kind {
    HTTP("http"),
    SOCKS("socks5");

    private final String scheme;

    Kind(String scheme) {
      this.scheme = scheme;
    }
  }

  /** Examples of valid proxy addresses, for error messages. */
  public static final String SYNTAX_HINT =
      "write it like http://proxy.example.org:3128 or socks5://192.0.2.7:1080";

  /** The default proxy port, as in curl. */
  static final int PORT_DEFAULT = 1080;

  private static final int PORT_MAX = 65_535;

  /**
   * Matches a proxy address. Groups: 1 the scheme, 2 the login, 3 the host, 4 the port. Only the
   * last @ ends the login.
   */
  private static final Pattern ADDRESS_PATTERN =
      Pattern.compile(
          "(?:([A-Za-z][A-Za-z0-9+.-]*)://)?(?:([^/]*)@)?(\\[[0-9a-fA-F:.]+]|[^:/@\\[\\]\\s]+)"
              + "(?::([0-9]{1,5}))?/?");

  /**
   * Parses a proxy address as curl does. Error messages never contain the credentials.
   *
   * @param variable the environment variable that the text comes from; empty for the configuration
   */
  public static Decoded<ProxyServer> parse(String text, String variable) {
    Matcher form = ADDRESS_PATTERN.matcher(text);
    if (!form.matches()) {
      return new Decoded.Rejected<>("must be the address of a proxy; " + SYNTAX_HINT);
    }
    String scheme = form.group(1) == null ? "http" : form.group(1).toLowerCase(Locale.ROOT);
    Kind kind;
    switch (scheme) {
      case "http" -> kind = Kind.HTTP;
      case "socks", "socks5", "socks5h" -> kind = Kind.SOCKS;
      default -> {
        return new Decoded.Rejected<>(
            "must be an http:// or socks5:// proxy, not " + scheme + "://; " + SYNTAX_HINT);
      }
    }
    int port = form.group(4) == null ? PORT_DEFAULT : Integer.parseInt(form.group(4));
    if (port < 1 || port > PORT_MAX) {
      return new Decoded.Rejected<>(
          "must have a port from 1 to 65535, not " + port + "; correct it");
    }
    String[] login = form.group(2) == null ? new String[] {""} : form.group(2).split(":", 2);
    return new Decoded.Accepted<>(
        new ProxyServer(
            kind,
            form.group(3).replaceAll("[\\[\\]]", ""),
            port,
            HttpText.decode(login[0]),
            login.length == 1 ? "" : HttpText.decode(login[1]),
            variable));
  }

  ProxyServer withPassword(String newPassword) {
    return new ProxyServer(kind, host, port, userName, newPassword, variable);
  }

  String scheme() {
    return kind.scheme;
  }

  /** Whether the proxy comes from the node's configuration, which rules out a direct fallback. */
  public boolean isConfigured() {
    return variable.isEmpty();
  }

  /** Returns the setting or environment variable that specifies this proxy, for messages. */
  String source() {
    return isConfigured() ? "`proxy` in the configuration" : "$" + variable;
  }

  /** Returns the credentials as an HTTP Basic authorisation value. */
  String basicLogin() {
    return HttpText.basicAuth(userName, password);
  }

  /** Returns {@code host:port}, with an IPv6 address in brackets. */
  public String address() {
    return HttpText.hostPort(host, port);
  }

  /** Returns the URL of the proxy, without a password. */
  @Override
  public String toString() {
    return kind.scheme + "://" + (userName.isEmpty() ? "" : userName + "@") + address();
  }
}
