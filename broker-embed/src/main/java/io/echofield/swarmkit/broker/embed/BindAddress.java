package io.echofield.swarmkit.broker.embed;

import io.echofield.swarmkit.broker.BrokerException;
import io.echofield.swarmkit.broker.BrokerException.Reason;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.regex.Pattern;

/** An address on which the broker listens. */
record BindAddress(InetAddress address) {
  // Only IP literals are accepted, so that parsing never causes a DNS lookup.
  private static final Pattern IP_LITERAL =
      Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}|[0-9a-fA-F:.]*:[0-9a-fA-F:.]*");

  /**
   * Reads an address for the TLS listener.
   *
   * @param text {@code localhost} or a literal IPv4 or IPv6 address
   * @throws BrokerException if the text is neither {@code localhost} nor an IP address
   */
  static BindAddress parse(String text) throws BrokerException {
    if (text.equals("localhost")) {
      return parse("127.0.0.1");
    }
    if (!IP_LITERAL.matcher(text).matches()) {
      throw invalidAddressError(text, null);
    }
    try {
      return new BindAddress(InetAddress.getByName(text));
    } catch (UnknownHostException e) {
      throw invalidAddressError(text, e);
    }
  }

  /**
   * Reads an address for the plain listener.
   *
   * @param insecure allows any address
   * @throws BrokerException if the address is invalid or not allowed; the message suggests a fix
   */
  static BindAddress parsePlain(String text, boolean insecure) throws BrokerException {
    BindAddress parsed = parse(text);
    if (insecure || parsed.address().isLoopbackAddress()) {
      return parsed;
    }
    throw new BrokerException(
        Reason.FAILED,
        "without TLS the broker listens on loopback only (127.0.0.1 or ::1), not on \""
            + text
            + "\": anybody on that network could read passwords and messages. Other machines use"
            + " its TLS listener; to accept the risk, add --insecure");
  }

  String text() {
    return address.getHostAddress();
  }

  /** Returns the address at which a client on this machine reaches the listener. */
  InetAddress connectAddress() {
    return address.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : address;
  }

  private static BrokerException invalidAddressError(String text, Throwable cause) {
    return new BrokerException(
        Reason.FAILED,
        "the broker's address must be an IP address such as 127.0.0.1, 0.0.0.0 or ::1 but was \""
            + text
            + "\"",
        cause);
  }
}
