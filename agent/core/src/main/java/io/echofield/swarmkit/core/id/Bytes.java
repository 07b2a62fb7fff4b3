package io.echofield.swarmkit.core.id;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;

/**
 * An immutable byte string with value equality.
 *
 * <p>Any length. Ordered as unsigned bytes, a shorter string before longer ones with the same
 * beginning. Safe to share between threads, because the array is copied in both directions. Only
 * {@link #adopt} and {@link #lend} leave that to their callers, for the content of files.
 */
public final class Bytes implements Comparable<Bytes> {
  public static final Bytes EMPTY = new Bytes(new byte[0]);

  private final byte[] array;

  private Bytes(byte[] array) {
    this.array = array;
  }

  public static Bytes copyOf(byte[] source) {
    return copyOf(source, 0, source.length);
  }

  public static Bytes copyOf(byte[] source, int from, int to) {
    return from == to ? EMPTY : new Bytes(Arrays.copyOfRange(source, from, to));
  }

  /** Takes over an array, which nobody may change afterwards. */
  public static Bytes adopt(byte[] source) {
    return source.length == 0 ? EMPTY : new Bytes(source);
  }

  /** Copies the remaining bytes of a buffer, without changing its position. */
  public static Bytes copyOf(ByteBuffer source) {
    byte[] copy = new byte[source.remaining()];
    source.get(source.position(), copy);
    return copy.length == 0 ? EMPTY : new Bytes(copy);
  }

  /**
   * Parses lower or upper case hex digits.
   *
   * @throws IllegalArgumentException if the text is not hex or has an odd number of digits
   */
  public static Bytes ofHex(String hex) {
    return new Bytes(HexFormat.of().parseHex(hex));
  }

  public int size() {
    return array.length;
  }

  /**
   * Checks the size of an ID.
   *
   * @throws IllegalArgumentException if the size differs from the expected one
   */
  void requireSize(int bytes, String what) {
    if (size() != bytes) {
      throw new IllegalArgumentException(what + " must have " + bytes + " bytes but had " + size());
    }
  }

  public boolean isEmpty() {
    return array.length == 0;
  }

  public byte at(int index) {
    return array[index];
  }

  /**
   * Reads four bytes as a big-endian number.
   *
   * @throws IndexOutOfBoundsException if fewer than four bytes remain at {@code from}
   */
  public int intAt(int from) {
    return array[from] << 24
        | (array[from + 1] & 0xff) << 16
        | (array[from + 2] & 0xff) << 8
        | (array[from + 3] & 0xff);
  }

  /**
   * Reads eight bytes as a big-endian number.
   *
   * @throws IndexOutOfBoundsException if fewer than eight bytes remain at {@code from}
   */
  public long longAt(int from) {
    return (long) intAt(from) << 32 | (intAt(from + 4) & 0xffff_ffffL);
  }

  /** Feeds all bytes to a hash. */
  public void into(MessageDigest digest) {
    digest.update(array);
  }

  /** Returns a new copy, which the caller may change. */
  public byte[] toArray() {
    // Avoid clone(): with the JIT compiler that agents use, it is a call into the JVM.
    return Arrays.copyOf(array, array.length);
  }

  /** Returns the array itself, for a library that only reads it. */
  public byte[] lend() {
    return array;
  }

  /** Returns a read-only view, which needs no copy. */
  public ByteBuffer asBuffer() {
    return ByteBuffer.wrap(array).asReadOnlyBuffer();
  }

  /** Returns the part from {@code from} (inclusive) to {@code to} (exclusive). */
  public Bytes slice(int from, int to) {
    return from == 0 && to == array.length ? this : copyOf(array, from, to);
  }

  public boolean startsWith(Bytes prefix) {
    return prefix.size() <= size()
        && Arrays.equals(array, 0, prefix.size(), prefix.array, 0, prefix.size());
  }

  public Bytes concat(Bytes other) {
    if (isEmpty()) {
      return other;
    }

    byte[] joined = Arrays.copyOf(array, array.length + other.array.length);
    System.arraycopy(other.array, 0, joined, array.length, other.array.length);
    return new Bytes(joined);
  }

  /** Writes all bytes to {@code target} at {@code offset}. */
  public void copyTo(byte[] target, int offset) {
    System.arraycopy(array, 0, target, offset, array.length);
  }

  /** Returns the bytes in Base64 for URLs, without padding. */
  public String base64Url() {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(array);
  }

  public String hex() {
    return HexFormat.of().formatHex(array);
  }

  @Override
  public int compareTo(Bytes other) {
    return Arrays.compareUnsigned(array, other.array);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Bytes bytes && Arrays.equals(array, bytes.array);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(array);
  }

  @Override
  public String toString() {
    return hex();
  }
}
