package io.echofield.swarmkit.broker.embed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.testing.Waits;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;

/** A tool's MQTT connection that, like firmware, reads and acknowledges only when it is told to. */
final class BareClient implements AutoCloseable {
  private final Socket socket = new Socket();
  private final DataInputStream in;
  private final int level;
  private final byte[] noProperties;
  private int packetId;

  /** A received PUBLISH. */
  record Received(String topic, int bytes) {}

  /** Logs in with MQTT 3.1.1, a persistent session and no will. */
  BareClient(int port, String user, String clientId) throws IOException {
    this(port, 4, user, clientId, "");
  }

  /**
   * @param level 4 for MQTT 3.1.1, or 5
   * @param will the topic of a retained will; empty for none
   */
  BareClient(int port, int level, String user, String clientId, String will) throws IOException {
    this(port, level);
    write(connect(user, clientId, will));
    assertThat(read(0x20)[1]).as("code of CONNACK").isZero();
  }

  /** Opens the connection, but sends nothing. */
  BareClient(int port, int level) throws IOException {
    this.level = level;
    socket.setReceiveBufferSize(65_536);
    socket.setTcpNoDelay(true);
    socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    socket.setSoTimeout((int) Waits.ampleTimeout().toMillis());
    in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    noProperties = new byte[level - 4];
  }

  byte[] connect(String user, String clientId, String will) {
    return packet(
        0x10,
        text("MQTT"),
        new byte[] {(byte) level, (byte) (will.isEmpty() ? 0xc0 : 0xe4), 0, 0},
        noProperties,
        text(clientId),
        will.isEmpty() ? new byte[0] : join(noProperties, text(will), text("gone")),
        text(user),
        text(BrokerClients.toolPassword(user)));
  }

  /** Returns whether the broker has granted the subscription. */
  boolean subscribe(String filter, int qos) throws IOException {
    write(packet(0x82, number(1), noProperties, text(filter), new byte[] {(byte) qos}));
    byte[] answer = read(0x90);
    return answer[answer.length - 1] == qos;
  }

  /** Returns a PUBLISH with a new packet ID. */
  byte[] message(String topic, int bytes, int qos, boolean retain) {
    return packet(
        0x30 | (qos << 1) | (retain ? 1 : 0),
        text(topic),
        qos == 0 ? new byte[0] : number(++packetId),
        noProperties,
        new byte[bytes]);
  }

  /** Publishes with packet ID 1, completes the exchange, and returns the code of a refusal or 0. */
  int publish(String topic, int bytes, int qos, boolean retain) throws IOException {
    packetId = 0;
    write(message(topic, bytes, qos, retain));
    byte[] answer = qos == 0 ? new byte[0] : read(qos == 1 ? 0x40 : 0x50);
    if (answer.length > 2 && answer[2] < 0) {
      return answer[2] & 0xff;
    }
    if (qos == 2) {
      write(packet(0x62, number(1)));
      read(0x70);
    }
    return 0;
  }

  /** Reads and acknowledges a PUBLISH at QoS 0 or 1. */
  Received receive() throws IOException {
    in.mark(1);
    boolean hasId = (in.read() & 6) != 0;
    in.reset();
    ByteBuffer body = ByteBuffer.wrap(read(0x30));
    byte[] topic = new byte[body.getShort()];
    body.get(topic);
    if (hasId) {
      write(packet(0x40, number(body.getShort())));
    }
    return new Received(new String(topic, UTF_8), body.remaining() - noProperties.length);
  }

  /** Receives in the background until the connection ends, and returns the growing count. */
  AtomicLong countReceived() {
    AtomicLong count = new AtomicLong();
    Daemons.start(
        "reader",
        () -> {
          try {
            while (true) {
              receive();
              count.incrementAndGet();
            }
          } catch (IOException e) {
            // The test has closed the connection.
          }
        });
    return count;
  }

  /** Returns the body of the next packet, which must have this type. */
  byte[] read(int type) throws IOException {
    assertThat(in.readUnsignedByte() & 0xf0).as("packet type").isEqualTo(type);
    int length = 0;
    for (int shift = 0, digit = 0x80; digit >= 0x80; shift += 7) {
      digit = in.readUnsignedByte();
      length |= (digit & 0x7f) << shift;
    }
    byte[] body = new byte[length];
    in.readFully(body);
    return body;
  }

  void write(byte[] bytes) throws IOException {
    socket.getOutputStream().write(bytes);
  }

  /** Ends the connection without a DISCONNECT, so that the will is due. */
  @Override
  public void close() throws IOException {
    socket.close();
  }

  static byte[] packet(int type, byte[]... parts) {
    byte[] body = join(parts);
    ByteArrayOutputStream header = new ByteArrayOutputStream();
    header.write(type);
    int length = body.length;
    for (; length >= 0x80; length >>= 7) {
      header.write(length | 0x80);
    }
    header.write(length);
    return join(header.toByteArray(), body);
  }

  static byte[] join(byte[]... parts) {
    return com.google.common.primitives.Bytes.concat(parts);
  }

  private static byte[] text(String ascii) {
    return join(number(ascii.length()), ascii.getBytes(UTF_8));
  }

  private static byte[] number(int value) {
    return new byte[] {(byte) (value >> 8), (byte) value};
  }
}
