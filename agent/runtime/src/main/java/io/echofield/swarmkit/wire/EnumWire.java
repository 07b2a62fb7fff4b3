package io.echofield.swarmkit.wire;

import java.util.Optional;
import java.util.function.Function;

/** Decodes an enum by inverting its encoding function, so that the two directions cannot differ. */
final class EnumWire {
  private EnumWire() {}

  /** Returns the constant in {@code values} that is encoded as {@code proto}. */
  static <E, P> Optional<E> find(P proto, E[] values, Function<E, P> toProto) {
    for (E value : values) {
      if (toProto.apply(value).equals(proto)) {
        return Optional.of(value);
      }
    }
    return Optional.empty();
  }

  /** As {@link #find}, but refuses a value that this version does not write. */
  static <E, P> E read(P proto, E[] values, Function<E, P> toProto, String fieldName)
      throws InvalidBytes {
    return find(proto, values, toProto).orElseThrow(() -> new InvalidBytes(fieldName + " unknown"));
  }
}
