package io.echofield.swarmkit.wire;

import com.google.protobuf.InvalidProtocolBufferException;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.wire.v1.Beacon;
import io.echofield.swarmkit.wire.v1.Frag;
import io.echofield.swarmkit.wire.v1.Head;
import io.echofield.swarmkit.wire.v1.HeadSig;
import io.echofield.swarmkit.wire.v1.Heads;
import io.echofield.swarmkit.wire.v1.Ranges;
import io.echofield.swarmkit.wire.v1.Want;

/** Maps each kind of message to its field in a frame. */
final class FrameBodies {
  static final int BEACON = 3;
  static final int HEADS = 4;
  static final int HEAD_SIG = 5;
  static final int DELTA = 6;
  static final int ENTRIES = 7;
  static final int RANGES = 8;
  static final int WANT = 9;
  static final int FRAG = 10;
  // Field 11, FLOOR, is reserved for history retention and never sent in version 1.
  static final int HEAD = 12;

  private FrameBodies() {}

  /** A message as field number and bytes. */
  record Body(int kind, Bytes bytes) {
    Body(int kind, byte[] bytes) {
      this(kind, Bytes.copyOf(bytes));
    }
  }

  static boolean isBody(int field) {
    return field >= BEACON && field <= HEAD;
  }

  static Message read(int kind, Bytes bytes, EntryCodec codec) throws InvalidBytes {
    byte[] body = bytes.toArray();
    try {
      return switch (kind) {
        case BEACON -> MessageFromProto.beacon(Beacon.parseFrom(body));
        case HEADS -> MessageFromProto.heads(Heads.parseFrom(body));
        case HEAD_SIG -> new Message.HeadSigMessage(PartsWire.fromProto(HeadSig.parseFrom(body)));
        case DELTA -> new Message.Delta(EntryLists.readDelta(body, codec));
        case ENTRIES -> new Message.Entries(EntryLists.readEntries(body, codec));
        case RANGES -> RangesWire.fromProto(Ranges.parseFrom(body));
        case WANT -> MessageFromProto.want(Want.parseFrom(body));
        case FRAG -> MessageFromProto.frag(Frag.parseFrom(body));
        case HEAD -> MessageFromProto.head(Head.parseFrom(body));
        default -> throw new InvalidBytes("message kind not in this version");
      };
    } catch (InvalidProtocolBufferException e) {
      // Omit the parser's message: a position in a peer's bytes would not help.
      throw new InvalidBytes("message malformed");
    }
  }
}
