package io.echofield.swarmkit.wire;

import com.google.protobuf.ByteString;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.wire.v1.Append;
import io.echofield.swarmkit.wire.v1.Change;
import io.echofield.swarmkit.wire.v1.Counter;
import io.echofield.swarmkit.wire.v1.Cursor;
import io.echofield.swarmkit.wire.v1.Due;
import io.echofield.swarmkit.wire.v1.FloorInForce;
import io.echofield.swarmkit.wire.v1.LiveOf;
import io.echofield.swarmkit.wire.v1.Remove;
import io.echofield.swarmkit.wire.v1.StoredLive;
import java.util.List;

/** Converts a write to a change of the journal. Has no side effects. */
final class ChangeToProto {
  private ChangeToProto() {}

  static Change of(Write write) {
    Change.Builder change = Change.newBuilder();
    switch (write) {
      case Write.Append(var stored) ->
          change.setAppend(
              Append.newBuilder()
                  .setCanonical(Limits.proto(stored.entry().canonical()))
                  .setArrival(stored.arrival())
                  .setProven(stored.signatureValid()));
      case Write.Live(var task, var entries) ->
          change.setLive(
              LiveOf.newBuilder().setTask(Limits.proto(task.bytes())).setEntries(joined(entries)));
      case Write.Log(var state) -> change.setLog(StateWire.toProto(state));
      case Write.Digest(var live) ->
          change.setDigest(
              StoredLive.newBuilder()
                  .setCount(live.count())
                  .setSum(Limits.proto(live.sum().bytes())));
      case Write.Due(var task, var due) ->
          change.setDue(Due.newBuilder().setTask(Limits.proto(task.bytes())).setDue(due));
      case Write.Cursor(var link, var arrival) ->
          change.setCursor(Cursor.newBuilder().setLink(link.text()).setArrival(arrival));
      case Write.PutPeer(var peer) -> change.setPutPeer(StateWire.toProto(peer));
      case Write.ForgetPeer(var author) -> change.setForgetPeer(Limits.proto(author.bytes()));
      case Write.Counter(var name, var value) ->
          change.setCounter(Counter.newBuilder().setName(name(name)).setValue(value));
      case Write.Healing(var state) -> change.setHealing(HealingWire.toProto(state));
      case Write.PutFloor(var stored) ->
          change.setFloor(
              FloorInForce.newBuilder()
                  .setFloor(Limits.proto(stored.floor().encode()))
                  .setArrivals(stored.arrivals())
                  .setDoubtedAfter(stored.unconfirmedAfter()));
      case Write.Remove(var arrivals) ->
          change.setRemove(Remove.newBuilder().addAllArrivals(arrivals));
    }
    return change.build();
  }

  private static ByteString joined(List<EntryId> entries) {
    byte[] ids = new byte[entries.size() * EntryId.BYTES];
    for (int i = 0; i < entries.size(); i++) {
      entries.get(i).bytes().copyTo(ids, i * EntryId.BYTES);
    }
    return ByteString.copyFrom(ids);
  }

  static Counter.Name name(Write.Counter.Name name) {
    return switch (name) {
      case SESSION -> Counter.Name.NAME_SESSION;
      case EPOCH -> Counter.Name.NAME_EPOCH;
      case HYBRID_TIME -> Counter.Name.NAME_HYBRID_TIME;
      case ROSTER_VERSION -> Counter.Name.NAME_ROSTER_VERSION;
      case OWN_SEQ -> Counter.Name.NAME_OWN_SEQ;
      case NONCE -> Counter.Name.NAME_NONCE;
      case NONCE_BEFORE -> Counter.Name.NAME_NONCE_BEFORE;
    };
  }
}
