package io.echofield.swarmkit.wire;

import io.echofield.swarmkit.wire.Shape.Field;
import io.echofield.swarmkit.wire.Shape.ValueType;

/** The messages of {@code entry.proto}. {@code EntryShapeTest} fails if that file differs. */
final class EntryShape {
  private static final Field BOOL = Field.of(ValueType.BOOL);
  private static final Field ENUM = Field.of(ValueType.ENUM);
  private static final Field UINT32 = Field.of(ValueType.UINT32);
  private static final Field UINT64 = Field.of(ValueType.UINT64);
  private static final Field FIXED32 = Field.of(ValueType.FIXED32);
  private static final Field BYTES = Field.of(ValueType.BYTES);

  private static final Shape PARAMETER = Shape.of(BYTES, BYTES);
  private static final Shape SPEC =
      Shape.of(UINT32, UINT32, UINT32, UINT32, Field.of(PARAMETER).repeated());
  private static final Shape CREATE =
      Shape.of(BYTES, BYTES, BYTES, FIXED32, Field.of(SPEC), ENUM, BYTES.repeated(), BYTES);
  private static final Shape EDIT = Shape.of(Field.of(SPEC));
  private static final Shape LIFE = Shape.of(UINT32, UINT32, ENUM, BYTES);
  private static final Shape CANCEL = Shape.of(UINT32, BYTES);
  private static final Shape REOPEN = Shape.of(UINT32);
  private static final Shape APPROVE = Shape.of(UINT32);
  private static final Shape NOTE = Shape.of(BYTES);
  private static final Shape RESULT = Shape.of(UINT32, UINT32, BYTES);
  private static final Shape EARLIER = Shape.of(FIXED32, UINT32);
  private static final Shape EPOCH_START = Shape.of(Field.of(EARLIER).repeated(), ENUM);

  private static final Shape MEMBER =
      Shape.of(BYTES, BYTES, ENUM.repeated(), UINT32.repeated(), FIXED32);
  private static final Shape HEAD = Shape.of(FIXED32, UINT32, BYTES);
  private static final Shape REVOKE = Shape.of(BYTES, Field.of(HEAD).repeated());
  private static final Shape WRAPPED_KEY = Shape.of(UINT32, BYTES, BYTES);
  private static final Shape PAUSE = Shape.of(UINT32, BOOL);
  private static final Shape ROSTER_ITEM =
      Shape.of(
          UINT32,
          Field.choice(MEMBER),
          Field.choice(REVOKE),
          Field.choice(WRAPPED_KEY),
          Field.choice(PAUSE),
          UINT32);

  static final Shape ENTRY =
      Shape.of(
          BYTES, // author
          FIXED32, // epoch
          UINT32, // seq
          UINT32, // group
          BYTES, // task
          UINT64, // hlc
          Field.choice(CREATE),
          Field.choice(EDIT),
          Field.choice(LIFE),
          Field.choice(CANCEL),
          Field.choice(REOPEN),
          Field.choice(APPROVE),
          Field.choice(NOTE),
          Field.choice(RESULT),
          BYTES, // signature
          Field.choice(EPOCH_START),
          Field.choice(ROSTER_ITEM));

  private EntryShape() {}
}
