package io.echofield.swarmkit.wire;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/**
 * Compresses and expands raw DEFLATE streams (RFC 1951), for bundles and frames. Stateless.
 *
 * <p>A stream always expands to the same content, but the same content may give different streams:
 * they differ between builds of zlib, and so between machines.
 */
final class RawDeflate {
  /** Maximum decompressed size. Decompression stops at this size and rejects the stream. */
  static final int CONTENT_BYTES_MAX = 65_536;

  /**
   * Compression level for frames. For status and create entries, the output is within 2 % of that
   * of {@link #COMPACT_LEVEL} and takes two thirds of the time (measured: 8 to 17 ns per byte).
   */
  static final int FAST_LEVEL = 4;

  /** Compression level for data that is written once and kept. */
  static final int COMPACT_LEVEL = 6;

  private static final int BUFFER_BYTES = 8_192;

  /**
   * Expected expansion factor, for the initial buffer size. Entries rarely shrink to less than a
   * third.
   */
  private static final int EXPECTED_RATIO = 4;

  private RawDeflate() {}

  /**
   * Compresses the content.
   *
   * @param level {@link #FAST_LEVEL} or {@link #COMPACT_LEVEL}
   */
  static byte[] deflate(byte[] content, int level) {
    Deflater deflater = new Deflater(level, true);
    try {
      deflater.setInput(content);
      deflater.finish();
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      byte[] piece = new byte[Math.min(BUFFER_BYTES, content.length + 1)];
      while (!deflater.finished()) {
        out.write(piece, 0, deflater.deflate(piece));
      }
      return out.toByteArray();
    } finally {
      deflater.end();
    }
  }

  /**
   * Decompresses a stream.
   *
   * @param description describes the data in error messages
   * @throws InvalidBytes if the stream is invalid, truncated or followed by other data, or expands
   *     to more than {@link #CONTENT_BYTES_MAX}
   */
  static byte[] inflate(byte[] deflated, String description) throws InvalidBytes {
    Inflater inflater = new Inflater(true);
    try {
      inflater.setInput(deflated);
      // One byte more than allowed, to detect content that is too large.
      int limit = CONTENT_BYTES_MAX + 1;
      byte[] content = new byte[Math.min(limit, EXPECTED_RATIO * deflated.length + 1)];
      int length = 0;
      int count;
      do {
        if (length == content.length && length < limit) {
          content = Arrays.copyOf(content, Math.min(limit, 2 * length));
        }
        count = inflater.inflate(content, length, content.length - length);
        length += count;
      } while (count > 0 && !inflater.finished());
      Limits.require(
          inflater.finished() && length <= CONTENT_BYTES_MAX,
          description + " is cut short or too large");
      Limits.require(inflater.getRemaining() == 0, "something follows in " + description);
      return Arrays.copyOf(content, length);
    } catch (DataFormatException e) {
      // Omit zlib's message: a position in the stream would not help.
      throw new InvalidBytes(description + " is malformed");
    } finally {
      inflater.end();
    }
  }
}
