package io.echofield.swarmkit.store.mapdb.cell;

import com.google.common.primitives.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Encodes short lists of arrival numbers: 7 bits per byte, least significant first, the last byte
 * of each number marked.
 */
public final class Arrivals {
  private Arrivals() {}

  public static byte[] encode(long... arrivals) {
    ByteArrayOutputStream out = new ByteArrayOutputStream(arrivals.length * 4);
    for (long arrival : arrivals) {
      long rest = arrival;
      while (rest > 0x7f) {
        out.write((int) (rest & 0x7f));
        rest >>>= 7;
      }
      out.write((int) rest | 0x80);
    }
    return out.toByteArray();
  }

  /** Returns the list with one more number. */
  public static byte[] append(byte[] list, long arrival) {
    return Bytes.concat(list, encode(arrival));
  }

  /**
   * Decodes the numbers from an offset to the end of the array.
   *
   * @throws UncheckedIOException if the last number is truncated
   */
  public static long[] decode(byte[] bytes, int from) {
    int count = 0;
    for (int i = from; i < bytes.length; i++) {
      count += (bytes[i] & 0x80) >>> 7;
    }
    long[] arrivals = new long[count];
    int at = from;
    for (int i = 0; i < count; i++) {
      int shift = 0;
      while ((bytes[at] & 0x80) == 0) {
        arrivals[i] |= (long) bytes[at++] << shift;
        shift += 7;
      }
      arrivals[i] |= (long) (bytes[at++] & 0x7f) << shift;
    }
    if (at != bytes.length) {
      throw new UncheckedIOException(
          new IOException("a list of arrivals ends in the middle of a number"));
    }
    return arrivals;
  }
}
