package io.echofield.swarmkit.machine.process;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.id.Bytes;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Records what a running script prints, so that others can watch it (Y-9). The log consists of
 * chunks: the file descriptor, the length, and up to 255 bytes. Thread-safe.
 */
public final class LiveOutput {
  /** Log size at which recording stops. */
  public static final int BYTES_MAX = Program.LONG_OUTPUT_BYTES_MAX;

  public static final int STDOUT = 1;
  public static final int STDERR = 2;

  private static final int HEADER_BYTES = 2;
  private static final int CHUNK_BYTES_MAX = 255;

  @GuardedBy("this")
  private byte[] log = new byte[0];

  @GuardedBy("this")
  private int size;

  /** Consecutive bytes of {@link #STDOUT} or {@link #STDERR}. */
  public record Piece(int descriptor, Bytes bytes) {}

  /** Adds output, unless the log is full. */
  public synchronized void append(int descriptor, byte[] bytes, int length) {
    for (int at = 0; at < length && size < BYTES_MAX; at += CHUNK_BYTES_MAX) {
      int count = Math.min(CHUNK_BYTES_MAX, length - at);
      if (size + HEADER_BYTES + count > log.length) {
        log = Arrays.copyOf(log, Math.min(BYTES_MAX, 2 * size) + HEADER_BYTES + CHUNK_BYTES_MAX);
      }
      log[size++] = (byte) descriptor;
      log[size++] = (byte) count;
      System.arraycopy(bytes, at, log, size, count);
      size += count;
    }
  }

  /** Returns a byte range of the log, clamped to the log's size. */
  public synchronized Bytes read(long offset, int length) {
    return Bytes.copyOf(log, (int) Math.min(size, offset), (int) Math.min(size, offset + length));
  }

  /**
   * Decodes a range of the log. The range must start at a chunk boundary.
   *
   * @return the number of bytes consumed; the rest is an incomplete chunk
   */
  public static int decode(Bytes range, Consumer<Piece> pieces) {
    ByteArrayOutputStream piece = new ByteArrayOutputStream();
    int at = 0;
    while (chunkEnd(range, at) <= range.size()) {
      int end = chunkEnd(range, at);
      piece.writeBytes(range.slice(at + HEADER_BYTES, end).toArray());
      if (chunkEnd(range, end) > range.size() || range.at(end) != range.at(at)) {
        pieces.accept(new Piece(range.at(at), Bytes.copyOf(piece.toByteArray())));
        piece.reset();
      }
      at = end;
    }
    return at;
  }

  private static int chunkEnd(Bytes range, int at) {
    return at + HEADER_BYTES + (at + 1 < range.size() ? Byte.toUnsignedInt(range.at(at + 1)) : 0);
  }
}
