package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.text.Texts;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A host, port or page that should answer over the network.
 *
 * @param port 0 for a host without a port
 * @param path the path and query of an HTTP request; empty for other targets
 * @param via the network interface to use
 */
public record Target(Kind kind, String host, int port, String path, Optional<String> via) {
  private static final Pattern VIA = Pattern.compile("(\\S+(?: \\S+)?) via (\\S{1,15})");
  private static final Pattern HOST =
      Pattern.compile("[A-Za-z0-9]([A-Za-z0-9._-]{0,252})|[0-9A-Fa-f]*:[0-9A-Fa-f:.]+(%\\w+)?");
  private static final Pattern HOST_AND_PORT =
      Pattern.compile("([^:/\\s]+|\\[[^]]+]):([0-9]{1,5})");
  private static final int PORT_MAX = 65_535;

  /** How to check the target. */
  public enum Kind {
    HOST,
    NAME,
    TCP,
    HTTP,
    HTTPS
  }

  /** Parses a target. A rejection's reason starts with "must be". */
  public static Decoded<Target> parse(String text) {
    String line = text.strip();
    Matcher via = VIA.matcher(line);
    Optional<String> device = Optional.empty();
    if (via.matches()) {
      line = via.group(1);
      device = Optional.of(via.group(2));
    }
    if (line.startsWith("name ")) {
      String name = line.substring("name ".length()).strip();
      return isHost(name) && device.isEmpty()
          ? new Decoded.Accepted<>(new Target(Kind.NAME, name, 0, "", device))
          : reject(text);
    }
    if (isHost(line)) {
      return new Decoded.Accepted<>(new Target(Kind.HOST, line, 0, "", device));
    }
    boolean bare = HOST_AND_PORT.matcher(line).matches();
    return ofUri(text, bare ? "tcp://" + line : line, device);
  }

  private static Decoded<Target> ofUri(String text, String line, Optional<String> via) {
    try {
      URI uri = new URI(line);
      String scheme = String.valueOf(uri.getScheme()).toUpperCase(Locale.ROOT);
      String host = String.valueOf(uri.getHost()).replaceAll("[\\[\\]]", "");
      if (uri.getUserInfo() != null || uri.getHost() == null || uri.getPort() > PORT_MAX) {
        return reject(text);
      }
      String path = uri.getRawPath().isEmpty() ? "/" : uri.getRawPath();
      String query = uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery();
      return switch (scheme) {
        case "HTTP" -> accept(Kind.HTTP, host, uri.getPort(), 80, path + query, via);
        case "HTTPS" -> accept(Kind.HTTPS, host, uri.getPort(), 443, path + query, via);
        case "TCP" ->
            uri.getPort() > 0 && uri.getRawPath().isEmpty()
                ? accept(Kind.TCP, host, uri.getPort(), 0, "", via)
                : reject(text);
        default -> reject(text);
      };
    } catch (URISyntaxException e) {
      return reject(text);
    }
  }

  private static Decoded<Target> accept(
      Kind kind, String host, int port, int defaultPort, String path, Optional<String> via) {
    return new Decoded.Accepted<>(new Target(kind, host, port > 0 ? port : defaultPort, path, via));
  }

  private static boolean isHost(String text) {
    return HOST.matcher(text).matches();
  }

  private static Decoded<Target> reject(String text) {
    String shown = Texts.withoutControls(text);
    return new Decoded.Rejected<>(
        "must be an address, not `"
            + shown.substring(0, Math.min(60, shown.length()))
            + "`; write HOST, tcp://HOST:PORT, http://HOST/PATH or name HOST");
  }

  /** Returns the target as it is written in the configuration. */
  public String text() {
    String address = host.contains(":") && port > 0 ? "[" + host + "]" : host;
    String where =
        switch (kind) {
          case HOST -> address;
          case NAME -> "name " + address;
          case TCP, HTTP, HTTPS ->
              kind.name().toLowerCase(Locale.ROOT) + "://" + address + ":" + port + path;
        };
    return where + via.map(device -> " via " + device).orElse("");
  }
}
