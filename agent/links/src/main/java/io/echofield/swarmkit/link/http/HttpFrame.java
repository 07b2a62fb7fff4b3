package io.echofield.swarmkit.link.http;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.FrameCodec;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * A payload as it is sent over HTTP.
 *
 * @param slot 0 to {@link Channel#slots} - 1
 * @param retained whether the frame is retained, that is, stored by the hub before the reader
 *     connected
 * @param writer in a frame from the hub, the original sender; in a frame to the hub, the recipient
 *     of a transfer packet, or empty
 */
record HttpFrame(
    Channel channel, int slot, boolean retained, Optional<NodeId> writer, Bytes payload) {
  /** Size of the largest frame with its header. */
  static final int BYTES_MAX = FrameCodec.FRAME_BYTES_MAX + 64;

  /**
   * Size of the frame header: length, channel, slot, retained flag and length of the writer's name.
   */
  private static final int HEADER_BYTES = 8;

  /** Returns the encoded size of the frame in bytes. */
  int size() {
    return HEADER_BYTES + writer.map(node -> node.text().length()).orElse(0) + payload.size();
  }

  /** Returns a copy that is marked as retained. */
  HttpFrame asRetained() {
    return new HttpFrame(channel, slot, true, writer, payload);
  }

  void write(DataOutputStream out) throws IOException {
    byte[] name = writer.map(NodeId::text).orElse("").getBytes(StandardCharsets.US_ASCII);
    out.writeInt(payload.size());
    out.writeByte(code(channel));
    out.writeByte(slot);
    out.writeByte(retained ? 1 : 0);
    out.writeByte(name.length);
    out.write(name);
    out.write(payload.lend());
  }

  /**
   * Reads the next frame; returns empty at the end of the stream.
   *
   * @throws MalformedException if this is not a frame; EOFException if it is incomplete
   */
  static Optional<HttpFrame> read(DataInputStream in) throws IOException {
    int first = in.read();
    if (first < 0) {
      return Optional.empty();
    }
    int length = (first << 24) | (in.readUnsignedByte() << 16) | in.readUnsignedShort();
    if (length < 0 || length > FrameCodec.FRAME_BYTES_MAX) {
      throw new MalformedException("a frame of " + Integer.toUnsignedString(length) + " bytes");
    }
    Channel channel = channel(in.readUnsignedByte());
    int slot = in.readUnsignedByte();
    if (slot >= channel.slots()) {
      throw new MalformedException("slot " + slot);
    }
    boolean retained = in.readUnsignedByte() != 0;
    Optional<NodeId> writer = writer(in);
    byte[] payload = new byte[length];
    if (in.readNBytes(payload, 0, length) < length) {
      throw new EOFException("truncated frame");
    }
    return Optional.of(new HttpFrame(channel, slot, retained, writer, Bytes.adopt(payload)));
  }

  private static Optional<NodeId> writer(DataInputStream in) throws IOException {
    String name = HttpWire.readText(in);
    try {
      return name.isEmpty() ? Optional.empty() : Optional.of(new NodeId(name));
    } catch (IllegalArgumentException e) {
      throw new MalformedException("invalid node name");
    }
  }

  private static int code(Channel channel) {
    return switch (channel) {
      case DELTA, PULSE -> 1;
      case SYNC -> 2;
      case BEACON -> 3;
      case HEAD -> 4;
      case TAIL -> 5;
      case FEED -> 6;
      case HEALTH ->
          throw new IllegalArgumentException("HTTP links do not carry the health channel");
    };
  }

  private static Channel channel(int code) throws MalformedException {
    return switch (code) {
      case 1 -> Channel.DELTA;
      case 2 -> Channel.SYNC;
      case 3 -> Channel.BEACON;
      case 4 -> Channel.HEAD;
      case 5 -> Channel.TAIL;
      case 6 -> Channel.FEED;
      default -> throw new MalformedException("channel " + code);
    };
  }

  /** The other side does not use this protocol, or another version of it. */
  static final class MalformedException extends IOException {
    private static final long serialVersionUID = 1L;

    MalformedException(String message) {
      super(message);
    }
  }
}
