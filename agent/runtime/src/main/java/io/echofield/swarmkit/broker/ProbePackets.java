package io.echofield.swarmkit.broker;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Builds the packets of MQTT 3.1.1 that a probe sends. Their bodies have fewer than 128 bytes. */
public final class ProbePackets {
  private static final int CONNECT = 0x10;
  private static final int VERSION_3_1_1 = 4;
  private static final int CLEAN_SESSION = 0x02;
  private static final int WITH_USER_NAME = 0x80;

  private ProbePackets() {}

  /** Returns a CONNECT for a clean session, with neither password nor will. */
  public static byte[] connect(String clientId, Optional<String> userName, int keepAliveSeconds)
      throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream body = new DataOutputStream(bytes);
    body.writeUTF("MQTT");
    body.writeByte(VERSION_3_1_1);
    body.writeByte(CLEAN_SESSION | (userName.isPresent() ? WITH_USER_NAME : 0));
    body.writeShort(keepAliveSeconds);
    body.writeUTF(clientId);
    if (userName.isPresent()) {
      body.writeUTF(userName.get());
    }
    return packet(CONNECT, bytes.toByteArray());
  }

  /** Returns a packet; {@code kind} is its first byte. */
  public static byte[] packet(int kind, byte[] body) {
    return ByteBuffer.allocate(2 + body.length)
        .put((byte) kind)
        .put((byte) body.length)
        .put(body)
        .array();
  }
}
