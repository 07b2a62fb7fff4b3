package io.echofield.swarmkit.tools.training;

import io.echofield.swarmkit.machine.Daemons;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Acknowledges the MQTT 5 packets of one client on loopback, and forwards nothing. That is enough
 * for a link to come up. Source: MQTT 5, sections 2.1, 3.2, 3.4 and 3.9.
 */
final class AckOnlyBroker {
  private static final int CONNECT = 1;
  private static final int PUBLISH = 3;
  private static final int SUBSCRIBE = 8;
  private static final int QOS_BITS = 0x06;
  private static final byte CONNACK = 0x20;
  private static final byte PUBACK = 0x40;
  private static final byte SUBACK = (byte) 0x90;
  private static final byte GRANTED_QOS_1 = 1;

  private final ServerSocket serverSocket;
  private volatile boolean hasMessages;

  private AckOnlyBroker(ServerSocket serverSocket) {
    this.serverSocket = serverSocket;
  }

  /** Listens on a free port until the process ends. */
  static AckOnlyBroker start() throws IOException {
    AckOnlyBroker broker =
        new AckOnlyBroker(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
    Daemons.start("broker", broker::serve);
    return broker;
  }

  String address() {
    return "mqtt://"
        + serverSocket.getInetAddress().getHostAddress()
        + ":"
        + serverSocket.getLocalPort();
  }

  /** Whether the client has published anything. */
  boolean hasMessages() {
    return hasMessages;
  }

  private void serve() {
    try (Socket client = serverSocket.accept()) {
      DataInputStream in = new DataInputStream(client.getInputStream());
      for (int header = in.read(); header >= 0; header = in.read()) {
        client.getOutputStream().write(answer(header, in.readNBytes(readVarInt(in))));
      }
    } catch (IOException e) {
      // The node has stopped. After any other error, training fails because no messages arrive.
    }
  }

  private byte[] answer(int header, byte[] body) throws IOException {
    hasMessages |= header >> 4 == PUBLISH;
    return switch (header >> 4) {
      case CONNECT -> new byte[] {CONNACK, 3, 0, 0, 0};
      case SUBSCRIBE -> subAck(body);
      case PUBLISH -> (header & QOS_BITS) == 0 ? new byte[0] : pubAck(body);
      default -> new byte[0];
    };
  }

  /**
   * Builds the SUBACK for a SUBSCRIBE, which has a packet ID, properties, and a string and an
   * options byte per filter.
   */
  private static byte[] subAck(byte[] subscribe) throws IOException {
    DataInputStream in =
        new DataInputStream(new ByteArrayInputStream(subscribe, 2, subscribe.length));
    in.skipNBytes(readVarInt(in));
    int filters = 0;
    while (in.available() > 0) {
      in.skipNBytes(in.readUnsignedShort() + 1L);
      filters++;
    }
    byte[] head = {SUBACK, (byte) (3 + filters), subscribe[0], subscribe[1], 0};
    byte[] answer = Arrays.copyOf(head, head.length + filters);
    Arrays.fill(answer, head.length, answer.length, GRANTED_QOS_1);
    return answer;
  }

  /** Builds the PUBACK for a PUBLISH, whose packet ID follows its topic. */
  private static byte[] pubAck(byte[] publish) {
    int id = 2 + ByteBuffer.wrap(publish).getShort();
    return new byte[] {PUBACK, 2, publish[id], publish[id + 1]};
  }

  private static int readVarInt(DataInputStream in) throws IOException {
    int length = 0;
    for (int shift = 0; ; shift += 7) {
      int next = in.readUnsignedByte();
      length |= (next & 0x7f) << shift;
      if (next < 0x80) {
        return length;
      }
    }
  }
}
