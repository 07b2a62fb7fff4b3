package io.echofield.swarmkit.app.settings.value;

import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.Decoding;
import io.echofield.swarmkit.setting.ValueReader;
import io.echofield.swarmkit.setting.Wording;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Parses the addresses on which a node listens. */
public final class AddressReader {
  private static final Pattern IP_LITERAL =
      Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}|[0-9a-fA-F.]*:[0-9a-fA-F:.]*");

  private AddressReader() {}

  /** Parses a loopback address. */
  static Decoded<String> loopback(String text) {
    if (!HostPort.isLoopback(text)) {
      return ValueReader.refused(
          "a loopback address in this version, not " + Wording.quote(text), "write 127.0.0.1");
    }
    return new Decoded.Accepted<>(text);
  }

  /**
   * Parses a listen address. It must be loopback or an IP literal, so that DNS cannot decide who
   * can reach the node.
   */
  static Decoded<String> ownAddress(String text) {
    if (!HostPort.isLoopback(text) && !IP_LITERAL.matcher(text).matches()) {
      return ValueReader.refused(
          "an address of this machine, not " + Wording.quote(text),
          "write 127.0.0.1, or 0.0.0.0 to let other machines in");
    }
    return new Decoded.Accepted<>(text);
  }

  /** Parses {@code HOST:PORT} with a host that {@link #loopback} accepts. */
  public static Decoded<HostPort> loopbackHostPort(String text) {
    return hostPort(text, AddressReader::loopback);
  }

  /** Parses {@code HOST:PORT} with a host that {@link #ownAddress} accepts. */
  public static Decoded<HostPort> ownHostPort(String text) {
    return hostPort(text, AddressReader::ownAddress);
  }

  private static Decoded<HostPort> hostPort(
      String text, Function<String, Decoded<String>> readHost) {
    return Decoding.flatMap(
        HostPort.parse(text), good -> Decoding.map(readHost.apply(good.host()), host -> good));
  }
}
