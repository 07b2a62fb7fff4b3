package io.echofield.swarmkit.wire;

import com.google.protobuf.TextFormat;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import java.util.List;
import java.util.Optional;

/**
 * Shows frames and entries to people, as {@code protoc --decode} does, but decrypted and inflated.
 */
public final class WireText {
  private WireText() {}

  /**
   * Returns the text of a frame that was made with one of these frame keys, or why there is none.
   */
  public static Decoded<String> ofFrame(Bytes frame, SwarmHash hash, List<Bytes> frameKeys) {
    Author sender =
        FrameWire.senderOf(frame).orElse(new Author(Bytes.copyOf(new byte[Author.BYTES])));
    FrameKeys keys = new FrameKeys(frameKeys.get(0), frameKeys, List.of());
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
                              wire.covered(plain).toArray())));
            },
            Decoded.Rejected::new);
  }

  public static String ofEntry(Entry entry) {
    return InvalidBytes.decode(
            "entry malformed",
            () -> text(io.echofield.swarmkit.wire.v1.Entry.parseFrom(entry.canonical().toArray())))
        .fold(text -> text, reason -> "# " + reason + "\n");
  }

  /** Escapes all but printable ASCII, so that no text of a member can steer a terminal. */
  private static String text(com.google.protobuf.Message message) {
    return TextFormat.printer().printToString(message);
  }
}
