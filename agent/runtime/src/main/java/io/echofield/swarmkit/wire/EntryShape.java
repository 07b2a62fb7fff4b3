package io.echofield.swarmkit.wire;

import io.echofield.swarmkit.wire.MessageShape.Field;
import io.echofield.swarmkit.wire.MessageShape.ValueType;

/** The messages of {@code entry.proto}. {@code EntryShapeTest} fails if that file differs. */
final class EntryShape {
  private static final Field BOOL = Field.of(ValueType.BOOL);
  private static final Field ENUM = Field.of(ValueType.ENUM);
  private static final Field UINT32 = Field.of(ValueType.UINT32);
  private static final Field UINT64 = Field.of(ValueType.UINT64);
  private static final Field FIXED32 = Field.of(ValueType.FIXED32);
  private static final Field BYTES = Field.of(ValueType.BYTES);

  private static final MessageShape PARAMETER = MessageShape.of(BYTES, BYTES);
  private static final MessageShape SPEC =
      MessageShape.of(UINT32, UINT32, UINT32, UINT32, Field.of(PARAMETER).repeated());
  private static final MessageShape CREATE =
      MessageShape.of(BYTES, BYTES, BYTES, FIXED32, Field.of(SPEC), ENUM, BYTES.repeated(), BYTES);
  private static final MessageShape EDIT = MessageShape.of(Field.of(SPEC));
  private static final MessageShape LIFE = MessageShape.of(UINT32, UINT32, ENUM, BYTES);
  private static final MessageShape CANCEL = MessageShape.of(UINT32, BYTES);
  private static final MessageShape REOPEN = MessageShape.of(UINT32);
  private static final MessageShape APPROVE = MessageShape.of(UINT32);
  private static final MessageShape NOTE = MessageShape.of(BYTES);
  private static final MessageShape RESULT = MessageShape.of(UINT32, UINT32, BYTES);
  private static final MessageShape EARLIER = MessageShape.of(FIXED32, UINT32);
  private static final MessageShape EPOCH_START =
      MessageShape.of(Field.of(EARLIER).repeated(), ENUM);

  private static final MessageShape MEMBER =
      MessageShape.of(BYTES, BYTES, ENUM.repeated(), UINT32.repeated(), FIXED32);
  private static final MessageShape HEAD = MessageShape.of(FIXED32, UINT32, BYTES);
  private static final MessageShape REVOKE = MessageShape.of(BYTES, Field.of(HEAD).repeated());
  private static final MessageShape WRAPPED_KEY = MessageShape.of(UINT32, BYTES, BYTES);
  private static final MessageShape PAUSE = MessageShape.of(UINT32, BOOL);
  private static final MessageShape ROSTER_ITEM =
      MessageShape.of(
          UINT32,
          Field.choice(MEMBER),
          Field.choice(REVOKE),
          Field.choice(WRAPPED_KEY),
          Field.choice(PAUSE),
          UINT32);

  static final MessageShape ENTRY =
      MessageShape.of(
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
