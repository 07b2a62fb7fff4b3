package io.echofield.swarmkit.wire;

import com.google.protobuf.ByteString;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.time.HybridTime;

/**
 * Checks the ranges of parsed fields. Each method returns the value in the core's type, or refuses
 * it with a reason that names the field.
 */
final class Limits {
  static final long UINT32_MAX = 0xffff_ffffL;

  private Limits() {}

  /** Returns an unsigned 32-bit field as a long. */
  static long unsigned(int field) {
    return Integer.toUnsignedLong(field);
  }

  /**
   * Returns an unsigned 32-bit field that must be between {@code min} and {@code max}, inclusive.
   */
  static int inRange(int field, int min, int max, String fieldName) throws InvalidBytes {
    long value = unsigned(field);
    if (value < min || value > max) {
      throw new InvalidBytes(fieldName + " out of range");
    }
    return field;
  }

  static long seq(int field) throws InvalidBytes {
    long value = unsigned(field);
    require(value >= 1 && value <= Entry.SEQ_MAX, "seq out of range");
    return value;
  }

  static HybridTime time(long field) throws InvalidBytes {
    require(field >= 0 && field <= HybridTime.BITS_MAX, "hybrid time has more than 48 bits");
    return new HybridTime(field);
  }

  static Bytes bytes(ByteString field) {
    return Bytes.copyOf(field.asReadOnlyByteBuffer());
  }

  /** Returns the field's bytes, which must have exactly the given length. */
  static Bytes fixedBytes(ByteString field, int length, String fieldName) throws InvalidBytes {
    if (field.size() != length) {
      throw new InvalidBytes(fieldName + " has a wrong length");
    }
    return bytes(field);
  }

  /** Returns the field's bytes, which must be empty or have exactly the given length. */
  static Bytes fixedBytesOrEmpty(ByteString field, int length, String fieldName)
      throws InvalidBytes {
    return field.isEmpty() ? Bytes.EMPTY : fixedBytes(field, length, fieldName);
  }

  static Author author(ByteString field, String fieldName) throws InvalidBytes {
    return new Author(fixedBytes(field, Author.BYTES, fieldName));
  }

  /**
   * Returns a string field after checking its size in UTF-8 bytes. Protobuf has already validated
   * the encoding.
   */
  static String text(String text, ByteString utf8, int bytesMax, String fieldName)
      throws InvalidBytes {
    if (utf8.size() > bytesMax) {
      throw new InvalidBytes(fieldName + " too long");
    }
    return text;
  }

  /** Rejects a list with more than {@code max} items. */
  static void checkCount(int items, int max, String fieldName) throws InvalidBytes {
    if (items > max) {
      throw new InvalidBytes("too many " + fieldName);
    }
  }

  static void require(boolean condition, String reason) throws InvalidBytes {
    if (!condition) {
      throw new InvalidBytes(reason);
    }
  }

  static ByteString proto(Bytes bytes) {
    return ByteString.copyFrom(bytes.asBuffer());
  }

  /**
   * Converts an outgoing value to an unsigned 32-bit field.
   *
   * @throws IllegalArgumentException if the value does not fit, which is a bug in the caller
   */
  static int uint32(long value, String fieldName) {
    if (value < 0 || value > UINT32_MAX) {
      throw new IllegalArgumentException(
          fieldName + " must be 0 to " + UINT32_MAX + " but was " + value);
    }
    return (int) value;
  }
}
