package io.echofield.swarmkit.link.http;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Listening;
import io.echofield.swarmkit.link.http.HttpFrame.MalformedException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;

/**
 * Encodes and decodes calls and answers as in section 7 of PROTOCOL.md. Pure except for the
 * streams.
 */
final class HttpWire {
  static final int CHALLENGE_BYTES = 32;
  static final int SESSION_BYTES = 16;
  static final int KEY_BYTES = 32;
  static final int MAC_BYTES = 32;
  static final int SIGNATURE_BYTES = 64;

  /** Maximum size of a response, excluding its frames. */
  static final int HEAD_BYTES_MAX = 64;

  /** Largest response size that the 3-byte field can express. */
  private static final int CAPACITY_BYTES_MAX = 0xFF_FFFF;

  /** Name of the HTTP header that carries a short message instead of the body. */
  static final String HEADER = "EF";

  /**
   * Maximum size of a message sent in an HTTP header. The JDK sends headers and body in separate
   * packets; up to about this size, the Base64 overhead is smaller than a second packet.
   */
  static final int HEADER_BYTES_MAX = 300;

  /** Magic bytes at the start of every request and response. */
  private static final byte[] MAGIC = "EFH1".getBytes(StandardCharsets.US_ASCII);

  /** The type byte that follows the magic bytes. */
  interface MessageType {
    int code();
  }

  /** The type of a request. */
  enum Kind implements MessageType {
    /** Requests a challenge. */
    ASK(0),
    /** Authenticates and opens a session. */
    OPEN(1),
    /** Exchanges frames. */
    CALL(2);

    private final int code;

    Kind(int code) {
      this.code = code;
    }

    @Override
    public int code() {
      return code;
    }
  }

  /** The result code at the start of a response. */
  enum Code implements MessageType {
    DONE(0),
    /** The caller did not prove that it is a member. */
    STRANGER(1),
    /** The session no longer exists: the hub restarted, or the caller was silent for too long. */
    UNKNOWN(2),
    /** Too many callers. */
    FULL(3),
    /** This version does not understand the request. */
    MALFORMED(4);

    private final int code;

    Code(int code) {
      this.code = code;
    }

    @Override
    public int code() {
      return code;
    }
  }

  private HttpWire() {}

  /**
   * The request with which a caller identifies itself and opens a session.
   *
   * @param process session of the caller's process; frames of a newer connection of the same
   *     process replace earlier ones
   * @param link the caller's name for this link
   */
  record Opening(
      Bytes challenge, long process, NodeId node, String link, String cell, Bytes publicKey) {
    /** Returns the bytes that the proof covers. */
    Bytes statement() {
      return bytes(this::write);
    }

    void write(DataOutputStream out) throws IOException {
      out.write(challenge.toArray());
      out.writeLong(process);
      writeText(out, node.text());
      writeText(out, link);
      writeText(out, cell);
      out.write(publicKey.toArray());
    }

    static Opening read(DataInputStream in) throws IOException {
      Bytes challenge = readBytes(in, CHALLENGE_BYTES);
      long process = in.readLong();
      String node = readText(in);
      String link = readText(in);
      String cell = readText(in);
      try {
        return new Opening(
            challenge, process, new NodeId(node), link, cell, readBytes(in, KEY_BYTES));
      } catch (IllegalArgumentException e) {
        throw new MalformedException("invalid node name");
      }
    }
  }

