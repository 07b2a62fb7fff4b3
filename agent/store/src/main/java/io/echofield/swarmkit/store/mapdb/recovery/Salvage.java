package io.echofield.swarmkit.store.mapdb.recovery;

import com.google.common.collect.Lists;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.cell.EntryValue;
import io.echofield.swarmkit.store.mapdb.disk.Disk;
import io.echofield.swarmkit.store.mapdb.disk.DiskFile;
import io.echofield.swarmkit.store.mapdb.disk.StoreFolder;
import io.echofield.swarmkit.store.mapdb.journal.Journal;
import io.echofield.swarmkit.store.mapdb.journal.SegmentReader;
import io.echofield.swarmkit.store.mapdb.run.RunChecksums;
import io.echofield.swarmkit.store.mapdb.run.RunFiles;
import io.echofield.swarmkit.store.mapdb.run.Scrubber;
import io.echofield.swarmkit.store.mapdb.table.Tables;
import io.echofield.swarmkit.wire.WriteWire;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Recovers intact entries from quarantined runs (even if their structure is destroyed), the journal
 * and {@link LaterJournals}, and stores the missing ones as new arrivals. Idempotent.
 */
public final class Salvage {
  private static final int BATCH_ENTRIES = 256;

  /**
   * Overlap between chunks. It exceeds an entry's length, so that no entry is lost at a boundary.
   */
  private static final int OVERLAP_BYTES = 2_048;

  private final Tables tables;
  private final LostParts.Committer committer;
  private final List<StoredEntry> foundEntries = new ArrayList<>();
  private long storedCount;

  private Salvage(Tables tables, LostParts.Committer committer) {
    this.tables = tables;
    this.committer = committer;
  }

  /** Returns the number of recovered entries. */
  public static long recoverEntries(
      StoreFolder folder, Tables tables, EntryCodec codec, LostParts.Committer committer)
      throws IOException, StoreException {
    Salvage salvage = new Salvage(tables, committer);
    RunFiles files = new RunFiles(folder);
    for (Path quarantined : files.listQuarantined()) {
      salvage.read(files.disk(), quarantined, codec);
    }
    WriteWire batchCodec = new WriteWire(codec);
    for (Path segment : Journal.segments(folder)) {
      salvage.readSegment(folder.disk(), segment, Journal.firstBatchOf(segment), batchCodec);
    }
    for (NumberedFile later : NumberedFile.listLaterJournals(folder)) {
      if (later.isSegment()) {
        salvage.readSegment(folder.disk(), later.path(), later.firstBatch(), batchCodec);
      } else if (later.kind() == NumberedFile.Kind.DATA) {
        salvage.read(folder.disk(), later.path(), codec);
      }
    }
    return salvage.storedCount;
  }

  /** Returns the writes of a batch; none if it cannot be decoded. */
  static List<Write> decodeWrites(WriteWire batchCodec, byte[] payload) {
    return batchCodec
        .decode(Bytes.copyOf(payload))
        .fold(writes -> writes, reason -> List.<Write>of());
  }

  /** Salvages the entries of a journal segment, which may have some that a run has lost. */
  private void readSegment(Disk disk, Path segment, long firstBatch, WriteWire batchCodec)
      throws IOException, StoreException {
    var _ =
        SegmentReader.readSkippingDamage(
            segment,
            firstBatch,
            new Scrubber(disk, false, flipped -> {}).treatUnreadableAsDamaged(),
            (number, payload) ->
                decodeWrites(batchCodec, payload)
                    .forEach(write -> {
                      if (write instanceof Write.Append append) {
                        foundEntries.add(append.stored());
                      }
                    }));
    store();
  }

  private void read(Disk disk, Path quarantined, EntryCodec codec)
      throws IOException, StoreException {
    byte[] piece = new byte[RunChecksums.PIECE_BYTES + OVERLAP_BYTES];
    try (DiskFile file = disk.openToRead(quarantined)) {
      long bytes = file.length();
      for (long position = 0; position < bytes; position += RunChecksums.PIECE_BYTES) {
        int length = (int) Math.min(piece.length, bytes - position);
        boolean unusedReadable = Scrubber.readBlocks(file, position, piece, length);
        var _ = EntryValue.salvage(piece, length, codec, foundEntries::add);
        store();
      }
    }
  }

  private void store() throws StoreException {
    Map<EntryId, StoredEntry> fresh = new LinkedHashMap<>();
    for (StoredEntry entry : foundEntries) {
      if (tables.arrivalOf(entry.entry().id()) == 0) {
        fresh.putIfAbsent(entry.entry().id(), entry);
      }
    }
    foundEntries.clear();
    List<Write> appends = new ArrayList<>();
    long arrival = tables.lastArrival();
    for (StoredEntry entry : fresh.values()) {
      arrival++;
      appends.add(
          new Write.Append(new StoredEntry(entry.entry(), arrival, entry.signatureValid())));
      storedCount++;
    }
    for (List<Write> batch : Lists.partition(appends, BATCH_ENTRIES)) {
      committer.commit(batch);
    }
  }
}
