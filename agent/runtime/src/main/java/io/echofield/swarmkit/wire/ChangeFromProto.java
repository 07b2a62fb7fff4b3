package io.echofield.swarmkit.wire;

import com.google.protobuf.ByteString;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.ledger.Floor;
import io.echofield.swarmkit.core.ledger.LiveDigest;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.StoredFloor;
import io.echofield.swarmkit.core.ledger.tree.IdSum;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.wire.v1.Append;
import io.echofield.swarmkit.wire.v1.Change;
import io.echofield.swarmkit.wire.v1.Counter;
import io.echofield.swarmkit.wire.v1.Cursor;
import io.echofield.swarmkit.wire.v1.FloorInForce;
import io.echofield.swarmkit.wire.v1.LiveOf;
import io.echofield.swarmkit.wire.v1.StoredLive;
import java.util.ArrayList;
import java.util.List;

/** Converts a change of the journal to a write, and refuses an invalid one. Has no side effects. */
final class ChangeFromProto {
  private ChangeFromProto() {}

  static Write write(Change proto, EntryCodec entries) throws InvalidBytes {
    return switch (proto.getChangeCase()) {
      case APPEND -> append(proto.getAppend(), entries);
      case LIVE -> live(proto.getLive());
      case LOG -> new Write.Log(StateWire.fromProto(proto.getLog()));
      case DIGEST -> digest(proto.getDigest());
      case DUE -> new Write.Due(key(proto.getDue().getTask()), proto.getDue().getDue());
      case CURSOR -> cursor(proto.getCursor());
      case PUT_PEER -> new Write.PutPeer(StateWire.fromProto(proto.getPutPeer()));
      case FORGET_PEER -> new Write.ForgetPeer(Limits.author(proto.getForgetPeer(), "peer key id"));
      case COUNTER -> counter(proto.getCounter());
      case HEALING -> new Write.Healing(HealingWire.fromProto(proto.getHealing()));
      case FLOOR -> floor(proto.getFloor());
      case REMOVE -> remove(proto.getRemove().getArrivalsList());
      case CHANGE_NOT_SET -> throw new InvalidBytes("change unknown");
    };
  }

  private static Write append(Append proto, EntryCodec entries) throws InvalidBytes {
    Entry entry = EntryLists.decode(Limits.bytes(proto.getCanonical()), entries);
    return new Write.Append(
        new StoredEntry(entry, arrival(proto.getArrival(), 1), proto.getProven()));
  }

  private static Write live(LiveOf proto) throws InvalidBytes {
    ByteString ids = proto.getEntries();
    Limits.require(ids.size() % EntryId.BYTES == 0, "live ids truncated");
    List<EntryId> entries = new ArrayList<>(ids.size() / EntryId.BYTES);
    for (int at = 0; at < ids.size(); at += EntryId.BYTES) {
      entries.add(new EntryId(Limits.bytes(ids.substring(at, at + EntryId.BYTES))));
    }
    return new Write.Live(key(proto.getTask()), entries);
  }

  private static Write floor(FloorInForce proto) throws InvalidBytes {
    Floor floor =
        Floor.decode(Limits.bytes(proto.getFloor()))
            .orElseThrow(() -> new InvalidBytes("floor malformed"));
    return new Write.PutFloor(
        new StoredFloor(
            floor, arrival(proto.getArrivals(), 0), arrival(proto.getDoubtedAfter(), 0)));
  }

  private static Write remove(List<Long> arrivals) throws InvalidBytes {
    Limits.require(arrivals.stream().allMatch(arrival -> arrival >= 1), "arrival out of range");
    return new Write.Remove(arrivals);
  }

  private static Write digest(StoredLive proto) throws InvalidBytes {
    Limits.require(proto.getCount() >= 0, "count out of range");
    IdSum sum = IdSum.of(Limits.fixedBytes(proto.getSum(), IdSum.BYTES, "sum"));
    return new Write.Digest(new LiveDigest(proto.getCount(), sum));
  }

  private static Write cursor(Cursor proto) throws InvalidBytes {
    try {
      return new Write.Cursor(new LinkName(proto.getLink()), arrival(proto.getArrival(), 0));
    } catch (IllegalArgumentException e) {
      // Omit the exception's message: it contains the name, and rejection reasons must not contain
      // values.
      throw new InvalidBytes("link name illegal");
    }
  }

  private static Write counter(Counter proto) throws InvalidBytes {
    return new Write.Counter(
        EnumWire.read(proto.getName(), Write.Counter.Name.values(), ChangeToProto::name, "counter"),
        proto.getValue());
  }

  private static TaskKey key(ByteString field) throws InvalidBytes {
    return new TaskKey(Limits.fixedBytes(field, TaskKey.BYTES, "task key"));
  }

  private static long arrival(long field, long min) throws InvalidBytes {
    Limits.require(field >= min, "arrival out of range");
    return field;
  }
}
