package io.echofield.swarmkit.wire;

import com.google.protobuf.WireFormat;
import io.echofield.swarmkit.wire.MessageShape.Field;

/**
 * Checks protobuf bytes against their schema, and refuses any that readers could understand
 * differently.
 *
 * <p>It refuses unknown fields, wrong wire types, duplicates of a singular field, two fields of one
 * {@code oneof}, varints that are longer than needed or exceed their type, explicit default values,
 * unpacked lists of numbers, and truncated data. Fields may come in any order. The depth is limited
 * by the schema, which has no recursive message.
 */
final class StrictSyntax {
  private static final int VARINT_BYTES_MAX = 10;

  private final byte[] bytes;
  private int position;

  private StrictSyntax(byte[] bytes, int from) {
    this.bytes = bytes;
    this.position = from;
  }

  /**
   * Checks the bytes from {@code from} to the end as fields of a message of this type.
   *
   * @param seen bit mask of the field numbers that occurred before {@code from}
   */
  static void check(MessageShape type, byte[] bytes, int from, long seen) throws InvalidBytes {
    new StrictSyntax(bytes, from).checkMessage(type, bytes.length, seen);
  }

  private void checkMessage(MessageShape type, int end, long seenFields) throws InvalidBytes {
    long fields = seenFields;
    boolean chosen = false;
    while (position < end) {
      long tag = readVarint(end);
      int number = (int) (tag >>> 3);
      Field field = tag > Limits.UINT32_MAX ? null : type.fields().get(number);
      Limits.require(field != null, "unknown body or field");
      long bit = bit(number);
      Limits.require((fields & bit) == 0 || field.mayRecur(), "a field comes twice");
      fields |= bit;
      if (field.cardinality() == MessageShape.Cardinality.CHOICE) {
        Limits.require(!chosen, "two fields of one choice");
        chosen = true;
      }
      checkValue(field, (int) tag & 7, end);
    }
  }

  /** Returns the bit mask for a field number, which must not exceed 63. */
  static long bit(int number) {
    if (number >= Long.SIZE) {
      throw new IllegalStateException("the schema has a field beyond 63: " + number);
    }
    return 1L << number;
  }

  private void checkValue(Field field, int wireType, int end) throws InvalidBytes {
    boolean packed = field.isPacked();
    int expected = packed ? WireFormat.WIRETYPE_LENGTH_DELIMITED : field.type().wireType;
    Limits.require(wireType == expected, "wrong wire type");
    switch (wireType) {
      case WireFormat.WIRETYPE_LENGTH_DELIMITED -> checkDelimited(field, packed, end);
      default -> {
        boolean zero = readScalar(field, end);
        Limits.require(!zero || field.hasPresence(), "default value written out");
      }
    }
  }

  private void checkDelimited(Field field, boolean packed, int end) throws InvalidBytes {
    long length = readVarint(end);
    Limits.require(length >= 0 && length <= end - position, "cut short");
    Limits.require(
        length > 0 || field.hasPresence() || field.mayRecur(), "default value written out");
    int inner = position + (int) length;
    if (packed) {
      while (position < inner) {
        readScalar(field, inner);
      }
    } else if (field.type() == MessageShape.ValueType.MESSAGE) {
      checkMessage(field.inner(), inner, 0);
    } else {
      position = inner;
    }
  }

  /** Reads one number; returns whether it is zero. */
  private boolean readScalar(Field field, int end) throws InvalidBytes {
    return field.type() == MessageShape.ValueType.FIXED32
        ? readFixed(4, end)
        : readNumber(field, end);
  }

  private boolean readNumber(Field field, int end) throws InvalidBytes {
    long value = readVarint(end);
    boolean inRange =
        switch (field.type()) {
          case BOOL -> value == 0 || value == 1;
          case UINT32 -> value >= 0 && value <= Limits.UINT32_MAX;
          case ENUM -> value >= 0 && value <= Integer.MAX_VALUE;
          default -> true;
        };
    Limits.require(inRange, "number beyond its type");
    return value == 0;
  }

  private long readVarint(int end) throws InvalidBytes {
    long value = 0;
    for (int i = 0; i < VARINT_BYTES_MAX; i++) {
      Limits.require(position < end, "cut short");
      byte next = bytes[position++];
      value |= (long) (next & 0x7f) << (7 * i);
      if (next >= 0) {
        if ((next == 0 && i > 0) || (i == VARINT_BYTES_MAX - 1 && next != 1)) {
          throw new InvalidBytes("varint not minimal");
        }
        return value;
      }
    }
    throw new InvalidBytes("varint not minimal");
  }

  private boolean readFixed(int count, int end) throws InvalidBytes {
    Limits.require(count <= end - position, "cut short");
    boolean zero = true;
    for (int i = 0; i < count; i++) {
      zero &= bytes[position++] == 0;
    }
    return zero;
  }
}
