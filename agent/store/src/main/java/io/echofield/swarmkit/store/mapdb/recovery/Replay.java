package io.echofield.swarmkit.store.mapdb.recovery;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoding;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.disk.StoreFolder;
import io.echofield.swarmkit.store.mapdb.journal.SegmentReader;
import io.echofield.swarmkit.store.mapdb.table.Tables;
import io.echofield.swarmkit.store.mapdb.table.WriteBatch;
import io.echofield.swarmkit.wire.WriteWire;
import java.util.List;

/** Applies batches of the journal to the tables. Not thread-safe. */
public final class Replay implements SegmentReader.Sink {
  private final StoreFolder folder;
  private final WriteWire batchCodec;
  private final Tables tables;
  private final WriteBatch.InvalidWritePolicy invalidWritePolicy;

  public Replay(
      StoreFolder folder,
      WriteWire batchCodec,
      Tables tables,
      WriteBatch.InvalidWritePolicy invalidWritePolicy) {
    this.folder = folder;
    this.batchCodec = batchCodec;
    this.tables = tables;
    this.invalidWritePolicy = invalidWritePolicy;
  }

  @Override
  public void batch(long number, byte[] payload) throws StoreException {
    try {
      WriteBatch.of(decode(payload), tables, invalidWritePolicy).apply(tables, batchCodec);
    } catch (IllegalStateException e) {
      throw new StoreException(
          StoreException.Reason.DAMAGED,
          Texts.format(
              "batch %d of the journal %s does not match the ledger: %s; if keys were lost,"
                  + " restore them from a backup, or move the data folder away and join again",
              number, folder.journal(), e.getMessage()),
          e);
    }
  }

  @Override
  public boolean isDecodable(byte[] payload) {
    return batchCodec.decode(Bytes.copyOf(payload)).fold(good -> true, reason -> false);
  }

  private List<Write> decode(byte[] payload) {
    return Decoding.orThrow(batchCodec.decode(Bytes.copyOf(payload)), IllegalStateException::new);
  }
}
