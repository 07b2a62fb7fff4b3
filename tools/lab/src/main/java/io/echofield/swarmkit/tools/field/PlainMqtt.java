package io.echofield.swarmkit.tools.field;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.echofield.swarmkit.core.id.Bytes;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * A minimal MQTT 3.1.1 client: publishes and receives at QoS 0, which costs the fewest bytes and
 * the least work. Messages that a broker must queue are published at QoS 1. Not thread-safe.
 */
public final class PlainMqtt implements AutoCloseable {
  private static final int CONNECT = 0x10;
  private static final int CONNACK = 0x20;
  private static final int PUBLISH = 0x30;
  private static final int PUBACK = 0x40;
  private static final int SUBSCRIBE = 0x82;
  private static final int SUBACK = 0x90;
  private static final int PINGREQ = 0xc0;
  private static final int PINGRESP = 0xd0;
  private static final int RETAIN = 0x01;
  private static final int QOS_1 = 0x02;
  private static final int PACKET_TYPE_MASK = 0xf0;
  private static final int PROTOCOL_LEVEL = 4;
  private static final int CLEAN_SESSION = 2;
  private static final int USER_AND_PASSWORD = 0xc0;
  private static final int BUFFER_BYTES = 65_536;
  private static final int READ_MILLIS_MAX = 300_000;
  private static final int UNCONFIRMED_MAX = 100;

  private final Socket socket;
  private final DataInputStream in;
  private final DataOutputStream out;

  private PlainMqtt(Socket socket) throws IOException {
    this.socket = socket;
    this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), BUFFER_BYTES));
    this.out =
        new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), BUFFER_BYTES));
  }

  /** A received message, and whether the broker had retained it. */
  public record Message(String topic, Bytes payload, boolean retained) {
    public int payloadBytes() {
      return payload.size();
    }
  }

  /** Connects to a port of this machine, without a user name. */
  public static PlainMqtt connect(int port, String clientId) throws IOException {
    return connect(port, clientId, Optional.empty());
  }

  /** With a password, the client ID is also the user name. */
  public static PlainMqtt connect(int port, String clientId, Optional<String> password)
      throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(READ_MILLIS_MAX);
    PlainMqtt client = new PlainMqtt(socket);
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    DataOutputStream fields = new DataOutputStream(body);
    fields.writeUTF("MQTT");
    fields.writeByte(PROTOCOL_LEVEL);
    fields.writeByte(CLEAN_SESSION | (password.isPresent() ? USER_AND_PASSWORD : 0));
    fields.writeShort(0);
    fields.writeUTF(clientId);
    if (password.isPresent()) {
      fields.writeUTF(clientId);
      fields.writeUTF(password.get());
    }
    client.writePacket(CONNECT, body.toByteArray());
    client.out.flush();
    byte[] answer = client.await(CONNACK);
    if (answer[1] != 0) {
      socket.close();
      throw new IOException("the broker refused a client: code " + answer[1]);
    }
    return client;
  }

  /** Publishes a retained message; it may not arrive before {@link #flush}. */
  public void publishRetained(String topic, String payload) throws IOException {
    byte[] name = topic.getBytes(UTF_8);
    byte[] content = payload.getBytes(UTF_8);
    ByteArrayOutputStream body = new ByteArrayOutputStream(2 + name.length + content.length);
    DataOutputStream fields = new DataOutputStream(body);
    fields.writeUTF(topic);
    fields.write(content);
    writePacket(PUBLISH | RETAIN, body.toByteArray());
  }

  /** Publishes a message at QoS 0; it may stay buffered until {@link #flush}. */
  public void publish(String topic, byte[] payload) throws IOException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    DataOutputStream fields = new DataOutputStream(body);
    fields.writeUTF(topic);
    fields.write(payload);
    writePacket(PUBLISH, body.toByteArray());
  }

  /**
   * Publishes messages of one size at QoS 1, each with its number at the end of the topic. Returns
   * when the broker has acknowledged all of them.
   */
  public void publishAcknowledged(String topic, int count, int payloadBytes) throws IOException {
    byte[] content = new byte[payloadBytes];
    publishAcknowledged(count, i -> topic + i, i -> content);
  }

  /**
   * Like {@link #publishAcknowledged(String, int, int)}, with any topic and payload for each
   * number.
   */
  public void publishAcknowledged(
      int count, IntFunction<String> topics, IntFunction<byte[]> payloads) throws IOException {
    for (int first = 0; first < count; first += UNCONFIRMED_MAX) {
      int end = Math.min(count, first + UNCONFIRMED_MAX);
      for (int i = first; i < end; i++) {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        DataOutputStream fields = new DataOutputStream(body);
        fields.writeUTF(topics.apply(i));
        fields.writeShort(i - first + 1);
        fields.write(payloads.apply(i));
        writePacket(PUBLISH | QOS_1, body.toByteArray());
      }
      out.flush();
      for (int i = first; i < end; i++) {
        await(PUBACK);
      }
    }
  }

  /** Returns when the broker has received everything that was published. */
  public void flush() throws IOException {
    writePacket(PINGREQ, new byte[0]);
    out.flush();
    await(PINGRESP);
  }

  /** Subscribes at QoS 0. */
  public void subscribe(String filter) throws IOException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    DataOutputStream fields = new DataOutputStream(body);
    fields.writeShort(1);
    fields.writeUTF(filter);
    fields.writeByte(0);
    writePacket(SUBSCRIBE, body.toByteArray());
    out.flush();
    await(SUBACK);
  }

  /** Returns the next message; waits up to five minutes for it. */
  public Message next() throws IOException {
    int first = in.readUnsignedByte();
    while ((first & PACKET_TYPE_MASK) != PUBLISH) {
      in.skipNBytes(readLength());
      first = in.readUnsignedByte();
    }
    int length = readLength();
    String topic = in.readUTF();
    int payload = length - 2 - topic.getBytes(UTF_8).length;

    return new Message(topic, Bytes.copyOf(in.readNBytes(payload)), (first & RETAIN) != 0);
  }

  /** Whether part of a message has arrived. */
  public boolean hasNext() throws IOException {
    return in.available() > 0;
  }

  private byte[] await(int kind) throws IOException {
    int first = in.readUnsignedByte();
    byte[] body = new byte[readLength()];
    in.readFully(body);
    if (first != kind) {
      throw new IOException("the broker sent packet " + first + " instead of " + kind);
    }
    return body;
  }

  private void writePacket(int first, byte[] body) throws IOException {
    out.writeByte(first);
    int rest = body.length;
    do {
      int digit = rest & 0x7f;
      rest >>>= 7;
      out.writeByte(rest > 0 ? digit | 0x80 : digit);
    } while (rest > 0);
    out.write(body);
  }

  private int readLength() throws IOException {
    int length = 0;
    int shift = 0;
    int digit;
    do {
      digit = in.readUnsignedByte();
      length |= (digit & 0x7f) << shift;
      shift += 7;
    } while ((digit & 0x80) != 0);
    return length;
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