  /**
   * The header of a call that exchanges frames.
   *
   * @param isLast whether this call closes the session
   * @param listening what a metered caller wants to receive; empty if it is not metered, or this is
   *     its last call
   * @param waitSeconds how long the answer may wait for frames; 0: answer immediately, without any
   * @param keepAliveSeconds interval of the hub's keep-alive bytes during the wait; 0 for none
   * @param capacityBytes bytes of frames that the answer may contain; one frame is always allowed
   * @param lastReceived number of the last frame that the caller received
   * @param firstFrame number of the first frame in this call
   */
  record Call(
      Bytes session,
      boolean isLast,
      Optional<Listening> listening,
      int waitSeconds,
      int keepAliveSeconds,
      int capacityBytes,
      long lastReceived,
      long firstFrame) {
    void write(DataOutputStream out) throws IOException {
      out.write(session.toArray());
      out.writeByte(isLast ? 1 : listening.map(HttpWire::code).orElse(0));
      out.writeByte(waitSeconds);
      out.writeInt(keepAliveSeconds << 24 | Math.min(capacityBytes, CAPACITY_BYTES_MAX));
      out.writeLong(lastReceived);
      out.writeLong(firstFrame);
    }

    static Call read(DataInputStream in) throws IOException {
      Bytes session = readBytes(in, SESSION_BYTES);
      int intent = in.readUnsignedByte();
      int waitSeconds = in.readUnsignedByte();
      int capacityBytes = in.readInt();
      return new Call(
          session,
          intent == 1,
          HttpWire.listening(intent),
          waitSeconds,
          capacityBytes >>> 24,
          capacityBytes & CAPACITY_BYTES_MAX,
          in.readLong(),
          in.readLong());
    }
  }

  /** Encodes a caller's subscription as a byte. */
  static int code(Listening listening) {
    return switch (listening) {
      case FEED -> 2;
      case TAILS -> 3;
      case ALL -> 4;
    };
  }

  /** Decodes a subscription byte; empty if the value is not a subscription. */
  static Optional<Listening> listening(int code) {
    return Arrays.stream(Listening.values()).filter(each -> code(each) == code).findFirst();
  }

  /** Writes a message's content to a stream. */
  interface Content {
    void write(DataOutputStream out) throws IOException;
  }

  /** Returns a message as the value of {@link #HEADER}. */
  static String toHeader(Content message) {
    return bytes(message).base64Url();
  }

  /** Reads the message in the value of {@link #HEADER}. */
  static DataInputStream ofHeader(String value) throws MalformedException {
    try {
      return new DataInputStream(new ByteArrayInputStream(Base64.getUrlDecoder().decode(value)));
    } catch (IllegalArgumentException e) {
      throw new MalformedException("the header is not valid Base64");
    }
  }

  /** Encodes a request with its {@link Kind}, or a response with its {@link Code}. */
  static byte[] message(MessageType type, Content content) {
    return encode(
        HEAD_BYTES_MAX,
        out -> {
          out.write(MAGIC);
          out.writeByte(type.code());
          content.write(out);
        });
  }

  static Kind readKind(DataInputStream in) throws IOException {
    return readType(in, Kind.values());
  }

  static Code code(DataInputStream in) throws IOException {
    return readType(in, Code.values());
  }

  private static <T extends MessageType> T readType(DataInputStream in, T[] types)
      throws IOException {
    byte[] magic = in.readNBytes(MAGIC.length);
    int code = in.read();
    for (T type : types) {
      if (Arrays.equals(magic, MAGIC) && type.code() == code) {
        return type;
      }
    }
    throw new MalformedException("not a message of this protocol");
  }

  static Bytes readBytes(DataInputStream in, int length) throws IOException {
    byte[] bytes = in.readNBytes(length);
    if (bytes.length < length) {
      throw new EOFException("truncated message");
    }
    return Bytes.copyOf(bytes);
  }

  /** Reads an ASCII string with a one-byte length prefix. */
  static String readText(DataInputStream in) throws IOException {
    return new String(readBytes(in, in.readUnsignedByte()).toArray(), StandardCharsets.US_ASCII);
  }

  private static void writeText(DataOutputStream out, String text) throws IOException {
    out.writeByte(text.length());
    out.write(text.getBytes(StandardCharsets.US_ASCII));
  }

  private static Bytes bytes(Content content) {
    return Bytes.copyOf(encode(HEAD_BYTES_MAX, content));
  }

  static byte[] encode(HttpFrame frame) {
    return encode(frame.size(), frame::write);
  }

  private static byte[] encode(int expectedBytes, Content content) {
    ByteArrayOutputStream all = new ByteArrayOutputStream(expectedBytes);
    try {
      content.write(new DataOutputStream(all));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write to a byte array", e);
    }
    return all.toByteArray();
  }
}
