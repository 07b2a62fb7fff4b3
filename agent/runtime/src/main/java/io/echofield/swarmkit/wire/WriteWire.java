package io.echofield.swarmkit.wire;

import com.google.protobuf.InvalidProtocolBufferException;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.wire.v1.Batch;
import io.echofield.swarmkit.wire.v1.Change;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes the writes of one turn of the node as one record of the journal.
 *
 * <p>The order is kept. One unreadable write refuses the whole record, because a turn is written
 * completely or not at all. Immutable, any thread.
 */
public record WriteWire(EntryCodec entries) {

  public Bytes encode(List<Write> writes) {
    Batch.Builder batch = Batch.newBuilder();
    ChangeToProto change = new ChangeToProto();
    writes.forEach(write -> batch.addChanges(write.accept(change)));
    return Bytes.copyOf(batch.build().toByteArray());
  }

  public Decoded<List<Write>> decode(Bytes record) {
    return InvalidBytes.decode("journal record malformed", () -> read(record));
  }

  private List<Write> read(Bytes record) throws InvalidBytes, InvalidProtocolBufferException {
    Batch batch = Batch.parseFrom(record.toArray());
    List<Write> writes = new ArrayList<>(batch.getChangesCount());
    for (Change change : batch.getChangesList()) {
      writes.add(ChangeFromProto.write(change, entries));
    }
    return List.copyOf(writes);
  }
}
