package io.echofield.swarmkit.setting;

import io.echofield.swarmkit.core.id.Decoded;
import java.net.URL;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address of a broker to which a machine's sensors publish, other than the embedded one.
 *
 * @param host a name or an address; an IPv6 address has no brackets
 * @param passwordFile an absolute path; present only with a user name
 * @param caFile the absolute path of the CAs that TLS trusts; empty for those of the system
 */
public record BrokerAddress(
    String host,
    int port,
    Optional<String> userName,
    Optional<Path> passwordFile,
    boolean tls,
    Optional<Path> caFile) {
  private static final int PORT_DEFAULT = 1883;
  private static final int TLS_PORT_DEFAULT = 8883;
  private static final int PORT_MAX = 65_535;
  private static final String PATH = "/[!-~&&[^&]]{1,1024}";
  private static final Pattern URL =
      Pattern.compile(
          "mqtt(?<tls>s)?://(?:(?<user>[^@/?#\\s]{1,256})@)?"
              + "(?:\\[(?<ipv6>[0-9a-fA-F:.]{2,45})]|(?<host>[A-Za-z0-9._-]{1,253}))"
              + "(?::(?<port>[0-9]{1,5}))?/?(?:(?=\\?)"
              + "(?:[?&](?:password_file=(?<file>"
              + PATH
              + ")|ca_file=(?<ca>"
              + PATH
              + "))){1,2})?");

  /**
   * Parses {@code mqtt[s]://[USER@]HOST[:PORT][?password_file=/PATH][&ca_file=/PATH]}. Errors never
   * quote the text, which may contain a password.
   */
  public static Decoded<BrokerAddress> parse(String text) {
    Matcher url = URL.matcher(text);
    if (!url.matches()) {
      return ValueReader.refused(
          "the address of a broker",
          "write it like mqtt://127.0.0.1 or mqtts://USER@HOST:8883?password_file=/PATH&ca_file=/PATH");
    }
    Optional<String> user = Optional.ofNullable(url.group("user"));
    if (user.isPresent() && user.get().contains(":")) {
      return ValueReader.refused(
          "an address without a password",
          "write it into a file (chmod 600) and append ?password_file=/PATH");
    }
    Optional<Path> file = Optional.ofNullable(url.group("file")).map(Path::of);
    if (file.isPresent() && user.isEmpty()) {
      return ValueReader.refused(
          "an address with a user name if it has a password_file", "write mqtt://USER@HOST");
    }
    boolean tls = url.group("tls") != null;
    Optional<Path> caFile = Optional.ofNullable(url.group("ca")).map(Path::of);
    if (caFile.isPresent() && !tls) {
      return ValueReader.refused("an address with TLS if it has a ca_file", "write mqtts://");
    }
    int port = url.group("port") == null ? defaultPort(tls) : Integer.parseInt(url.group("port"));
    if (port < 1 || port > PORT_MAX) {
      return ValueReader.refused("an address with a port from 1 to 65535", "correct it");
    }
    String host = url.group("host") == null ? url.group("ipv6") : url.group("host");
    return new Decoded.Accepted<>(new BrokerAddress(host, port, user, file, tls, caFile));
  }

  private static int defaultPort(boolean tls) {
    return tls ? TLS_PORT_DEFAULT : PORT_DEFAULT;
  }

  /** Returns the address in the form that {@link #parse} reads. */
  public String text() {
    return (tls ? "mqtts://" : "mqtt://")
        + userName.map(user -> user + "@").orElse("")
        + (host.contains(":") ? "[" + host + "]" : host)
        + (port == defaultPort(tls) ? "" : ":" + port)
        + passwordFile.map(file -> "?password_file=" + file).orElse("")
        + caFile.map(file -> (passwordFile.isPresent() ? "&" : "?") + "ca_file=" + file).orElse("");
  }
}
