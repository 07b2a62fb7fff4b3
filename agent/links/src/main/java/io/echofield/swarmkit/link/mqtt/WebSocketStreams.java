package io.echofield.swarmkit.link.mqtt;

import io.echofield.swarmkit.core.id.Hashes;
import io.echofield.swarmkit.web.LoginPage;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Carries MQTT in a WebSocket (RFC 6455), as a client.
 *
 * <p>Paho's own WebSocket allocates whatever length a frame announces. This one uses the socket
 * that the link has connected, so addresses, TLS, time limits and packet sizes stay under the
 * link's control. It does not buffer frames: their content is read from the socket as it arrives.
 */
final class WebSocketStreams {
  /** Maximum size of the server's handshake response. */
  private static final int ANSWER_BYTES_MAX = 8_192;

  /** Maximum number of characters of an unexpected response that are shown. */
  private static final int EXCERPT_CHARACTERS_MAX = 100;

  private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] ([0-9]{3})\\b");
  private static final String MAGIC = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
  private static final int FINAL = 0x80;
  private static final int MASKED = 0x80;
  private static final int CONTINUATION = 0;
  private static final int BINARY = 2;
  private static final int CLOSE = 8;
  private static final int PING = 9;
  private static final int PONG = 10;
  private static final int CONTROL_BYTES_MAX = 125;

  private final InputStream input;
  private final OutputStream output;

  WebSocketStreams(InputStream input, OutputStream output) {
    this.input = input;
    this.output = output;
  }

  InputStream input() {
    return input;
  }

  OutputStream output() {
    return output;
  }

  /**
   * The host and path of the WebSocket endpoint.
   *
   * @param host the host and port, for the Host header
   * @param path starts with a slash
   */
  record Resource(String host, String path) {}

  /** The server offers no WebSocket at this path; it may not speak HTTP at all. */
  static final class NoWebSocketException extends IOException {
    private static final long serialVersionUID = 1L;
    private final transient Optional<LoginPage> login;

    NoWebSocketException(String answer) {
      this(answer, Optional.empty());
    }

    /**
     * Creates the exception; {@code login} is a suspected captive portal, reported only for links
     * without TLS.
     */
    NoWebSocketException(String answer, Optional<LoginPage> login) {
      super(answer);
      this.login = login;
    }

    MqttFault fault(String address, boolean tls) {
      if (login.isPresent() && !tls) {
        return new MqttFault(
            LoginPage.REASON + " and does not let this node through to " + address,
            login.get().advice("the link"),
            false);
      }
      return new MqttFault(
          "no WebSocket at " + address + ": " + getMessage(),
          "check port and path; mosquitto, HiveMQ and EMQX use the path /mqtt",
          true);
    }
  }

  /** Completes the handshake. The time limits of the streams apply. */
  static WebSocketStreams open(InputStream raw, OutputStream output, Resource resource)
      throws IOException {
    byte[] nonce = new byte[16];
    new SecureRandom().nextBytes(nonce);
    String key = Base64.getEncoder().encodeToString(nonce);
    output.write(
        ("GET "
                + resource.path()
                + " HTTP/1.1\r\nHost: "
                + resource.host()
                + "\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Key: "
                + key
                + "\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Protocol: mqtt\r\n\r\n")
            .getBytes(StandardCharsets.ISO_8859_1));
    output.flush();
    InputStream input = new BufferedInputStream(raw);
    String answer;
    try {
      answer = readResponse(input);
    } catch (SocketException | SocketTimeoutException e) {
      throw new NoWebSocketException("no answer");
    }
    String first = answer.lines().findFirst().orElse("").strip();
    if (!first.matches("HTTP/1\\.1 101( .*)?")) {
      throw handshakeFailure(first, answer, resource);
    }
    if (header(answer, "sec-websocket-accept").filter(acceptValue(key)::equals).isEmpty()) {
      throw new NoWebSocketException("invalid Sec-WebSocket-Accept header");
    }
    Output frames = new Output(output);
    return new WebSocketStreams(new Input(input, frames), frames);
  }

  private static NoWebSocketException handshakeFailure(
      String first, String answer, Resource resource) {
    Matcher status = STATUS.matcher(first);
    Optional<LoginPage> login =
        status.lookingAt()
            ? LoginPage.of(
                Integer.parseInt(status.group(1)),
                header(answer, "location"),
                "ws://" + resource.host())
            : Optional.empty();
    String excerpt = first.replaceAll("[^ -~]", "?");
    return new NoWebSocketException(
        excerpt.isEmpty()
            ? "no answer"
            : excerpt.substring(0, Math.min(excerpt.length(), EXCERPT_CHARACTERS_MAX)),
        login);
  }

  private static Optional<String> header(String answer, String name) {
    return answer
        .lines()
        .map(line -> line.split(":", 2))
        .filter(header -> header.length == 2)
        .filter(header -> header[0].strip().toLowerCase(Locale.ROOT).equals(name))
        .map(header -> header[1].strip())
        .findFirst();
  }

  private static String readResponse(InputStream input) throws IOException {
    StringBuilder answer = new StringBuilder();
    while (answer.indexOf("\r\n\r\n") < 0) {
      int next = input.read();
      if (next < 0 || answer.length() >= ANSWER_BYTES_MAX) {
        break;
      }
      answer.append((char) next);
    }
    return answer.toString();
  }

  /**
   * Returns the value that a WebSocket server derives from the key. Source: RFC 6455 section 4.2.2.
   */
  private static String acceptValue(String key) {
    byte[] digest =
        Hashes.digest("SHA-1").digest((key + MAGIC).getBytes(StandardCharsets.US_ASCII));
    return Base64.getEncoder().encodeToString(digest);
  }

  /** Sends each write as one frame. Thread-safe, because the reader sends pongs. */
  private static final class Output extends OutputStream {
    private final OutputStream output;
    private final SecureRandom random = new SecureRandom();

    Output(OutputStream output) {
      this.output = output;
    }

    @Override
    public void write(int one) throws IOException {
      write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] source, int offset, int length) throws IOException {
      writeFrame(BINARY, source, offset, length);
    }

    synchronized void writeFrame(int opcode, byte[] source, int offset, int length)
        throws IOException {
      ByteBuffer frame = ByteBuffer.allocate(14 + length);
      frame.put((byte) (FINAL | opcode));
      if (length <= CONTROL_BYTES_MAX) {
        frame.put((byte) (MASKED | length));
      } else if (length <= 0xffff) {
        frame.put((byte) (MASKED | 126)).putShort((short) length);
      } else {
        frame.put((byte) (MASKED | 127)).putLong(length);
      }
      byte[] mask = new byte[4];
      random.nextBytes(mask);
      frame.put(mask);
      for (int i = 0; i < length; i++) {
        frame.put((byte) (source[offset + i] ^ mask[i & 3]));
      }
      output.write(frame.array(), 0, frame.position());
      output.flush();
    }
  }

  /** Joins the content of all data frames. A read that timed out may be repeated. */
  private static final class Input extends InputStream {
    private final InputStream input;
    private final Output output;

    // Position in the stream. Headers and control frames are collected completely.
    private final byte[] headerBuffer = new byte[14 + CONTROL_BYTES_MAX];
    private int count;
    private long remainingBytes;
    private boolean closed;

    Input(InputStream input, Output output) {
      this.input = input;
      this.output = output;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
      while (remainingBytes == 0) {
        if (closed || !nextFrame()) {
          return -1;
        }
      }
      int read = input.read(target, offset, (int) Math.min(length, remainingBytes));
      remainingBytes -= Math.max(read, 0);
      return read;
    }

    @Override
    public int available() throws IOException {
      return (int) Math.min(remainingBytes, input.available());
    }

    /**
     * Reads the next frame header, and handles control frames. Returns false if the stream ended.
     */
    private boolean nextFrame() throws IOException {
      if (!collect(2)) {
        return false;
      }
      int opcode = headerBuffer[0] & 0x0f;
      int shortLength = headerBuffer[1] & 0x7f;
      int headerBytes =
          switch (shortLength) {
            case 126 -> 4;
            case 127 -> 10;
            default -> 2;
          };
      if ((headerBuffer[1] & MASKED) != 0 || (headerBuffer[0] & 0x70) != 0) {
        throw new IOException("invalid WebSocket frame");
      }
      if (!collect(headerBytes)) {
        return false;
      }
      if (opcode == BINARY || opcode == CONTINUATION) {
        remainingBytes = length(headerBytes);
        count = 0;
        return true;
      }
      if (opcode < CLOSE || shortLength > CONTROL_BYTES_MAX) {
        throw new IOException("MQTT requires binary WebSocket frames");
      }
      if (!collect(headerBytes + shortLength)) {
        return false;
      }
      count = 0;
      return handleControlFrame(opcode, headerBytes, shortLength);
    }

    private boolean handleControlFrame(int opcode, int offset, int length) throws IOException {
      if (opcode == PING) {
        output.writeFrame(PONG, headerBuffer, offset, length);
      } else if (opcode == CLOSE) {
        closed = true;
        output.writeFrame(CLOSE, headerBuffer, offset, Math.min(length, 2));
      }
      return !closed;
    }

    private long length(int headerBytes) throws IOException {
      ByteBuffer header = ByteBuffer.wrap(headerBuffer);
      long length =
          switch (headerBytes) {
            case 2 -> header.get(1);
            case 4 -> header.getShort(2) & 0xffff;
            default -> header.getLong(2);
          };
      if (length < 0) {
        throw new IOException("invalid WebSocket frame length");
      }
      return length;
    }

    private boolean collect(int needed) throws IOException {
      while (count < needed) {
        int next = input.read();
        if (next < 0) {
          return false;
        }
        headerBuffer[count++] = (byte) next;
      }
      return true;
    }
  }
}
