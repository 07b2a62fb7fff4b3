package io.echofield.swarmkit.app.settings.links;

import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.HttpLinkSetting;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.Decoding;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.setting.Wording;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A link over HTTP as it is written: {@code
 * http://[USER@]HOST[:PORT][/PATH][?password_file=F&name=N]}, or {@code https://} with the options
 * of TLS too.
 *
 * @param path as in {@link HttpLinkSetting}
 */
record HttpUri(boolean tls, String host, int port, String path, UriOptions address) {
  /**
   * The syntax of an HTTP link. Group 1 is an s for TLS, 2 the user, 3 or 4 the host, 5 the port, 6
   * the path, 7 the rest.
   */
  private static final Pattern URL_PATTERN =
      Pattern.compile(
          "http(s?)://(?:([^@/?#]+)@)?(?:\\[([0-9a-fA-F:.]{2,45})]|([A-Za-z0-9._-]{1,253}))"
              + "(?::([0-9]{1,5}))?((?:/[A-Za-z0-9._~%!$&'()*+,;=:-]*+)*+)(?:\\?([^#]*))?");

  static boolean hasHttpScheme(String text) {
    return text.startsWith("http://") || text.startsWith("https://");
  }

  /**
   * Parses an HTTP link. Errors never quote an address with a user part, which may contain a
   * password.
   */
  static Decoded<HttpUri> parse(String text) {
    Matcher form = URL_PATTERN.matcher(text);
    if (!form.matches()) {
      return new Decoded.Rejected<>(
          "must be the address of a node"
              + (text.contains("@") ? "" : ", not " + Wording.quote(text))
              + "; write it like https://192.0.2.7:8480");
    }
    boolean tls = !form.group(1).isEmpty();
    int defaultPort = tls ? HttpLinkSetting.TLS_PORT_DEFAULT : HttpLinkSetting.PORT_DEFAULT;
    int port = form.group(5) == null ? defaultPort : Integer.parseInt(form.group(5));
    if (port < 1 || port > HostPort.PORT_MAX) {
      return new Decoded.Rejected<>(
          "must have a port from 1 to 65535, not " + port + "; correct it");
    }
    if (form.group(2) != null && form.group(2).contains(":")) {
      return new Decoded.Rejected<>(UriOptions.PASSWORD_IN_URL_ERROR);
    }
    String host = form.group(3) == null ? form.group(4) : form.group(3);
    String path = form.group(6).replaceFirst("(?<!/)/++$", "");
    return Decoding.map(
        UriOptions.parse(form.group(2), form.group(7), LinkOptions.HTTP_OPTIONS),
        address -> new HttpUri(tls, host, port, path, address));
  }

  /** Builds a link that may still lack a name, or rejects contradictory options. */
  Decoded<LinkDraft> draft(
      LinkOptions siblingOptions, LinkOptions.Paths paths, Origin origin, String subject) {
    return Decoding.flatMap(
        siblingOptions.with(address, paths), options -> draft(options, origin, subject));
  }

  private Decoded<LinkDraft> draft(LinkOptions options, Origin origin, String subject) {
    Optional<String> loginError = options.contradiction(tls, "https");
    if (loginError.isPresent()) {
      return new Decoded.Rejected<>(loginError.get());
    }
    // The JDK's HTTP client does not support custom ALPN names.
    if (options.has(LinkOptions.ALPN)) {
      return new Decoded.Rejected<>("`alpn` is for links to MQTT brokers; leave it out");
    }
    if (options.has(LinkOptions.PIN) && options.has(LinkOptions.CA_FILE)) {
      return new Decoded.Rejected<>(
          "a node with a `pin` needs no `ca_file`; leave out one of them");
    }
    return new Decoded.Accepted<>(
        new LinkDraft(
            origin,
            subject,
            options.get(LinkOptions.NAME),
            LinkDraft.proposal(host),
            name -> make(name, options)));
  }

  private HttpLinkSetting make(LinkName name, LinkOptions options) {
    return new HttpLinkSetting(
        name,
        host,
        port,
        path,
        options.get(LinkOptions.USER_NAME),
        options.get(LinkOptions.PASSWORD_FILE),
        options.security(tls),
        options.tariff());
  }
}
