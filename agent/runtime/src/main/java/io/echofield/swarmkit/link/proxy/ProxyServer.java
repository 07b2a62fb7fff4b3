package io.echofield.swarmkit.link.proxy;

import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.web.HttpText;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A proxy that connects this node to others.
 *
 * @param host a name, or an address without brackets
 * @param userName empty: no login
 * @param variable of the environment that names it; empty: the configuration does
 */
public record ProxyServer(
    Kind kind, String host, int port, String userName, String password, String variable) {
  /** How to speak to a proxy. */
  public enum Kind {
    HTTP("http"),
    SOCKS("socks5");

    private final String scheme;

    Kind(String scheme) {
      this.scheme = scheme;
    }
  }

  /** What to write, for people who wrote something else. */
  public static final String FORMS =
      "write it like http://proxy.example.org:3128 or socks5://192.0.2.7:1080";

  /** As in curl, for a variable without a port. */
  static final int PORT_DEFAULT = 1080;

  private static final int PORT_MAX = 65_535;

  /** Groups: 1 the scheme, 2 the login, 3 the host, 4 the port. Only the last @ ends the login. */
  private static final Pattern FORM =
      Pattern.compile(
          "(?:([A-Za-z][A-Za-z0-9+.-]*)://)?(?:([^/]*)@)?(\\[[0-9a-fA-F:.]+]|[^:/@\\[\\]\\s]+)"
              + "(?::([0-9]{1,5}))?/?");

  /**
   * Reads a proxy as curl does. No reason for a refusal contains the login.
   *
   * @param variable that contains the text; empty: the configuration does
   */
  public static Decoded<ProxyServer> parse(String text, String variable) {
    Matcher form = FORM.matcher(text);
    if (!form.matches()) {
      return new Decoded.Rejected<>("must be the address of a proxy; " + FORMS);
    }
    String scheme = form.group(1) == null ? "http" : form.group(1).toLowerCase(Locale.ROOT);
    Kind kind;
    switch (scheme) {
      case "http" -> kind = Kind.HTTP;
      case "socks", "socks5", "socks5h" -> kind = Kind.SOCKS;
      default -> {
        return new Decoded.Rejected<>(
            "must be an http:// or socks5:// proxy, not " + scheme + "://; " + FORMS);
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
            HttpText.decoded(login[0]),
            login.length == 1 ? "" : HttpText.decoded(login[1]),
            variable));
  }

  ProxyServer withPassword(String changed) {
    return new ProxyServer(kind, host, port, userName, changed, variable);
  }

  String scheme() {
    return kind.scheme;
  }

  /** Whether an operator named it for this node, so that there is no other way out. */
  public boolean isConfigured() {
    return variable.isEmpty();
  }

  /** Returns the setting or variable that names it, as a person writes it. */
  String place() {
    return isConfigured() ? "`proxy` in the configuration" : "$" + variable;
  }

  /** Returns the login as HTTP has it. */
  String basicLogin() {
    return HttpText.basicLogin(userName, password);
  }

  /** {@code host:port}, an IPv6 address in brackets. */
  public String address() {
    return HttpText.hostPort(host, port);
  }

  /** Returns the URL of the proxy, without a password. */
  @Override
  public String toString() {
    return kind.scheme + "://" + (userName.isEmpty() ? "" : userName + "@") + address();
  }
}
