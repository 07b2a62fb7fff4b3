package io.echofield.swarmkit.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.echofield.swarmkit.wire.MessageShape.Cardinality;
import io.echofield.swarmkit.wire.MessageShape.Field;
import io.echofield.swarmkit.wire.v1.Entry;
import org.junit.jupiter.api.Test;

/** The table that the strict check of entries uses, beside protobuf's own description. */
class EntryShapeTest {
  @Test
  void theShapeOfAnEntryIsThatOfItsSchema() {
    compare(EntryShape.ENTRY, Entry.getDescriptor());
  }

  private static void compare(MessageShape shape, Descriptor message) {
    assertThat(message.getOneofs()).as(message.getFullName()).hasSizeLessThan(2);
    assertThat(shape.fields().keySet())
        .as(message.getFullName())
        .containsExactlyInAnyOrderElementsOf(
            message.getFields().stream().map(FieldDescriptor::getNumber).toList());
    message.getFields().forEach(field -> compare(shape.fields().get(field.getNumber()), field));
  }

  private static void compare(Field field, FieldDescriptor schema) {
    String name = schema.getFullName();
    assertThat(field.type().name())
        .as(name)
        .isEqualTo(schema.getType().name().replace("STRING", "BYTES"));
    assertThat(field.type().wireType).as(name).isEqualTo(schema.getLiteType().getWireType());
    assertThat(field.cardinality() == Cardinality.CHOICE)
        .as(name)
        .isEqualTo(schema.getContainingOneof() != null);
    assertThat(field.isPacked()).as(name).isEqualTo(schema.isPackable());
    assertThat(field.mayRecur()).as(name).isEqualTo(schema.isRepeated() && !schema.isPackable());
    assertThat(field.hasPresence()).as(name).isEqualTo(schema.hasPresence());
    if (schema.getType() == FieldDescriptor.Type.MESSAGE) {
      compare(field.inner(), schema.getMessageType());
    }
  }
}
