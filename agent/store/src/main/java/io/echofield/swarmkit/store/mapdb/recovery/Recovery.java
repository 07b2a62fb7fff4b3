package io.echofield.swarmkit.store.mapdb.recovery;

import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.cell.Memtable;
import io.echofield.swarmkit.store.mapdb.disk.NoSpaceException;
import io.echofield.swarmkit.store.mapdb.disk.ReadOnlyException;
import io.echofield.swarmkit.store.mapdb.disk.StoreFolder;
import io.echofield.swarmkit.store.mapdb.journal.Journal;
import io.echofield.swarmkit.store.mapdb.journal.SegmentReader;
import io.echofield.swarmkit.store.mapdb.journal.StoreSettings;
import io.echofield.swarmkit.store.mapdb.run.BatchRange;
import io.echofield.swarmkit.store.mapdb.run.LayeredCells;
import io.echofield.swarmkit.store.mapdb.run.Scrubber;
import io.echofield.swarmkit.store.mapdb.table.Tables;
import io.echofield.swarmkit.store.mapdb.table.WriteBatch;
import io.echofield.swarmkit.wire.WriteWire;
import java.io.IOException;
import java.nio.file.Path;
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
  private final HeadsFile heads;
  private final Quarantine quarantine;

  public Recovery(
      StoreFolder folder,
      StoreSettings settings,
      EntryCodec entryCodec,
      Scrubber scrubber,
      Consumer<String> warnings) {
    this.folder = folder;
    this.settings = settings;
    this.entryCodec = entryCodec;
    this.batchCodec = new WriteWire(entryCodec);
    this.warnings = warnings;
    this.scrubber = scrubber;
    this.heads = new HeadsFile(folder);
    this.quarantine = new Quarantine(folder, warnings);
    this.chain = new RunChain(folder, entryCodec, scrubber, warnings);
  }

  /** A recovered ledger and its open journal. */
  public final class RecoveredLedger {
    private final int format;
    private final Tables tables;
    private final Journal journal;
    private final long lastFlushedBatch;
    private final boolean hasLoss;

    /**
     * Creates an instance.
     *
     * @param format the folder's format version
     * @param lastFlushedBatch the last batch that is in a run, or missing
     * @param hasLoss whether batches of the runs or of the journal are lost
     */
    private RecoveredLedger(
        int format, Tables tables, Journal journal, long lastFlushedBatch, boolean hasLoss) {
      this.format = format;
      this.tables = tables;
      this.journal = journal;
      this.lastFlushedBatch = lastFlushedBatch;
      this.hasLoss = hasLoss;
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

    /** Returns the batches that are missing between the runs. */
    public List<BatchRange> holes() {
      return List.copyOf(chain.holes());
    }

    public boolean hasLoss() {
      return hasLoss;
    }

    public HeadsFile heads() {
      return heads;
    }

    public Quarantine quarantine() {
      return quarantine;
    }
  }

  public RecoveredLedger recover() throws IOException, StoreException {
    boolean initialised = FormatFile.exists(folder);
    boolean isFormatDamaged = initialised && FormatFile.needsRewrite(folder, scrubber);
    int format = FormatFile.FIRST_VERSION;
    if (initialised && !isFormatDamaged) {
      format = FormatFile.check(folder, scrubber);
    }
    heads.load();
    LocalisedFileNames.correct(folder, entryCodec);
    try {
      chain.build();
      if (isFormatDamaged || heads.isDamaged() || chain.foundDamage()) {
        quarantine.markDamaged();
      }
      findHoleBeforeJournal(initialised);
      chain.clearUnsealed();
      Tables tables = new Tables(new LayeredCells(new Memtable(), chain.runs()), entryCodec);
      long lastFlushedBatch = chain.nextBatch() - 1;
      JournalReplay replay = new JournalReplay(tables);
      Journal journal =
          Journal.open(
              folder, settings, lastFlushedBatch, replay, tables::lastArrival, scrubber, warnings);
      if (!initialised) {
        FormatFile.set(folder, format);
      } else if (isFormatDamaged) {
        format = FormatFile.NEWEST_VERSION;
        rewriteFormat();
      }
      if (replay.hasLoss) {
        replay.reportLossBefore(heads.lastBatch() + 1);
        heads.onLoss(tables);
      }
      return new RecoveredLedger(format, tables, journal, lastFlushedBatch, replay.hasLoss);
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

  /** Call after the replay, which fails on the writes of a newer format. */
  private void rewriteFormat() throws IOException {
    try {
      FormatFile.set(folder, FormatFile.NEWEST_VERSION);
      warnings.accept("%s was rewritten".formatted(folder.format()));
    } catch (NoSpaceException | ReadOnlyException e) {
      warnings.accept("%s is damaged, and the next start rewrites it".formatted(folder.format()));
    }
  }

  /** Replays the intact batches of the journal, also those after damage. */
  private final class JournalReplay implements SegmentReader.Sink {
    private final Tables tables;
    private Replay replay;
    private long nextBatch = chain.nextBatch();
    private boolean hasLoss = !chain.holes().isEmpty();

    JournalReplay(Tables tables) {
      this.tables = tables;
      this.replay = new Replay(folder, batchCodec, tables, chain.invalidWritePolicy());
    }

    @Override
    public void batch(long number, byte[] payload) throws StoreException {
      reportLossBefore(number);
      replay.batch(number, payload);
      nextBatch = number + 1;
    }

    @Override
    public boolean isDecodable(byte[] payload) {
      return replay.isDecodable(payload);
    }

    @Override
    public long durableBatch() {
      return heads.lastBatch();
    }

    @Override
    public void onDamage(Path segment, StoreException damage) {
      hasLoss = true;
      replay = new Replay(folder, batchCodec, tables, WriteBatch.InvalidWritePolicy.SKIP);
      quarantine.addSegment(segment);
    }

    void reportLossBefore(long batch) {
      if (batch > nextBatch) {
        warnings.accept(
            Texts.format("batches %d to %d of the journal are lost", nextBatch, batch - 1));
      }
    }
  }
}
