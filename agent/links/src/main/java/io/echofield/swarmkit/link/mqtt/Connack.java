package io.echofield.swarmkit.link.mqtt;

import io.echofield.swarmkit.broker.GatewayRight;
import io.echofield.swarmkit.core.id.Bytes;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The broker's answer to CONNECT, read from the bytes of its CONNACK packet. Paho exposes few of
 * these fields, and for a refusal only the reason code.
 *
 * @param code 0 if accepted; otherwise the reason as in section 3.2.2.2 of MQTT 5 or 3.2.2.3 of
 *     3.1.1
 * @param sessionPresent whether the broker has resumed a session
 * @param receiveMaximum maximum number of unacknowledged publishes
 * @param packetBytesMax the broker's maximum packet size; {@link Integer#MAX_VALUE} if unspecified
 * @param qosMax the highest QoS that the broker supports
 * @param retainAvailable whether the broker stores retained messages
 * @param reason the broker's reason string; may be empty
 * @param serverReference the address to which the broker redirects the client; may be empty
 * @param allowsGateways whether members may publish the health of other nodes ({@link
 *     GatewayRight})
 * @param keepAliveSeconds the broker closes the connection if it receives nothing for 1.5 times as
 *     long; {@link Integer#MAX_VALUE} if unspecified
 */
record Connack(
    int code,
    boolean sessionPresent,
    int receiveMaximum,
    int packetBytesMax,
    int qosMax,
    boolean retainAvailable,
    String reason,
    String serverReference,
    boolean allowsGateways,
    int keepAliveSeconds) {
  /** Maximum number of bytes parsed from a CONNACK. Properties beyond it are ignored. */
  static final int BYTES_MAX = 1_024;

  private static final int RECEIVE_MAXIMUM_DEFAULT = 65_535;

  /** Maximum length of a string from the broker. Longer ones are truncated. */
  private static final int TEXT_CHARACTERS_MAX = 200;

  private static final int REASON = 0x1f;
  private static final int SERVER_REFERENCE = 0x1c;
  private static final int KEEP_ALIVE = 0x13;
  private static final int RECEIVE_MAXIMUM = 0x21;
  private static final int QOS_MAX = 0x24;
  private static final int RETAIN_AVAILABLE = 0x25;
  private static final int USER_PROPERTY = 0x26;
  private static final int PACKET_BYTES_MAX = 0x27;

  /** Returns a CONNACK with the given reason code and default properties. */
  static Connack of(int code) {
    return new Parser(code).build();
  }

  /**
   * Parses a CONNACK after its fixed header. Accepts any bytes: unreadable properties are ignored.
   * Returns empty if the packet is too short.
   */
  static Optional<Connack> read(Bytes body) {
    if (body.size() < 2) {
      return Optional.empty();
    }
    ByteBuffer in = ByteBuffer.wrap(body.toArray(), 1, body.size() - 1);
    Parser parser = new Parser(in.get() & 0xff);
    parser.sessionPresent = (in.get(0) & 1) != 0;
    try {
      if (in.hasRemaining()) { // Only MQTT 5 has properties.
        int length = readVarInt(in);
        int end = Math.min(in.limit(), in.position() + length);
        while (in.position() < end && parser.readProperty(in)) {
          // The loop condition reads one property at a time.
        }
      }
    } catch (BufferUnderflowException e) {
      // The packet is truncated; keep the properties read so far.
    }
    return Optional.of(parser.build());
  }

  /** Collects the properties of a CONNACK. Absent ones keep their defaults. */
  private static final class Parser {
    private final int code;
    private boolean sessionPresent;
    private int receiveMaximum = RECEIVE_MAXIMUM_DEFAULT;
    private int packetBytesMax = Integer.MAX_VALUE;
    private int qosMax = 2;
    private boolean retainAvailable = true;
    private String reason = "";
    private String serverReference = "";
    private boolean allowsGateways;
    private int keepAliveSeconds = Integer.MAX_VALUE;

    Parser(int code) {
      this.code = code;
    }

    /**
     * Reads one property. Returns false if its identifier is unknown, so that the rest cannot be
     * read.
     */
    boolean readProperty(ByteBuffer in) {
      switch (in.get() & 0xff) {
        case RECEIVE_MAXIMUM -> receiveMaximum = in.getShort() & 0xffff;
        case PACKET_BYTES_MAX ->
            packetBytesMax = (int) Math.min(in.getInt() & 0xffff_ffffL, Integer.MAX_VALUE);
        case QOS_MAX -> qosMax = in.get();
        case RETAIN_AVAILABLE -> retainAvailable = in.get() != 0;
        case REASON -> reason = readString(in);
        case SERVER_REFERENCE -> serverReference = readString(in);
        case 0x28, 0x29, 0x2a -> in.get();
        case KEEP_ALIVE -> {
          int seconds = in.getShort() & 0xffff;
          keepAliveSeconds = seconds == 0 ? Integer.MAX_VALUE : seconds;
        }
        case 0x22 -> in.getShort();
        case 0x11 -> in.getInt();
        case 0x12, 0x15, 0x16, 0x1a -> readString(in);
        case USER_PROPERTY -> {
          boolean gateway = readString(in).equals(GatewayRight.PROPERTY);
          readString(in);
          allowsGateways |= gateway;
        }
        default -> {
          return false;
        }
      }
      return true;
    }

    Connack build() {
      return new Connack(
          code,
          sessionPresent,
          receiveMaximum,
          packetBytesMax,
          qosMax,
          retainAvailable,
          reason,
          serverReference,
          allowsGateways,
          keepAliveSeconds);
    }
  }

  private static int readVarInt(ByteBuffer in) {
    int value = 0;
    for (int shift = 0; shift < 28; shift += 7) {
      int next = in.get();
      value |= (next & 0x7f) << shift;
      if (next >= 0) {
        return value;
      }
    }
    return value;
  }

  /** Reads a string. It is untrusted, so control characters are removed before it is shown. */
  private static String readString(ByteBuffer in) {
    byte[] bytes = new byte[in.getShort() & 0xffff];
    in.get(bytes);
    String text = new String(bytes, StandardCharsets.UTF_8).replaceAll("\\p{C}", " ").strip();
    return text.length() > TEXT_CHARACTERS_MAX ? text.substring(0, TEXT_CHARACTERS_MAX) : text;
  }
}
