package io.echofield.swarmkit.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.wire.v1.Ranges;
import io.echofield.swarmkit.wire.v1.Space;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes RANGES: the kinds, bounds, fingerprints and IDs of all ranges, each in one field, as
 * {@code sync.proto} defines. Only the canonical encoding is accepted. Has no side effects.
 */
final class RangesWire {
  /**
   * Maximum overhead of a RANGES message in bytes: 2 for the space; 6 each for session, counter and
   * salt; 3 for the tag and length of the kinds, plus one partly used byte; 4 each for the tag and
   * length of bounds, fingerprints, counts and IDs; 2 for the ID length.
   */
  static final int OVERHEAD_BYTES = 42;

  private static final int SKIP = 0;
  private static final int FINGERPRINT = 1;
  private static final int ITEMS = 2;
  private static final int EMPTY = 3;
  private static final int KINDS_PER_BYTE = 4;

  private RangesWire() {}

  /**
   * Converts a RANGES message to protobuf.
   *
   * @throws IllegalArgumentException if there are too many ranges or IDs, or a bound or an ID has a
   *     wrong length
   */
  static Ranges toProto(Message.Ranges message) {
    List<Message.Ranges.Range> ranges = message.ranges();
    FrameBounds.require(ranges.size(), FrameBounds.RANGES_MAX, "ranges");
    if (message.idBytes() != 0 && !isValidIdLength(message.idBytes())) {
      throw new IllegalArgumentException(
          "an id must have 8 or 32 bytes but had " + message.idBytes());
    }
    Ranges.Builder proto =
        Ranges.newBuilder()
            .setSpace(space(message.space()))
            .setSession(MessageToProto.session(message.stamp()))
            .setCounter(MessageToProto.counter(message.stamp()))
            .setSalt(Limits.uint32(message.salt(), "salt"))
            .setIdBytes(message.idBytes());
    byte[] kinds = new byte[kindsBytes(ranges.size())];
    ByteString.Output ids = ByteString.newOutput();
    for (int i = 0; i < ranges.size(); i++) {
      int kind = writeContent(ranges.get(i).content(), proto, ids);
      kinds[i / KINDS_PER_BYTE] |= (byte) (kind << (2 * (i % KINDS_PER_BYTE)));
    }
    FrameBounds.require(
        proto.getItemCountsList().stream().mapToInt(Integer::intValue).sum(),
        FrameBounds.RANGES_IDS_MAX,
        "ids");
    return proto
        .setKinds(ByteString.copyFrom(kinds))
        .setBounds(RangeBoundsWire.write(ranges))
        .setIds(ids.toByteString())
        .build();
  }

  static Message fromProto(Ranges proto) throws InvalidBytes {
    List<Bytes> uppers = RangeBoundsWire.read(proto.getBounds());
    int count = uppers.size();
    Limits.require(proto.getKinds().size() == kindsBytes(count), "ranges and kinds differ");
    Contents contents = new Contents(proto);
    List<Message.Ranges.Range> ranges = new ArrayList<>(count);
    for (int i = 0; i < kindsBytes(count) * KINDS_PER_BYTE; i++) {
      int kind = (proto.getKinds().byteAt(i / KINDS_PER_BYTE) >> (2 * (i % KINDS_PER_BYTE))) & 3;
      if (i < count) {
        ranges.add(new Message.Ranges.Range(uppers.get(i), contents.next(kind)));
      } else {
        Limits.require(kind == 0, "kinds of no range");
      }
    }
    contents.requireConsumed();
    return new Message.Ranges(
        EnumWire.read(proto.getSpace(), Message.Ranges.Space.values(), RangesWire::space, "space"),
        MessageFromProto.stamp(proto.getSession(), proto.getCounter()),
        Limits.unsigned(proto.getSalt()),
        ranges);
  }

