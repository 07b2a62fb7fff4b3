package io.echofield.swarmkit.wire;

import com.google.protobuf.WireFormat;
import java.util.HashMap;
import java.util.Map;

/**
 * The fields of a protobuf message by their numbers, as far as {@link StrictSyntax} needs them.
 *
 * <p>Protobuf's descriptors hold the same information, but loading them costs a node 4 MB of
 * memory. {@code EntryShapeTest} compares the two.
 */
record MessageShape(Map<Integer, Field> fields) {
  /** The shape of a value that is not a message. */
  static final MessageShape NONE = new MessageShape(Map.of());

  /** The type of a value; {@code BYTES} also stands for a string. */
  enum ValueType {
    BOOL(WireFormat.WIRETYPE_VARINT),
    ENUM(WireFormat.WIRETYPE_VARINT),
    UINT32(WireFormat.WIRETYPE_VARINT),
    UINT64(WireFormat.WIRETYPE_VARINT),
    FIXED32(WireFormat.WIRETYPE_FIXED32),
    BYTES(WireFormat.WIRETYPE_LENGTH_DELIMITED),
    MESSAGE(WireFormat.WIRETYPE_LENGTH_DELIMITED);

    final int wireType;

    ValueType(int wireType) {
      this.wireType = wireType;
    }
  }

  /** The cardinality of a field. A message has at most one {@code oneof} group. */
  enum Cardinality {
    SINGLE,
    REPEATED,
    CHOICE
  }

  /** One field; {@code inner} is the shape of its values. */
  record Field(ValueType type, Cardinality cardinality, MessageShape inner) {
    static Field of(ValueType type) {
      return new Field(type, Cardinality.SINGLE, NONE);
    }

    static Field of(MessageShape message) {
      return new Field(ValueType.MESSAGE, Cardinality.SINGLE, message);
    }

    static Field choice(MessageShape message) {
      return new Field(ValueType.MESSAGE, Cardinality.CHOICE, message);
    }

    Field repeated() {
      return new Field(type, Cardinality.REPEATED, inner);
    }

    /** Whether this is a packed list of numbers, which share one tag. */
    boolean isPacked() {
      return cardinality == Cardinality.REPEATED
          && type.wireType != WireFormat.WIRETYPE_LENGTH_DELIMITED;
    }

    /** Whether the field's tag may occur more than once. */
    boolean mayRecur() {
      return cardinality == Cardinality.REPEATED && !isPacked();
    }

    /** Whether a field set to its default value can be distinguished from an absent field. */
    boolean hasPresence() {
      return cardinality == Cardinality.CHOICE
          || (cardinality == Cardinality.SINGLE && type == ValueType.MESSAGE);
    }
  }

  /** Returns a message whose fields have the numbers 1, 2, 3 and so on. */
  static MessageShape of(Field... inOrder) {
    Map<Integer, Field> fields = new HashMap<>();
    for (Field field : inOrder) {
      fields.put(fields.size() + 1, field);
    }
    return new MessageShape(Map.copyOf(fields));
  }
}
