package io.echofield.swarmkit.data.io;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.echofield.swarmkit.core.id.Bytes;
import java.util.Optional;

/** Converts between our byte strings and those of protobuf. */
public final class ProtoBytes {
  private ProtoBytes() {}

  public static Bytes bytes(ByteString proto) {
    return Bytes.copyOf(proto.toByteArray());
  }

  public static Bytes encode(MessageLite message) {
    return Bytes.copyOf(message.toByteArray());
  }

  /** Returns a message; empty if the bytes are malformed. */
  public static <T> Optional<T> decode(Bytes bytes, Parser<T> parser) {
    try {
      return Optional.of(parser.parseFrom(bytes.toArray()));
    } catch (InvalidProtocolBufferException e) {
      return Optional.empty();
    }
  }

  public static ByteString proto(Bytes bytes) {
    return ByteString.copyFrom(bytes.toArray());
  }
}
