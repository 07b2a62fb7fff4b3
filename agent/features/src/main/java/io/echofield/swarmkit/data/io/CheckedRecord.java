package io.echofield.swarmkit.data.io;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.store.Crc;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** A message on disk behind its length and CRC-32C, for files that are overwritten in place. */
public final class CheckedRecord {
  public static final int HEADER_BYTES = 2 * Integer.BYTES;

  private CheckedRecord() {}

  public static Bytes encode(MessageLite message) {
    byte[] bytes = message.toByteArray();
    return Bytes.copyOf(
        ByteBuffer.allocate(HEADER_BYTES + bytes.length)
            .putInt(bytes.length)
            .putInt(Crc.of(bytes, 0, bytes.length))
            .put(bytes)
            .array());
  }

  /** Returns the message at an offset; empty if there is none, or it is damaged. */
  public static <T> Optional<T> read(
      FileTree.Handle file, long offset, int bytesMax, Parser<T> parser) throws IOException {
    return parse(file, offset, Math.min(bytesMax, file.size() - offset), parser);
  }

  /** Returns the message with which a file begins; empty if it is missing or damaged. */
  public static <T> Optional<T> read(FileTree tree, String path, int bytesMax, Parser<T> parser)
      throws IOException {
    if (tree.stat(path).isEmpty()) {
      return Optional.empty();
    }
    try (FileTree.Handle file = tree.openToRead(path)) {
      return read(file, 0, bytesMax, parser);
    }
  }

  /** Like {@link #read}, for content that has {@code available} bytes from the offset on. */
  public static <T> Optional<T> parse(
      Manifest.Content file, long offset, long available, Parser<T> parser) throws IOException {
    long room = available - HEADER_BYTES;
    if (room <= 0) {
      return Optional.empty();
    }
    Bytes header = file.read(offset, HEADER_BYTES);
    int length = header.intAt(0);
    if (length <= 0 || length > room) {
      return Optional.empty();
    }
    Bytes message = file.read(offset + HEADER_BYTES, length);
    return header.intAt(Integer.BYTES) == Crc.of(message.toArray(), 0, length)
        ? ProtoBytes.decode(message, parser)
        : Optional.empty();
  }
}
