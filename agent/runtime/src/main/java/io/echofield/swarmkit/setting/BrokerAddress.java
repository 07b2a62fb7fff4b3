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
 */
public record BrokerAddress(
    String host, int port, Optional<String> userName, Optional<Path> passwordFile) {
  private static final int PORT_DEFAULT = 1883;
  private static final int PORT_MAX = 65_535;
  private static final Pattern URL =
      Pattern.compile(
          "mqtt://(?:(?<user>[^@/?#\\s]{1,256})@)?"
              + "(?:\\[(?<ipv6>[0-9a-fA-F:.]{2,45})]|(?<host>[A-Za-z0-9._-]{1,253}))"
              + "(?::(?<port>[0-9]{1,5}))?/?(?:\\?password_file=(?<file>/[!-~&&[^&]]{1,1024}))?");

  /**
   * Parses {@code mqtt://[USER@]HOST[:PORT][?password_file=/PATH]}. Errors never quote the text,
   * which may contain a password.
   */
  public static Decoded<BrokerAddress> parse(String text) {
    Matcher url = URL.matcher(text);
    if (!url.matches()) {
      return ValueReader.refused(
          "the address of a broker",
          "write it like mqtt://127.0.0.1 or mqtt://USER@127.0.0.1:1883?password_file=/PATH");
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
    int port = url.group("port") == null ? PORT_DEFAULT : Integer.parseInt(url.group("port"));
    if (port < 1 || port > PORT_MAX) {
      return ValueReader.refused("an address with a port from 1 to 65535", "correct it");
    }
    String host = url.group("host") == null ? url.group("ipv6") : url.group("host");
    return new Decoded.Accepted<>(new BrokerAddress(host, port, user, file));
  }

  /** Returns the address in the form that {@link #parse} reads. */
  public String text() {
    return "mqtt://"
        + userName.map(user -> user + "@").orElse("")
        + (host.contains(":") ? "[" + host + "]" : host)
        + (port == PORT_DEFAULT ? "" : ":" + port)
        + passwordFile.map(file -> "?password_file=" + file).orElse("");
  }
}
