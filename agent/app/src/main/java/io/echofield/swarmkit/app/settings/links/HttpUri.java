package io.echofield.swarmkit.app.settings.links;

import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.HttpLinkSetting;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.settings.value.PathText;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.setting.Wording;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A link over HTTP as it is written: {@code
 * http://[USER@]HOST[:PORT][/PATH][?password_file=F&name=N]}, or {@code https://} with the options
 * of TLS too.
 *
 * @param path as in {@link HttpLinkSetting}
 */
record HttpUri(boolean tls, String host, int port, String path, LinkOptions options) {
  private static final SortedSet<String> KNOWN =
      new TreeSet<>(
          Set.of(
              "name",
              "password_file",
              "ca_file",
              "pin",
              MqttUri.CLIENT_CERT,
              MqttUri.CLIENT_KEY,
              MqttUri.ALPN,
              MqttUri.METERED));

  /** Group 1 is an s for TLS, 2 the user, 3 or 4 the host, 5 the port, 6 the path, 7 the rest. */
  private static final Pattern FORM =
      Pattern.compile(
          "http(s?)://(?:([^@/?#]+)@)?(?:\\[([0-9a-fA-F:.]{2,45})]|([A-Za-z0-9._-]{1,253}))"
              + "(?::([0-9]{1,5}))?((?:/[A-Za-z0-9._~%!$&'()*+,;=:-]*+)*+)(?:\\?([^#]*))?");

  static boolean isOne(String text) {
    return text.startsWith("http://") || text.startsWith("https://");
  }

  /** A reason never shows an address with a user: it may contain a password. */
  static Decoded<HttpUri> parse(String text, Path base, Path home) {
    Matcher form = FORM.matcher(text);
    if (!form.matches()) {
      return new Decoded.Rejected<>(
          "must be the address of a node"
              + (text.contains("@") ? "" : ", not " + Wording.shown(text))
              + "; write it like https://192.0.2.7:8480");
    }
    boolean tls = !form.group(1).isEmpty();
    int usual = tls ? HttpLinkSetting.TLS_PORT_DEFAULT : HttpLinkSetting.PORT_DEFAULT;
    int port = form.group(5) == null ? usual : Integer.parseInt(form.group(5));
    if (port < 1 || port > HostPort.PORT_MAX) {
      return new Decoded.Rejected<>(
          "must have a port from 1 to 65535, not " + port + "; correct it");
    }
    if (form.group(2) != null && form.group(2).contains(":")) {
      return new Decoded.Rejected<>(
          "must not hold a password; write it into a file (chmod 600) and name that as "
              + "password_file");
    }
    String host = form.group(3) == null ? form.group(4) : form.group(3);
    String path = form.group(6).replaceFirst("(?<!/)/++$", "");
    try {
      Optional<String> user = Optional.ofNullable(form.group(2)).map(UriOptions::decoded);
      Map<String, String> query = UriOptions.split(form.group(7));
      Optional<String> unknown = UriOptions.unknown(query, KNOWN);
      if (unknown.isPresent()) {
        return new Decoded.Rejected<>(unknown.get());
      }
      return LinkOptions.of(query, user, base, home, file -> PathText.read(file, base, home))
          .fold(
              options -> new Decoded.Accepted<>(new HttpUri(tls, host, port, path, options)),
              Decoded.Rejected::new);
    } catch (IllegalArgumentException e) {
      return new Decoded.Rejected<>("must not have a lone %; write it as %25");
    }
  }

  /** Like {@link #draft(Origin, String)}, with the parts from keys beside the address. */
  Decoded<LinkDraft> draft(LinkOptions beside, Origin at, String subject) {
    return options
        .with(beside)
        .fold(
            both -> new HttpUri(tls, host, port, path, both).draft(at, subject),
            Decoded.Rejected::new);
  }

  /** A link that may still lack a name, or the reason why the parts do not fit together. */
  Decoded<LinkDraft> draft(Origin at, String subject) {
    Optional<String> ofLogin = options.contradiction(tls, "https");
    if (ofLogin.isPresent()) {
      return new Decoded.Rejected<>(ofLogin.get());
    }
    if (options.alpn().isPresent()) { // the JDK's client takes no name of our own
      return new Decoded.Rejected<>("`alpn` is for links to MQTT brokers; leave it out");
    }
    if (options.pin().isPresent() && options.caFile().isPresent()) {
      return new Decoded.Rejected<>(
          "a node with a `pin` needs no `ca_file`; leave out one of them");
    }
    return new Decoded.Accepted<>(
        new LinkDraft(at, subject, options.name(), LinkDraft.proposal(host), this::make));
  }

  private HttpLinkSetting make(LinkName name) {

    return new HttpLinkSetting(
        name,
        host,
        port,
        path,
        options.userName(),
        options.passwordFile(),
        options.security(tls),
        options.tariff());
  }

  /** Reads the keys beside an address. Those that only brokers have stay unknown keys. */
  static LinkOptions beside(
      UriOptions.Parts keys,
      Optional<LinkName> name,
      Optional<String> userName,
      Path base,
      Path home) {
    UriOptions.Parts known =
        new UriOptions.Parts() {
          @Override
          public <T> Optional<T> read(String key, Function<String, Decoded<T>> how) {
            return KNOWN.contains(key) ? keys.read(key, how) : Optional.empty();
          }
        };
    return LinkOptions.read(
        known, name, userName, base, home, file -> PathText.read(file, base, home));
  }
}
