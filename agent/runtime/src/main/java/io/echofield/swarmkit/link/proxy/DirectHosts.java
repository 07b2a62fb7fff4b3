package io.echofield.swarmkit.link.proxy;

import io.echofield.swarmkit.core.id.Bytes;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The hosts that are reached without a proxy, as listed in {@code no_proxy}: domains with their
 * subdomains, addresses and networks. Makes no DNS lookups.
 *
 * <p>The syntax is that of curl (lib/noproxy.c), plus ports as in Go's package httpproxy.
 */
public final class DirectHosts {
  private static final Pattern SEPARATOR = Pattern.compile("[\\s,]+");

  /** Matches a host (group 1 or 2) with a port (group 3). */
  private static final Pattern WITH_PORT =
      Pattern.compile("(?:\\[([^\\]]*)]|([^:\\[\\]]*)):([0-9]{1,5})");

  private static final Pattern NETWORK = Pattern.compile("([^/]+)/([0-9]{1,3})");
  private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])";

  /** Matches only valid IPv4 addresses, because Java would look up 1.2.3.400 in DNS. */
  private static final Pattern IPV4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");

  private static final Pattern IPV6 = Pattern.compile("[0-9a-f.]*:[0-9a-f:.]*");
  private static final Pattern NAME = Pattern.compile("[^\\s/:*\\[\\]]+");

  private final List<Entry> entries;

  private DirectHosts(List<Entry> entries) {
    this.entries = List.copyOf(entries);
  }

  /**
   * One entry of the {@code no_proxy} list.
   *
   * @param name domain without a leading or trailing dot; empty matches any host
   * @param network network address; empty if the entry is a domain
   * @param prefixBits prefix length of the network
   * @param port the port to match, or 0 for any port
   */
  private record Entry(String name, Bytes network, int prefixBits, int port) {
    boolean contains(String host, Bytes address, int hostPort) {
      if (port != 0 && port != hostPort) {
        return false;
      }
      if (!network.isEmpty()) {
        return address.size() == network.size()
            && hasSamePrefix(address.toArray(), network.toArray());
      }
      return name.isEmpty()
          || (address.isEmpty() && (host.equals(name) || host.endsWith("." + name)));
    }

    private boolean hasSamePrefix(byte[] one, byte[] other) {
      return new BigInteger(1, one).xor(new BigInteger(1, other)).bitLength()
          <= 8 * one.length - prefixBits;
    }
  }

  /** Parses a list separated by commas or spaces, and ignores invalid entries. */
  public static DirectHosts of(String text) {
    return new DirectHosts(
        SEPARATOR.splitAsStream(text).flatMap(word -> parseEntry(word).stream()).toList());
  }

  /** Returns a list that matches the addresses of one network. */
  static DirectHosts network(InetAddress address, int prefixBits) {
    return new DirectHosts(
        List.of(new Entry("", Bytes.copyOf(address.getAddress()), prefixBits, 0)));
  }

  /** Whether the string is a valid {@code no_proxy} entry. */
  public static boolean isValidEntry(String text) {
    return parseEntry(text).isPresent();
  }

  /**
   * Whether a host is reached without a proxy.
   *
   * @param host a name, or an address without brackets
   */
  boolean contains(String host, int port) {
    String plain = stripTrailingDot(host.toLowerCase(Locale.ROOT));
    Bytes address = parseAddress(plain).orElse(Bytes.EMPTY);
    return entries.stream().anyMatch(entry -> entry.contains(plain, address, port));
  }

  private static Optional<Entry> parseEntry(String text) {
    String rest = text.toLowerCase(Locale.ROOT);
    int port = 0;
    Matcher withPort = WITH_PORT.matcher(rest);
    if (withPort.matches()) {
      rest = withPort.group(1) == null ? withPort.group(2) : withPort.group(1);
      port = Integer.parseInt(withPort.group(3));
    } else if (rest.startsWith("[") && rest.endsWith("]")) {
      rest = rest.substring(1, rest.length() - 1);
    }
    if (rest.equals("*")) {
      return Optional.of(new Entry("", Bytes.EMPTY, 0, port));
    }
    Matcher network = NETWORK.matcher(rest);
    boolean isNetwork = network.matches();
    Optional<Bytes> address = parseAddress(isNetwork ? network.group(1) : rest);
    if (address.isPresent()) {
      int bitsMax = 8 * address.get().size();
      int prefixBits = isNetwork ? Integer.parseInt(network.group(2)) : bitsMax;
      return prefixBits <= bitsMax
          ? Optional.of(new Entry("", address.get(), prefixBits, port))
          : Optional.empty();
    }
    String name = stripTrailingDot(rest.replaceFirst("^\\*?\\.", ""));
    return NAME.matcher(name).matches()
        ? Optional.of(new Entry(name, Bytes.EMPTY, 0, port))
        : Optional.empty();
  }

  private static String stripTrailingDot(String name) {
    return name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
  }

  /** Returns the bytes of an IP address literal; empty for a host name, which is not resolved. */
  static Optional<Bytes> parseAddress(String text) {
    if (!IPV4.matcher(text).matches() && !IPV6.matcher(text).matches()) {
      return Optional.empty();
    }
    try {
      return Optional.of(Bytes.copyOf(InetAddress.getByName(text).getAddress()));
    } catch (UnknownHostException e) {
      return Optional.empty(); // The literal is malformed, such as 1::2::3.
    }
  }
}
