package io.echofield.swarmkit.store.mapdb;

import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.cell.Memtable;
import io.echofield.swarmkit.store.mapdb.disk.Disk;
import io.echofield.swarmkit.store.mapdb.disk.FolderLock;
import io.echofield.swarmkit.store.mapdb.disk.StoreFailures;
import io.echofield.swarmkit.store.mapdb.disk.StoreFolder;
import io.echofield.swarmkit.store.mapdb.journal.Journal;
import io.echofield.swarmkit.store.mapdb.journal.SegmentReader;
import io.echofield.swarmkit.store.mapdb.recovery.FormatFile;
import io.echofield.swarmkit.store.mapdb.recovery.LocalisedFileNames;
import io.echofield.swarmkit.store.mapdb.recovery.Replay;
import io.echofield.swarmkit.store.mapdb.recovery.RunChain;
import io.echofield.swarmkit.store.mapdb.run.BatchRange;
import io.echofield.swarmkit.store.mapdb.run.LayeredCells;
import io.echofield.swarmkit.store.mapdb.run.RunBuilder;
import io.echofield.swarmkit.store.mapdb.run.RunFiles;
import io.echofield.swarmkit.store.mapdb.run.Scrubber;
import io.echofield.swarmkit.store.mapdb.table.Tables;
import io.echofield.swarmkit.wire.WriteWire;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Recovers the intact batches of a journal that is damaged in the middle, which a normal open
 * refuses.
 *
 * <p>Batches before and after the damage become runs, and damaged segments are quarantined. Lost
 * batches leave a hole between the runs, which the next open handles. Single-use and not
 * thread-safe.
 */
public final class JournalRepair {
  private final StoreFolder folder;
  private final EntryCodec entryCodec;
  private final WriteWire batchCodec;
  private final StoreWarnings warnings;
  private final Scrubber scrubber;
  private final RunChain chain;
  private final List<Path> damagedSegments = new ArrayList<>();
  private Tables tables;

  /** The number of the first batch in the memtable. */
  private long firstBatch;

  private long nextBatch;

  private JournalRepair(StoreFolder folder, EntryCodec entryCodec, StoreWarnings warnings) {
    this.folder = folder;
    this.entryCodec = entryCodec;
    this.batchCodec = new WriteWire(entryCodec);
    this.warnings = warnings;
    this.scrubber = new Scrubber(folder.disk(), true, warnings).treatUnreadableAsDamaged();
    this.chain = new RunChain(folder, entryCodec, scrubber, warnings);
  }

  /**
   * Repairs a closed store.
   *
   * @return one sentence for each step; empty if the journal is intact
   * @throws StoreException HELD if the store is open; another reason if the repair fails
   */
  public static List<String> repair(Path root, EntryCodec entryCodec, String holder)
      throws StoreException {
    StoreFolder folder = new StoreFolder(root.toAbsolutePath().normalize(), Disk.real());
    StoreWarnings warnings = new StoreWarnings();
    try {
      FolderLock lock = FolderLock.acquire(folder.root(), holder);
      try {
        JournalRepair repair = new JournalRepair(folder, entryCodec, warnings);
        if (!FormatFile.isReadable(folder, repair.scrubber)) {
          FormatFile.set(folder, FormatFile.NEWEST_VERSION);
          warnings.accept("%s was rewritten".formatted(folder.format()));
        }
        int unused = FormatFile.check(folder, repair.scrubber);
        LocalisedFileNames.correct(folder, entryCodec);
        repair.run();
      } finally {
        lock.close();
      }
    } catch (IOException e) {
      throw StoreFailures.duringOperation(folder.root(), "repairing the journal", e);
    }
    return warnings.list();
  }

  private void run() throws IOException, StoreException {
    try {
      chain.build();
      long needed = chain.nextBatch();
      startMemtable(needed);
      List<Path> segments = Journal.segments(folder);
      for (int i = 0; i < segments.size(); i++) {
        Path segment = segments.get(i);
        boolean last = i == segments.size() - 1;
        long following = last ? Long.MAX_VALUE : Journal.firstBatchOf(segments.get(i + 1));
        long start = Journal.firstBatchOf(segment);
        if (SegmentReader.readSkippingDamage(
                folder.disk(), segment, start, following, scrubber, this::replayBatch)
            && following > needed) {
          damagedSegments.add(segment);
        }
      }
      if (chain.holes().isEmpty() && damagedSegments.isEmpty()) {
        return; // The journal needs no repair.
      }
      flush();
      for (Path segment : damagedSegments) {
        Path quarantined =
            segment.resolveSibling(StoreFolder.name(segment) + RunChain.quarantineSuffix());
        folder.disk().rename(segment, quarantined);
        warnings.accept("%s is damaged and was quarantined".formatted(segment));
      }
      folder.disk().forceFolder(folder.journal());
    } finally {
      chain.close();
    }
  }

  private void replayBatch(long number, byte[] payload) throws StoreException {
    if (number < nextBatch) {
      return; // The batch is already in a sorted run.
    }
    try {
      if (number > nextBatch) {
        flush();
        warnings.accept(
            Texts.format("batches %d to %d of the journal are lost", nextBatch, number - 1));
        chain.markMissingBefore(number);
        startMemtable(number);
      }
      new Replay(folder, batchCodec, tables, chain.invalidWritePolicy()).batch(number, payload);
      nextBatch = number + 1;
    } catch (IOException e) {
      throw StoreFailures.duringOperation(folder.root(), "repairing the journal", e);
    }
  }

  private void startMemtable(long batch) {
    tables = new Tables(new LayeredCells(new Memtable(), chain.runs()), entryCodec);
    firstBatch = batch;
    nextBatch = batch;
  }

  private void flush() throws IOException {
    if (nextBatch > firstBatch) {
      BatchRange span = new BatchRange(firstBatch, nextBatch - 1);
      RunBuilder.build(new RunFiles(folder), span, tables.cells().memtable());
      chain.add(span);
      startMemtable(nextBatch);
    }
  }
}
