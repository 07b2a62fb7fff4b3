package io.echofield.swarmkit.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import java.util.List;
import java.util.Optional;

/**
 * Shows frames and entries to people, much as {@code protoc --decode} does, but decrypted and
 * inflated.
 */
public final class WireText {
  private WireText() {}

  /** Formats a frame as text using any of the given keys, or returns why it cannot be decoded. */
  public static Decoded<String> ofFrame(Bytes frame, SwarmHash hash, List<Bytes> frameKeys) {
    Author sender =
        FrameWire.senderOf(frame).orElse(new Author(Bytes.copyOf(new byte[Author.BYTES])));
    FrameKeys keys = new FrameKeys(frameKeys.getFirst(), frameKeys, List.of());
    FrameWire wire = new FrameWire(hash, () -> keys, sender, new EntryWire(hash));
    return wire.decode(frame)
        .fold(
            read -> {
              Bytes plain =
                  FrameWire.hasHistory(frame)
                      ? frame
                      : wire.encode(read.message(), Optional.empty());
              return InvalidBytes.decode(
                  "frame malformed",
                  () ->
                      text(
                          io.echofield.swarmkit.wire.v1.Frame.parseFrom(
                              wire.authenticate(plain).toArray())));
            },
            Decoded.Rejected::new);
  }

  public static String ofEntry(Entry entry) {
    return InvalidBytes.decode(
            "entry malformed",
            () -> text(io.echofield.swarmkit.wire.v1.Entry.parseFrom(entry.canonical().toArray())))
        .fold(text -> text, reason -> "# " + reason + "\n");
  }

  private static String text(com.google.protobuf.Message message) {
    StringBuilder out = new StringBuilder();
    print(message, "", out);
    return out.toString();
  }

  /**
   * Shows bytes in hex, as commands do, and escapes strings, so that no member can inject terminal
   * control sequences.
   */
  private static void print(com.google.protobuf.Message message, String indent, StringBuilder out) {
    message
        .getAllFields()
        .forEach((field, values) -> {
          for (Object value : values instanceof List<?> list ? list : List.of(values)) {
            out.append(indent).append(field.getName());
            if (value instanceof com.google.protobuf.Message part) {
              print(part, indent + "  ", out.append(" {\n"));
              out.append(indent).append("}\n");
            } else if (value instanceof ByteString bytes) {
              out.append(": ").append(Limits.bytes(bytes).hex()).append('\n');
            } else {
              out.append(
                  TextFormat.printer()
                      .printFieldToString(field, field.isRepeated() ? List.of(value) : value)
                      .substring(field.getName().length()));
            }
          }
        });
  }
}
