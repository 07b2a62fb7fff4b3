package io.echofield.swarmkit.app;

import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.setting.Wording;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An address to listen at or to connect to.
 *
 * @param host a name or an address; an IPv6 address without brackets
 * @param port 0 (any free port) to {@value #PORT_MAX}
 */
public record HostPort(String host, int port) {
  public static final int PORT_MAX = 65_535;

  private static final Pattern HOST_PORT_PATTERN =
      Pattern.compile("(?:\\[([0-9a-fA-F:.]{2,45})]|([A-Za-z0-9._-]{1,253})):([0-9]{1,5})");
  private static final Pattern IPV4_LOOPBACK =
      Pattern.compile("127(\\.(25[0-5]|2[0-4][0-9]|1?[0-9]{1,2})){3}");

  public HostPort {
    if (port < 0 || port > PORT_MAX) {
      throw new IllegalArgumentException("port must be 0 to 65535 but was " + port);
    }
  }

  /** Parses {@code HOST:PORT}. An IPv6 address must be in brackets. */
  public static Decoded<HostPort> parse(String text) {
    Matcher matcher = HOST_PORT_PATTERN.matcher(text);
    if (!matcher.matches() || Integer.parseInt(matcher.group(3)) > PORT_MAX) {
      return new Decoded.Rejected<>(
          "must be HOST:PORT, not " + Wording.quote(text) + "; write it like 127.0.0.1:8480");
    }
    String host = matcher.group(1) == null ? matcher.group(2) : matcher.group(1);
    return new Decoded.Accepted<>(new HostPort(host, Integer.parseInt(matcher.group(3))));
  }

  /** Whether the host is a loopback name or address. Performs no DNS lookup. */
  public static boolean isLoopback(String host) {
    return host.equals("localhost") || host.equals("::1") || IPV4_LOOPBACK.matcher(host).matches();
  }

  /** Returns {@code host:port}, with an IPv6 address in brackets. */
  public String text() {
    return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
  }
}
