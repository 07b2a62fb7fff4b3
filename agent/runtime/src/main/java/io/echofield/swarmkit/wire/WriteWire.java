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
 * Encodes one batch of writes as one journal record.
 *
 * <p>The order is preserved. One invalid write invalidates the whole record, because batches are
 * atomic. Immutable.
 */
public final class WriteWire {
  private final EntryCodec entries;

  public WriteWire(EntryCodec entries) {
    this.entries = entries;
  }

  public Bytes encode(List<Write> writes) {
    Batch.Builder batch = Batch.newBuilder();
    writes.forEach(write -> batch.addChanges(ChangeToProto.of(write)));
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
