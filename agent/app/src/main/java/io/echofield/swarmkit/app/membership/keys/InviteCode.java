package io.echofield.swarmkit.app.membership.keys;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.text.Base32;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * The one line that a person pastes on a new machine: the invitation's secret and how to reach the
 * inviting node.
 *
 * <p>Format: a readable prefix, a hyphen, and groups of 5 characters in Crockford's base32, which
 * has no I, L, O and U; letters in any case, and O, I and L read as 0, 1 and 1. Its bytes: 16 bits
 * with version (4), number of IPv4 addresses (3), of IPv6 addresses (2) and 7 bits of a checksum;
 * the secret; if there are addresses, {@value #PIN_BYTES} bytes of the broker's key hash and each
 * address with its port; the rest is UTF-8, separated by spaces: {@code ROOT/CELL} unless they are
 * the defaults, and addresses of other brokers.
 *
 * @param prefix the readable prefix, {@code [a-z0-9]{1,12}}
 * @param pin a prefix of the SHA-256 of the broker's public key; empty without addresses
 * @param brokerEndpoints addresses of the inviting node's own broker, at most {@value #IPV4_MAX} of
 *     IPv4 and {@value #IPV6_MAX} of IPv6
 * @param topics the inviting node's topic root and cell, as {@code ROOT/CELL}
 * @param otherLinks addresses of other brokers that the inviting node is linked to, {@code
 *     mqtt://...}
 */
public record InviteCode(
    String prefix,
    Bytes secret,
    Bytes pin,
    List<Endpoint> brokerEndpoints,
    String topics,
    List<String> otherLinks) {
  public static final int PIN_BYTES = 8;
  public static final int IPV4_MAX = 7;
  public static final int IPV6_MAX = 3;

  /** Maximum length of a code that is accepted. */
  public static final int CHARACTERS_MAX = 1_024;

  /** The default topic root and cell, which a code omits. */
  public static final String DEFAULT_TOPICS = "swarm/all";

  private static final Pattern TOPICS = Pattern.compile("[a-z0-9-]{1,8}/[a-z0-9-]{1,32}");

  /** Quotes, spaces and invisible characters that mail and chat programs add to a code. */
  private static final Pattern IGNORED_CHARACTERS =
      Pattern.compile("[\\s\\p{Pi}\\p{Pf}\\p{Ps}\\p{Cf}\"'`]");

  private static final int VERSION = 1;
  private static final int CHECKSUM_MASK = 0x7f;
  private static final Pattern GROUP = Pattern.compile(".{5}(?=.)");
  private static final String BASE32_ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

  /** An address literal and a port. */
  public record Endpoint(String address, int port) {
    boolean isIpv6() {
      return address.contains(":");
    }
  }

  /**
   * Truncates the addresses to the limit for each IP version, and puts IPv4 first as in the encoded
   * form.
   */
  public InviteCode {
    brokerEndpoints =
        Stream.concat(
                brokerEndpoints.stream().filter(each -> !each.isIpv6()).limit(IPV4_MAX),
                brokerEndpoints.stream().filter(Endpoint::isIpv6).limit(IPV6_MAX))
            .toList();
    otherLinks = List.copyOf(otherLinks);
  }

  /** Derives a code's readable prefix from a swarm's name. */
  public static String prefixOf(String title) {
    String plain =
        title.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9 ]", "").strip().replaceAll(" .*", "");
    return plain.isEmpty() ? "swarm" : plain.substring(0, Math.min(12, plain.length()));
  }

  public String topicRoot() {
    return topics.substring(0, topics.indexOf('/'));
  }

  public String cell() {
    return topics.substring(topics.indexOf('/') + 1);
  }

  /** Returns the encoded form that users paste. */
  public String text() {
    int ipv6Count = (int) brokerEndpoints.stream().filter(Endpoint::isIpv6).count();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.writeBytes(secret.toArray());
    if (!brokerEndpoints.isEmpty()) {
      out.writeBytes(pin.slice(0, PIN_BYTES).toArray());
    }
    for (Endpoint each : brokerEndpoints) {
      writeEndpoint(out, each);
    }
    List<String> rest = new ArrayList<>(otherLinks);
    if (!topics.equals(DEFAULT_TOPICS)) {
      rest.add(0, topics);
    }
    out.writeBytes(String.join(" ", rest).getBytes(StandardCharsets.UTF_8));
    byte[] body = out.toByteArray();
    int counts = (VERSION << 12) | ((brokerEndpoints.size() - ipv6Count) << 9) | (ipv6Count << 7);
    int head = counts | checksum(counts, body);
    byte[] all = ByteBuffer.allocate(2 + body.length).putShort((short) head).put(body).array();
    return prefix + "-" + GROUP.matcher(Base32.encode(all, BASE32_ALPHABET)).replaceAll("$0-");
  }

  /**
   * Parses a code.
   *
   * @throws IllegalArgumentException if the text is not a valid code; the message says what to do
   */
  public static InviteCode parse(String text) {
    String plain = IGNORED_CHARACTERS.matcher(text).replaceAll("").replaceAll("\\p{Pd}", "-");
    int dash = plain.indexOf('-');
    if (plain.length() > CHARACTERS_MAX || dash < 1) {
      throw new IllegalArgumentException(
          "this is not an invitation code; on the inviting machine, run: echofield swarm invite");
    }
    byte[] all = decode(plain.substring(dash + 1).replace("-", ""));
    if (all.length < 2 + Invitation.SECRET_BYTES) {
      throw damagedCodeError();
    }
    try {
      ByteBuffer in = ByteBuffer.wrap(all);
      int head = in.getShort() & 0xffff;
      int ipv4Count = (head >> 9) & 7;
      int ipv6Count = (head >> 7) & 3;
      if (head >> 12 != VERSION) {
        throw new IllegalArgumentException(
            "this code is damaged or from a newer version; copy the whole line again,"
                + " or update this machine");
      }
      if (checksum(head & ~CHECKSUM_MASK, Bytes.copyOf(all, 2, all.length).toArray())
          != (head & CHECKSUM_MASK)) {
        throw damagedCodeError();
      }
      Bytes secret = readBytes(in, Invitation.SECRET_BYTES);
      Bytes pin = ipv4Count + ipv6Count > 0 ? readBytes(in, PIN_BYTES) : Bytes.EMPTY;
      List<Endpoint> brokerEndpoints = new ArrayList<>();
      for (int i = 0; i < ipv4Count + ipv6Count; i++) {
        Bytes address = readBytes(in, i < ipv4Count ? 4 : 16);
        brokerEndpoints.add(
            new Endpoint(
                InetAddress.getByAddress(address.toArray()).getHostAddress(),
                in.getShort() & 0xffff));
      }
      String rest = new String(readBytes(in, in.remaining()).toArray(), StandardCharsets.UTF_8);
      List<String> otherLinks = rest.isEmpty() ? List.of() : List.of(rest.split(" ", -1));
      String topics = DEFAULT_TOPICS;
      if (!otherLinks.isEmpty() && TOPICS.matcher(otherLinks.getFirst()).matches()) {
        topics = otherLinks.getFirst();
        otherLinks = otherLinks.subList(1, otherLinks.size());
      }
      String prefix = plain.substring(0, dash).toLowerCase(Locale.ROOT);
      return new InviteCode(prefix, secret, pin, brokerEndpoints, topics, otherLinks);
    } catch (java.nio.BufferUnderflowException | UnknownHostException e) {
      throw damagedCodeError();
    }
  }

  private static IllegalArgumentException damagedCodeError() {
    return new IllegalArgumentException(
        "this code is damaged or truncated; copy the whole line again");
  }

  private static void writeEndpoint(ByteArrayOutputStream out, Endpoint endpoint) {
    try {
      // The address is a literal, so no DNS lookup happens.
      out.writeBytes(InetAddress.getByName(endpoint.address()).getAddress());
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException("not an address: " + endpoint.address(), e);
    }
    out.write(endpoint.port() >> 8);
    out.write(endpoint.port());
  }

  private static Bytes readBytes(ByteBuffer in, int count) {
    byte[] bytes = new byte[count];
    in.get(bytes);
    return Bytes.copyOf(bytes);
  }

  private static int checksum(int counts, byte[] body) {
    CRC32 crc = new CRC32();
    crc.update(counts >> 8);
    crc.update(counts);
    crc.update(body);
    return (int) crc.getValue() & CHECKSUM_MASK;
  }

  private static byte[] decode(String text) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    int buffer = 0;
    int bits = 0;
    for (char each : text.toUpperCase(Locale.ROOT).toCharArray()) {
      char read =
          switch (each) {
            case 'O' -> '0';
            case 'I', 'L' -> '1';
            default -> each;
          };
      int digit = BASE32_ALPHABET.indexOf(read);
      if (digit < 0) {
        throw damagedCodeError();
      }
      buffer = (buffer << 5) | digit;
      bits += 5;
      if (bits >= 8) {
        bits -= 8;
        bytes.write(buffer >> bits);
      }
    }
    return bytes.toByteArray();
  }

  /** Omits the secret, because the result may be logged. */
  @Override
  public String toString() {
    return "code of " + prefix;
  }
}
