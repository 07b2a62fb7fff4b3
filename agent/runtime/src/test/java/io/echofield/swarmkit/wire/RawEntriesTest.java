package io.echofield.swarmkit.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.wire.v1.Delta;
import io.echofield.swarmkit.wire.v1.Entries;
import io.echofield.swarmkit.wire.v1.Entry;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How another implementation keeps the bytes of entries although it uses generated classes. */
class RawEntriesTest {
  private static final String FIELD = "entries";

  /** A roster entry: a standard writer puts its signature elsewhere. */
  private static final io.echofield.swarmkit.core.ledger.Entry ENTRY =
      GoldenLedger.held().get("entry-roster-first-base");

  @Test
  @Shows("E-1")
  void aGeneratedClassWritesSomeEntriesDifferently() throws Exception {
    byte[] canonical = ENTRY.canonical().toArray();
    assertThat(Entry.parseFrom(canonical).toByteArray()).isNotEqualTo(canonical);
  }

  @Test
  @Shows("E-1")
  void aFieldOfBytesGivesEntriesAsTheyCame() throws Exception {
    byte[] message = EntryLists.entries(List.of(ENTRY));
    assertThat(entries(Entries.getDescriptor(), message)).containsExactly(ENTRY.canonical());
  }

  @Test
  @Shows("E-1")
  void inADeltaTheHeaderIsMissing() throws Exception {
    byte[] message = EntryLists.delta(List.of(ENTRY));
    assertThat(entries(Delta.getDescriptor(), message))
        .containsExactly(EntryHeader.withoutHeader(ENTRY));
  }

  /** Reads a message by a schema in which {@code entries} is of the type {@code bytes}. */
  private static List<Bytes> entries(Descriptor generated, byte[] message) throws Exception {
    FileDescriptor schema = generated.getFile();
    FileDescriptorProto.Builder changed = schema.toProto().toBuilder();
    DescriptorProto.Builder type = changed.getMessageTypeBuilder(generated.getIndex());
    for (FieldDescriptorProto.Builder field : type.getFieldBuilderList()) {
      if (field.getName().equals(FIELD)) {
        field.clearTypeName().setType(FieldDescriptorProto.Type.TYPE_BYTES);
      }
    }
    FileDescriptor[] imports = schema.getDependencies().toArray(FileDescriptor[]::new);
    Descriptor raw =
        FileDescriptor.buildFrom(changed.build(), imports)
            .findMessageTypeByName(generated.getName());
    List<?> entries =
        (List<?>) DynamicMessage.parseFrom(raw, message).getField(raw.findFieldByName(FIELD));
    return entries.stream().map(bytes -> Bytes.copyOf(((ByteString) bytes).toByteArray())).toList();
  }
}