  /** Returns the encoded size of a range, rounding its two-bit kind up to one byte. */
  static int rangeBytes(Bytes previousBound, Message.Ranges.Range range) {
    int bytes = 1 + RangeBoundsWire.encodedSize(previousBound, range.upper());
    return switch (range.content()) {
      case Message.Ranges.Content.Skip _, Message.Ranges.Content.Empty _ -> bytes;
      case Message.Ranges.Content.Fingerprint _ -> bytes + Long.BYTES;
      case Message.Ranges.Content.Items(var ids) -> {
        int idBytes = ids.isEmpty() ? 0 : ids.getFirst().size();
        yield bytes + CodedOutputStream.computeUInt32SizeNoTag(ids.size()) + ids.size() * idBytes;
      }
    };
  }

  private static int writeContent(
      Message.Ranges.Content content, Ranges.Builder proto, ByteString.Output ids) {
    return switch (content) {
      case Message.Ranges.Content.Skip _ -> SKIP;
      case Message.Ranges.Content.Empty _ -> EMPTY;
      case Message.Ranges.Content.Fingerprint(var bits) -> {
        proto.addFingerprints(bits);
        yield FINGERPRINT;
      }
      case Message.Ranges.Content.Items items -> {
        proto.addItemCounts(items.ids().size());
        items.ids().forEach(id -> ids.write(id.toArray(), 0, id.size()));
        yield ITEMS;
      }
    };
  }

  private static int kindsBytes(int ranges) {
    return (ranges + KINDS_PER_BYTE - 1) / KINDS_PER_BYTE;
  }

  private static boolean isValidIdLength(int bytes) {
    return bytes == EntryId.PREFIX_BYTES || bytes == EntryId.BYTES;
  }

  private static Space space(Message.Ranges.Space space) {
    return switch (space) {
      case HEADS -> Space.SPACE_HEADS;
      case LIVE -> Space.SPACE_LIVE;
    };
  }

  /** Assigns the decoded fingerprints and IDs to their ranges. All must be consumed. */
  private static final class Contents {
    private final Ranges proto;
    private final Bytes ids;
    private int fingerprintsRead;
    private int listsRead;
    private int idBytesRead;

    Contents(Ranges proto) throws InvalidBytes {
      this.proto = proto;
      ids = Limits.bytes(proto.getIds());
      long count = 0;
      for (int list : proto.getItemCountsList()) {
        count += Limits.unsigned(list);
      }
      Limits.require(count <= FrameBounds.RANGES_IDS_MAX, "too many ids");
      Limits.require(
          count == 0 ? proto.getIdBytes() == 0 : isValidIdLength(proto.getIdBytes()),
          "listed id has a wrong length");
      Limits.require(ids.size() == count * proto.getIdBytes(), "ids and their counts differ");
    }

    Message.Ranges.Content next(int kind) throws InvalidBytes {
      return switch (kind) {
        case SKIP -> new Message.Ranges.Content.Skip();
        case FINGERPRINT -> fingerprint();
        case ITEMS -> items();
        case EMPTY -> new Message.Ranges.Content.Empty();
        default -> throw new IllegalStateException("unknown range kind");
      };
    }

    void requireConsumed() throws InvalidBytes {
      Limits.require(
          fingerprintsRead == proto.getFingerprintsCount(), "ranges and fingerprints differ");
      Limits.require(listsRead == proto.getItemCountsCount(), "ranges and lists differ");
    }

    private Message.Ranges.Content fingerprint() throws InvalidBytes {
      Limits.require(
          fingerprintsRead < proto.getFingerprintsCount(), "ranges and fingerprints differ");
      return new Message.Ranges.Content.Fingerprint(proto.getFingerprints(fingerprintsRead++));
    }

    private Message.Ranges.Content items() throws InvalidBytes {
      Limits.require(listsRead < proto.getItemCountsCount(), "ranges and lists differ");
      int count = proto.getItemCounts(listsRead++);
      List<Bytes> list = new ArrayList<>(count);
      for (int i = 0; i < count; i++) {
        list.add(ids.slice(idBytesRead, idBytesRead + proto.getIdBytes()));
        idBytesRead += proto.getIdBytes();
      }
      return new Message.Ranges.Content.Items(list);
    }
  }
}
