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
 * The hosts that are reached without a proxy, as {@code no_proxy} lists them: names with all names
 * below them, addresses, and networks. Compares texts and asks no name service.
 *
 * <p>The forms are those of curl (lib/noproxy.c), and of Go's package httpproxy those with a port.
 */
public final class DirectHosts {
  private static final Pattern SEPARATOR = Pattern.compile("[\\s,]+");

  /** Groups: 1 or 2 the host, 3 the port. */
  private static final Pattern WITH_PORT =
      Pattern.compile("(?:\\[([^\\]]*)]|([^:\\[\\]]*)):([0-9]{1,5})");

  private static final Pattern NETWORK = Pattern.compile("([^/]+)/([0-9]{1,3})");
  private static final String BYTE = "(25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])";

  /** Only these: Java would ask the name service about 1.2.3.400. */
  private static final Pattern IPV4 = Pattern.compile(BYTE + "(\\." + BYTE + "){3}");

  private static final Pattern IPV6 = Pattern.compile("[0-9a-f.]*:[0-9a-f:.]*");
  private static final Pattern NAME = Pattern.compile("[^\\s/:*\\[\\]]+");

  private final List<Entry> entries;

  private DirectHosts(List<Entry> entries) {
    this.entries = List.copyOf(entries);
  }

  /**
   * One entry.
   *
   * @param name without a dot at either end; empty: any
   * @param network empty if this is a name
   * @param bits of the network that count
   * @param port 0: any
   */
  private record Entry(String name, Bytes network, int bits, int port) {
    boolean contains(String host, Bytes address, int hostPort) {
      if (port != 0 && port != hostPort) {
        return false;
      }
      if (!network.isEmpty()) {
        return address.size() == network.size() && sameBits(address.toArray(), network.toArray());
      }
      return name.isEmpty()
          || (address.isEmpty() && (host.equals(name) || host.endsWith("." + name)));
    }

    private boolean sameBits(byte[] one, byte[] other) {
      return new BigInteger(1, one).xor(new BigInteger(1, other)).bitLength()
          <= 8 * one.length - bits;
    }
  }

  /** Reads a list with commas or blanks between its entries; leaves out those without a meaning. */
  public static DirectHosts of(String text) {
    return new DirectHosts(
        SEPARATOR.splitAsStream(text).flatMap(word -> entry(word).stream()).toList());
  }

  /** The addresses of one network. */
  static DirectHosts network(InetAddress address, int bits) {
    return new DirectHosts(List.of(new Entry("", Bytes.copyOf(address.getAddress()), bits, 0)));
  }

  /** Whether an entry has a meaning. */
  public static boolean isEntry(String text) {
    return entry(text).isPresent();
  }

  /**
   * Whether a host is reached without a proxy.
   *
   * @param host a name, or an address without brackets
   */
  boolean contains(String host, int port) {
    String plain = trimmed(host.toLowerCase(Locale.ROOT));
    Bytes address = address(plain).orElse(Bytes.EMPTY);
    return entries.stream().anyMatch(entry -> entry.contains(plain, address, port));
  }

  private static Optional<Entry> entry(String text) {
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
    Optional<Bytes> address = address(isNetwork ? network.group(1) : rest);
    if (address.isPresent()) {
      int bitsMax = 8 * address.get().size();
      int bits = isNetwork ? Integer.parseInt(network.group(2)) : bitsMax;
      return bits <= bitsMax
          ? Optional.of(new Entry("", address.get(), bits, port))
          : Optional.empty();
    }
    String name = trimmed(rest.replaceFirst("^\\*?\\.", ""));
    return NAME.matcher(name).matches()
        ? Optional.of(new Entry(name, Bytes.EMPTY, 0, port))
        : Optional.empty();
  }

  private static String trimmed(String name) {
    return name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
  }

  /** Returns the bytes of an address; empty for a name, about which it asks nobody. */
  static Optional<Bytes> address(String text) {
    if (!IPV4.matcher(text).matches() && !IPV6.matcher(text).matches()) {
      return Optional.empty();
    }
    try {
      return Optional.of(Bytes.copyOf(InetAddress.getByName(text).getAddress()));
    } catch (UnknownHostException e) {
      return Optional.empty(); // such as 1::2::3
    }
  }
}
