package io.echofield.swarmkit.link.nearby;

import static java.util.concurrent.CompletableFuture.delayedExecutor;

import io.echofield.swarmkit.broker.ProbePackets;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.link.tls.Tls;
import io.echofield.swarmkit.machine.network.Sockets;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import javax.net.ssl.SSLSocket;

/**
 * Passively probes an unknown broker, without sending credentials or any information about this
 * node.
 *
 * <p>Uses MQTT 3.1.1, which every broker supports. Everything that it reads is bounded, so a
 * stranger can occupy one thread for a few seconds and nothing more.
 */
public final class BeaconProbe {
  /** Maximum size of a packet from the broker; beacons are far smaller. */
  static final int PACKET_BYTES_MAX = 65_536;

  /** Maximum number of packets that the probe reads. */
  static final int PACKETS_MAX = 512;

  /** Timeout for receiving a beacon, long enough for one that is not retained. */
  private static final long LISTEN_MILLIS_MAX = 12_000;

  private static final int CONNECT_MILLIS_MAX = 1_500;
  private static final int HANDSHAKE_MILLIS_MAX = 5_000;
  private static final int CONNACK = 0x20;
  private static final int PUBLISH = 0x30;
  private static final int SUBSCRIBE = 0x82;
  private static final int DISCONNECT = 0xE0;

  private BeaconProbe() {}

  /** Whether the address accepts TCP connections on this port. */
  public static boolean acceptsConnections(String address, int port) {
    return Sockets.canConnect(address, port, CONNECT_MILLIS_MAX);
  }

  /**
   * Whether the server at this address presents the pinned TLS key within 5 seconds.
   *
   * @param pin SHA-256 of the key
   */
  public static boolean hasKey(String address, int port, Bytes pin) {
    try (Socket socket = new Socket()) {
      // A timeout for each read does not limit a handshake that arrives byte by byte.
      CompletableFuture<Void> limit =
          CompletableFuture.runAsync(
              () -> Sockets.close(socket),
              delayedExecutor(HANDSHAKE_MILLIS_MAX, TimeUnit.MILLISECONDS));
      try {
        socket.connect(new InetSocketAddress(address, port), CONNECT_MILLIS_MAX);
        try (Socket tls = Tls.pinned(pin).wrap(socket, address, port)) {
          ((SSLSocket) tls).startHandshake();
          return true;
        }
      } finally {
        limit.cancel(false);
      }
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Whether a message that matches {@code wanted} arrives on topics of this filter within 12
   * seconds.
   *
   * @param wanted receives payloads that anyone may have written; must accept any bytes
   */
  public static boolean receivesMatching(
      String address, int port, String filter, Predicate<Bytes> wanted) {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LISTEN_MILLIS_MAX);
    try (Socket socket = new Socket()) {
      socket.setTcpNoDelay(true);
      socket.connect(new InetSocketAddress(address, port), CONNECT_MILLIS_MAX);
      DataOutputStream out = new DataOutputStream(socket.getOutputStream());
      DataInputStream in = new DataInputStream(socket.getInputStream());
      out.write(connectPacket());
      for (int i = 0; i < PACKETS_MAX; i++) {
        socket.setSoTimeout(Sockets.millisLeft(end));
        int kind = in.readUnsignedByte();
        byte[] body = readBody(in, end);
        if (kind == CONNACK) {
          if (body.length != 2 || body[1] != 0) {
            return false;
          }
          out.write(ProbePackets.packet(SUBSCRIBE, subscribeBody(filter)));
        } else if ((kind & 0xF0) == PUBLISH && wanted.test(payload(kind, body))) {
          out.write(ProbePackets.packet(DISCONNECT, new byte[0]));
          return true;
        }
      }
      return false;
    } catch (IOException e) {
      return false;
    }
  }

  private static byte[] connectPacket() throws IOException {
    String clientId = "probe-" + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
    int keepAliveSeconds = (int) (2 * LISTEN_MILLIS_MAX / 1_000);
    return ProbePackets.connect(clientId, Optional.empty(), keepAliveSeconds);
  }

  private static byte[] subscribeBody(String filter) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeShort(1);
    out.writeUTF(filter);
    out.writeByte(0);
    return bytes.toByteArray();
  }

  /**
   * Reads a packet in pieces, so that a broker that sends one byte a second cannot hold the thread
   * for days.
   */
  private static byte[] readBody(DataInputStream in, long end) throws IOException {
    int length = 0;
    for (int shift = 0, digit = 0x80; (digit & 0x80) != 0; shift += 7) {
      digit = in.readUnsignedByte();
      length |= (digit & 0x7F) << shift;
      if (shift > 14 || length > PACKET_BYTES_MAX) {
        throw new IOException("packet too large");
      }
    }
    byte[] body = new byte[length];
    int bytesRead = 0;
    while (bytesRead < length) {
      int more = in.read(body, bytesRead, length - bytesRead);
      if (more < 0 || System.nanoTime() > end) {
        throw new IOException("packet cut short");
      }
      bytesRead += more;
    }
    return body;
  }

  /**
   * Returns the payload of a PUBLISH, which follows the topic. At QoS 0, which the subscription
   * requests, there is no packet ID in between.
   */
  private static Bytes payload(int kind, byte[] body) throws IOException {
    int topic = body.length < 2 ? 0 : ((body[0] & 0xFF) << 8) | (body[1] & 0xFF);
    int begin = 2 + topic + ((kind & 0x06) == 0 ? 0 : 2);
    if (begin > body.length) {
      throw new IOException("malformed packet");
    }
    return Bytes.copyOf(body, begin, body.length);
  }
}
