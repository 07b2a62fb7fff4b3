package io.echofield.swarmkit.link.mqtt;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.echofield.swarmkit.core.id.Bytes;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Truncates MQTT packets that are larger than any legal frame.
 *
 * <p>Paho allocates whatever length a packet announces, up to 256 MiB, before the link can refuse
 * it. This stream cuts the payload of a PUBLISH longer than {@value #PACKET_BYTES_MAX} bytes to
 * that length and discards the rest. Paho still acknowledges the packet, and the link refuses it
 * for its size. Long properties of such a packet are left out first, because they would shorten the
 * payload to a legal size. Any other packet of that length is an error. A read that timed out may
 * be repeated, as on a socket.
 *
 * <p>Paho decodes a payload byte by byte, which takes longer than decrypting it. So it gets only
 * the beginning of a long PUBLISH at QoS 0, and a ticket in place of the rest; {@link #restore}
 * puts the rest back. Paho still keeps the order of messages and limits how many wait.
 *
 * <p>It also replaces the {@link ReasonCodes} that Paho cannot read, and such topics. Otherwise one
 * queued message would break each connection of a persistent session.
 */
final class PacketLimiter extends InputStream {
  /**
   * Maximum packet size: the 64 KiB frame limit plus topic, properties and packet ID. The payload
   * of a truncated packet still exceeds the frame limit.
   */
  static final int PACKET_BYTES_MAX = 68 * 1024;

  private static final int CONNACK = 2;
  private static final int PUBLISH = 3;
  private static final int PINGRESP = 13;
  private static final int BUFFER_BYTES = 8 * 1024;

  /** Number of bytes that Paho receives of a PUBLISH more than twice this long. */
  private static final int PREFIX_BYTES = 512;

  private static final int TICKET_BYTES = 64;

  /** Largest length of properties that takes one byte. */
  private static final int SHORT_PROPERTIES_BYTES_MAX = 127;

  private final InputStream input;
  private final Runnable onPingResponse;

  /**
   * The withheld remainders of payloads that Paho has not yet delivered, by random ticket.
   * Thread-safe.
   */
  private final Map<Bytes, byte[]> remainderByTicket = new ConcurrentHashMap<>();

  // Position in the stream. A fixed header is collected completely before any of it is passed on.
  private final byte[] header = new byte[5];
  private int headerCollected;
  private int headerLength;
  private int headerPassed;
  private int bodyToPass;
  private long bodyToDrop;

  // The ticket that ends the current packet, and the remainder that it replaces. Both are empty if
  // nothing is withheld.
  private byte[] ticket;
  private ByteBuffer remainder;

  // Position in the body, and the end of a topic that must be replaced, or 0.
  private int bodyPassed;
  private int illegalTopicEnd;

  // Where properties are replaced by the length 0, and how many of their bytes are still to skip.
  private int propertiesStart;
  private long propertiesToDrop;
  private boolean isMqtt5;

  // Position in a PUBACK or SUBACK, and the length of a SUBACK's properties as far as it is read.
  private int ackPosition;
  private int propertiesLeft;
  private boolean propertiesKnown;

  // Collects the first packet, which should be the CONNACK; null afterwards.
  private ByteArrayOutputStream connackBuffer = new ByteArrayOutputStream();
  private volatile Optional<Connack> connack = Optional.empty();

  PacketLimiter(InputStream raw) {
    this(raw, () -> {});
  }

  /** Runs {@code onPingResponse} for each PINGRESP, which Paho does not report. */
  PacketLimiter(InputStream raw, Runnable onPingResponse) {
    this.onPingResponse = onPingResponse;
    this.input = new BufferedInputStream(raw, BUFFER_BYTES);
  }

  /** Returns the broker's answer to CONNECT, once it has been read completely. Thread-safe. */
  Optional<Connack> connack() {
    return connack;
  }

  /**
   * Returns the whole payload of a message that Paho delivers. Call it only once per message.
   * Thread-safe.
   */
  byte[] restore(byte[] payload) {
    int end = payload.length - TICKET_BYTES;
    byte[] taken =
        end < 0 ? null : remainderByTicket.remove(Bytes.copyOf(payload, end, payload.length));
    return taken == null
        ? payload
        : ByteBuffer.allocate(end + taken.length).put(payload, 0, end).put(taken).array();
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] target, int offset, int length) throws IOException {
    if (length == 0) {
      return 0;
    }
    if (headerPassed == headerLength && bodyToPass == 0 && !nextHeader()) {
      return -1;
    }
    if (headerPassed < headerLength) {
      int count = Math.min(length, headerLength - headerPassed);
      System.arraycopy(header, headerPassed, target, offset, count);
      headerPassed += count;
      return count;
    }
    if (ticket.length > 0 && bodyToPass <= ticket.length) {
      return passTicket(target, offset);
    }
    int count = readBody(target, offset, Math.min(length, bodyToPass - ticket.length));
    bodyToPass -= Math.max(count, 0);
    for (int i = Math.max(0, Short.BYTES - bodyPassed);
        i < Math.min(count, illegalTopicEnd - bodyPassed);
        i++) {
      target[offset + i] = '#';
    }
    bodyPassed += Math.max(count, 0);
    if (connackBuffer != null) {
      collectConnack(target, offset, count);
    }
    int type = (header[0] & 0xf0) >> 4;
    for (int i = 0; (type == ReasonCodes.PUBACK || type == ReasonCodes.SUBACK) && i < count; i++) {
      int next = target[offset + i] & 0xff;
      target[offset + i] =
          (byte) (isReasonCode(type, next) ? ReasonCodes.toPaho(type, next) : next);
    }
    return count;
  }

  private int readBody(byte[] target, int offset, int length) throws IOException {
    if (propertiesToDrop == 0) {
      return input.read(target, offset, length);
    }
    if (bodyPassed < propertiesStart) {
      return input.read(target, offset, Math.min(length, propertiesStart - bodyPassed));
    }
    while (propertiesToDrop > 0) {
      int skipped = discard(propertiesToDrop);
      if (skipped < 0) {
        return -1;
      }
      propertiesToDrop -= skipped;
    }
    target[offset] = 0;
    return 1;
  }

  /** Skips up to this many bytes, and returns their number; -1 if the stream ended. */
  private int discard(long bytes) throws IOException {
    return input.read(new byte[(int) Math.min(bytes, BUFFER_BYTES)]);
  }

  /**
   * Feeds Paho the ticket byte by byte as the withheld payload arrives. Otherwise Paho would see no
   * data for a long time on a slow link, and time out.
   */
  private int passTicket(byte[] target, int offset) throws IOException {
    while (remainder.remaining() > remainder.capacity() / TICKET_BYTES * (bodyToPass - 1)) {
      int count = input.read(remainder.array(), remainder.position(), remainder.remaining());
      if (count < 0) {
        return -1;
      }
      remainder.position(remainder.position() + count);
    }
    target[offset] = ticket[TICKET_BYTES - bodyToPass--];
    return 1;
  }

  /**
   * Consumes the next byte of a PUBACK or SUBACK, and returns whether it is a reason code. MQTT
   * 3.1.1 has another layout, but none of its codes is replaced.
   */
  private boolean isReasonCode(int type, int next) {
    int afterId = ackPosition++ - 2;
    if (afterId < 0 || type == ReasonCodes.PUBACK) {
      return afterId == 0;
    }
    if (propertiesKnown) {
      return propertiesLeft-- <= 0;
    }
    propertiesLeft |= (next & 0x7f) << (7 * afterId);
    propertiesKnown = next < 0x80;
    return false;
  }

  private void collectConnack(byte[] target, int offset, int count) {
    connackBuffer.write(
        target, offset, Math.min(Math.max(count, 0), Connack.BYTES_MAX - connackBuffer.size()));
    if (bodyToPass == 0) {
      connack =
          (header[0] & 0xf0) >> 4 == CONNACK
              ? Connack.read(Bytes.copyOf(connackBuffer.toByteArray()))
              : Optional.empty();
      connackBuffer = null;
    }
  }

  @Override
  public int available() throws IOException {
    return headerLength - headerPassed + Math.min(bodyToPass, input.available());
  }

  /** Reads the next packet's fixed header. Returns false if the stream ended. */
  private boolean nextHeader() throws IOException {
    while (bodyToDrop > 0) {
      int skipped = discard(bodyToDrop);
      if (skipped < 0) {
        return false;
      }
      bodyToDrop -= skipped;
    }
    while (headerCollected < 2 || (header[headerCollected - 1] & 0x80) != 0) {
      if (headerCollected == header.length) {
        throw new IOException("invalid MQTT packet length");
      }
      int next = input.read();
      if (next < 0) {
        return false;
      }
      header[headerCollected++] = (byte) next;
    }
    beginPacket(lengthOf(header, headerCollected));
    if ((header[0] & 0xf0) >> 4 == PINGRESP) {
      onPingResponse.run();
    }
    return true;
  }

  private void beginPacket(int length) throws IOException {
    int type = (header[0] & 0xf0) >> 4;
    if (length > PACKET_BYTES_MAX && type != PUBLISH) {
      throw new IOException("packet of " + length + " bytes that is not a PUBLISH");
    }
    isMqtt5 |= type == CONNACK && length > 2; // Only MQTT 5 has properties.
    propertiesToDrop = isMqtt5 && length > PACKET_BYTES_MAX ? findLongProperties(length) : 0;
    long announced = length - Math.max(0, propertiesToDrop - 1);
    int passed = (int) Math.min(announced, PACKET_BYTES_MAX);
    illegalTopicEnd = type == PUBLISH && passed > Short.BYTES ? findIllegalTopicEnd(passed) : 0;
    bodyPassed = 0;
    ticket = new byte[passed > 2 * PREFIX_BYTES && beginsPayloadEarly() ? TICKET_BYTES : 0];
    remainder = ByteBuffer.allocate(ticket.length > 0 ? passed - PREFIX_BYTES : 0);
    if (ticket.length > 0) {
      ThreadLocalRandom.current().nextBytes(ticket);
      remainderByTicket.put(Bytes.copyOf(ticket), remainder.array());
    }
    bodyToPass = passed - remainder.capacity() + ticket.length;
    headerLength = writeLength(header, bodyToPass);
    headerCollected = 0;
    headerPassed = 0;
    ackPosition = 0;
    propertiesLeft = 0;
    propertiesKnown = false;
    bodyToDrop = announced - passed;
  }

  /**
   * Sets {@link #propertiesStart} for the next PUBLISH. Returns the size of its properties with
   * their length, or 0 if they are short.
   */
  private int findLongProperties(int bodyBytes) throws IOException {
    input.mark(PACKET_BYTES_MAX);
    try {
      DataInputStream body = new DataInputStream(input);
      boolean hasPacketId = (header[0] & 0x06) != 0;
      propertiesStart = Short.BYTES + body.readUnsignedShort() + (hasPacketId ? Short.BYTES : 0);
      body.readFully(new byte[propertiesStart - Short.BYTES]);
      int length = 0;
      int digits = 0;
      for (int digit = 0x80; digit >= 0x80 && digits < Integer.BYTES; digits++) {
        digit = body.readUnsignedByte();
        length |= (digit & 0x7f) << (7 * digits);
      }
      if (propertiesStart + digits + length > bodyBytes) {
        throw new IOException("invalid length of MQTT properties");
      }
      return length > SHORT_PROPERTIES_BYTES_MAX ? digits + length : 0;
    } finally {
      input.reset();
    }
  }

  /**
   * Whether the next packet is a PUBLISH at QoS 0 with a short topic and properties of at most 127
   * bytes. MQTT 3.1.1 has no properties, so its payload starts even earlier.
   */
  private boolean beginsPayloadEarly() throws IOException {
    input.mark(PREFIX_BYTES);
    try {
      // Check the first byte without its retain flag, then the topic length.
      return (header[0] & 0xfe) == PUBLISH << 4
          && input.read() == 0
          && input.readNBytes(Math.max(0, input.read())).length > 0
          && input.read() < 0x80;
    } finally {
      input.reset();
    }
  }

  /** Returns where the topic of the next PUBLISH ends if Paho would refuse it, and otherwise 0. */
  private int findIllegalTopicEnd(int bodyBytes) throws IOException {
    input.mark(bodyBytes);
    try {
      int length = (input.read() << 8) | input.read();
      byte[] bytes = input.readNBytes(length > 0 && length <= bodyBytes - Short.BYTES ? length : 0);
      String topic = new String(bytes, UTF_8);
      // Malformed UTF-8 is the broker's error, and may end the connection.
      boolean illegal =
          !BrokerMessage.hasLegalCharacters(topic) && Arrays.equals(bytes, topic.getBytes(UTF_8));
      return illegal ? Short.BYTES + length : 0;
    } finally {
      input.reset();
    }
  }

  private static int lengthOf(byte[] header, int collected) {
    int length = 0;
    for (int i = collected - 1; i >= 1; i--) {
      length = (length << 7) | (header[i] & 0x7f);
    }
    return length;
  }

  /** Writes the remaining length after the first byte; returns the length of the whole header. */
  private static int writeLength(byte[] header, int length) {
    int at = 1;
    int remainder = length;
    do {
      int digit = remainder & 0x7f;
      remainder >>>= 7;
      header[at++] = (byte) (remainder == 0 ? digit : digit | 0x80);
    } while (remainder > 0);
    return at;
  }
}
