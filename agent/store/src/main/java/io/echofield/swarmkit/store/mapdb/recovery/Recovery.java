package io.echofield.swarmkit.store.mapdb.recovery;

import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.cell.Memtable;
import io.echofield.swarmkit.store.mapdb.disk.StoreFolder;
import io.echofield.swarmkit.store.mapdb.journal.Journal;
import io.echofield.swarmkit.store.mapdb.journal.StoreSettings;
import io.echofield.swarmkit.store.mapdb.run.BatchRange;
import io.echofield.swarmkit.store.mapdb.run.LayeredCells;
import io.echofield.swarmkit.store.mapdb.run.Scrubber;
import io.echofield.swarmkit.store.mapdb.table.Tables;
import io.echofield.swarmkit.wire.WriteWire;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Rebuilds a consistent ledger from the files in the folder: a chain of intact runs from the first
 * batch on, then all later batches of the journal. A clean stop and a crash are recovered in the
 * same way.
 */
public final class Recovery {
  private final StoreFolder folder;
  private final StoreSettings settings;
  private final EntryCodec entryCodec;
  private final WriteWire batchCodec;
  private final Consumer<String> warnings;
  private final Scrubber scrubber;
  private final RunChain chain;

  public Recovery(
      StoreFolder folder,
      StoreSettings settings,
      EntryCodec entryCodec,
      Consumer<String> warnings) {
    this.folder = folder;
    this.settings = settings;
    this.entryCodec = entryCodec;
    this.batchCodec = new WriteWire(entryCodec);
    this.warnings = warnings;
    this.scrubber = new Scrubber(folder.disk(), true, warnings);
    this.chain = new RunChain(folder, entryCodec, scrubber, warnings);
  }

  /** A recovered ledger and its open journal. */
  public static final class RecoveredLedger {
    private final int format;
    private final Tables tables;
    private final Journal journal;
    private final long lastFlushedBatch;
    private final List<BatchRange> holes;

    /**
     * Creates an instance.
     *
     * @param format the folder's format version
     * @param lastFlushedBatch the last batch that is in a run, or missing
     * @param holes the missing batch ranges, for which the ledger has not been repaired yet
     */
    public RecoveredLedger(
        int format, Tables tables, Journal journal, long lastFlushedBatch, List<BatchRange> holes) {
      this.format = format;
      this.tables = tables;
      this.journal = journal;
      this.lastFlushedBatch = lastFlushedBatch;
      this.holes = holes;
    }

    public int format() {
      return format;
    }

    public Tables tables() {
      return tables;
    }

    public Journal journal() {
      return journal;
    }

    public long lastFlushedBatch() {
      return lastFlushedBatch;
    }

    public List<BatchRange> holes() {
      return holes;
    }
  }

  public RecoveredLedger recover() throws IOException, StoreException {
    boolean initialised = FormatFile.exists(folder);
    int format = initialised ? FormatFile.check(folder, scrubber) : FormatFile.FIRST_VERSION;
    LocalisedFileNames.correct(folder, entryCodec);
    try {
      chain.build();
      findHoleBeforeJournal(initialised);
      chain.clearUnsealed();
      Tables tables = new Tables(new LayeredCells(new Memtable(), chain.runs()), entryCodec);
      long lastFlushedBatch = chain.nextBatch() - 1;
      Journal journal =
          Journal.open(
              folder,
              settings,
              lastFlushedBatch,
              new Replay(folder, batchCodec, tables, chain.invalidWritePolicy()),
              tables::lastArrival,
              warnings);
      if (!initialised) {
        FormatFile.set(folder, format);
      }
      return new RecoveredLedger(
          format, tables, journal, lastFlushedBatch, List.copyOf(chain.holes()));
    } catch (IOException | StoreException | RuntimeException | Error e) {
      chain.close();
      throw e;
    }
  }

  /**
   * Finds the batches that are missing between the runs and the journal. If the entire journal is
   * gone, one batch is marked as missing, so that the loss stays known until it is repaired.
   */
  private void findHoleBeforeJournal(boolean initialised) throws IOException {
    long first = Journal.firstBatch(folder);
    if (first == 0 && initialised) {
      chain.markMissingBefore(chain.nextBatch() + 1);
    } else if (first > chain.nextBatch()) {
      chain.markMissingBefore(first);
    }
    if (!chain.holes().isEmpty()) {
      warnings.accept(
          "parts of the ledger in %s are lost (batches %s); peers resend what they have; see echofield ledger repair"
              .formatted(
                  folder.root(),
                  chain.holes().stream()
                      .map(hole -> hole.first() + " to " + hole.last())
                      .collect(Collectors.joining(", "))));
    }
  }
}
