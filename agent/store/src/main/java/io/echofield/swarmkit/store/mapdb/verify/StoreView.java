package io.echofield.swarmkit.store.mapdb.verify;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.ledger.LedgerReader;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.store.Progress;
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
import io.echofield.swarmkit.store.mapdb.run.BatchRange;
import io.echofield.swarmkit.store.mapdb.run.LayeredCells;
import io.echofield.swarmkit.store.mapdb.run.Run;
import io.echofield.swarmkit.store.mapdb.run.RunFiles;
import io.echofield.swarmkit.store.mapdb.run.Scrubber;
import io.echofield.swarmkit.store.mapdb.table.MapDbLedger;
import io.echofield.swarmkit.store.mapdb.table.RestoredState;
import io.echofield.swarmkit.store.mapdb.table.Tables;
import io.echofield.swarmkit.store.mapdb.table.WriteBatch;
import io.echofield.swarmkit.wire.WriteWire;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A read-only view of a store as it is now. It changes nothing and takes no lock, so an agent may
 * be writing meanwhile. Damaged parts are reported as faults and left out. Not thread-safe.
 */
public final class StoreView implements AutoCloseable {
  /**
   * Maximum number of attempts to open a view. An attempt fails if the agent deletes a merged run
   * meanwhile.
   */
  private static final int ATTEMPTS_MAX = 5;

  private final StoreFolder folder;
  private final Tables tables;
  private final WriteWire batchCodec;
  private final List<StoreFault> faults;
  private final long lastBatch;

  /**
   * Creates an instance.
   *
   * @param faults the faults of the files, in the order of the files
   * @param lastBatch the last readable batch, 0 if there is none
   */
  public StoreView(
      StoreFolder folder,
      Tables tables,
      WriteWire batchCodec,
      List<StoreFault> faults,
      long lastBatch) {
    faults = Collections.unmodifiableList(faults);
    this.folder = folder;
    this.tables = tables;
    this.batchCodec = batchCodec;
    this.faults = faults;
    this.lastBatch = lastBatch;
  }

  public List<StoreFault> faults() {
    return faults;
  }

  public long lastBatch() {
    return lastBatch;
  }

  /**
   * Opens a view.
   *
   * @throws StoreException if there is no store, or one of a newer format, or its disk is not
   *     mounted
   */
  public static StoreView open(Path root, EntryCodec codec, Progress progress)
      throws StoreException {
    FolderLock.requireMounted(root);
    StoreFolder folder = new StoreFolder(root.toAbsolutePath().normalize(), Disk.real());
    if (!FormatFile.exists(folder) && !Files.isDirectory(folder.journal())) {
      throw new StoreException(
          StoreException.Reason.NOT_WRITABLE, "there is no ledger in " + folder.root());
    }
    try {
      for (int tries = 1; ; tries++) {
        try {
          return new Loader(folder, codec, progress).load();
        } catch (NoSuchFileException | EOFException e) {
          if (tries == ATTEMPTS_MAX) {
            throw e;
          }
        }
      }
    } catch (IOException e) {
      throw StoreFailures.duringOperation(folder.root(), "reading the ledger", e);
    }
  }

  /**
   * Whether the agent has merged and deleted a run of this view. Data read since then may be wrong,
   * and reported errors may be spurious.
   */
  public boolean isStale() {
    RunFiles files = new RunFiles(folder);
    return tables.cells().runs().stream()
        .anyMatch(run -> !folder.disk().exists(files.seal(run.span())));
  }

  public int runs() {
    return tables.cells().runs().size();
  }

  /**
   * Returns the state that a node keeps in heap.
   *
   * @throws UncheckedIOException if that part is damaged
   */
  public Restored restored() {
    return read(all -> RestoredState.of(all, batchCodec));
  }

  public LedgerReader reader() {
    return new MapDbLedger(this::read);
  }

  <T> T read(Function<Tables, T> lookUp) {
    try {
      return lookUp.apply(tables);
    } catch (IllegalArgumentException | UncheckedIOException e) {
      throw e;
    } catch (RuntimeException | InternalError e) {
      throw new UncheckedIOException(
          new IOException("the ledger in " + folder.root() + " is damaged: " + e, e));
    }
  }

  @Override
  public void close() {
    tables.cells().runs().forEach(Run::close);
  }

  /** One attempt to load a view. */
  private static final class Loader {
    private final StoreFolder folder;
    private final RunFiles files;
    private final EntryCodec codec;
    private final WriteWire batchCodec;
    private final Progress progress;
    private final Scrubber scrubber;
    private final List<StoreFault> faults = new ArrayList<>();
    private final List<Run> runs = new ArrayList<>();
    private long nextBatch = 1;

    Loader(StoreFolder folder, EntryCodec codec, Progress progress) {
      this.folder = folder;
      this.files = new RunFiles(folder);
      this.codec = codec;
      this.batchCodec = new WriteWire(codec);
      this.progress = progress;
      this.scrubber =
          new Scrubber(folder.disk(), false, flipped -> addFault(folder.root(), flipped));
    }

    StoreView load() throws IOException, StoreException {
      boolean loaded = false;
      try {
        if (FormatFile.exists(folder)) {
          var _ = FormatFile.check(folder, scrubber);
        } else {
          addFault(folder.format(), "it is missing");
        }
        if (LocalisedFileNames.existIn(folder)) {
          throw new StoreException(
              StoreException.Reason.DAMAGED,
              ("files in %s have non-ASCII digits in their names; the next start of the node"
                      + " corrects it")
                  .formatted(folder.root()));
        }
        loadRuns();
        Tables tables = new Tables(new LayeredCells(new Memtable(), runs), codec);
        replayJournal(tables);
        loaded = true;
        return new StoreView(folder, tables, batchCodec, faults, nextBatch - 1);
      } finally {
        if (!loaded) {
          runs.forEach(Run::close);
        }
      }
    }

    private void loadRuns() throws IOException {
      List<BatchRange> sealed = files.listSealed();
      for (int i = 0; i < sealed.size(); i++) {
        BatchRange span = sealed.get(i);
        progress.report("checking runs", i, sealed.size());
        if (span.first() < nextBatch) {
          continue; // This run is covered by a merged one.
        }
        reportGapBefore(span.first(), files.data(span));
        Optional<String> fault = scrubber.checkRun(files, span);
        if (fault.isEmpty()) {
          open(span);
        } else {
          requireStillExists(span);
          addFault(files.data(span), fault.get());
        }
        nextBatch = span.last() + 1;
      }
    }

    private void open(BatchRange span) throws IOException {
      try {
        runs.add(Run.open(files, span));
      } catch (IOException e) {
        requireStillExists(span);
        addFault(files.data(span), e.getMessage());
      }
    }

    /**
     * Checks that a run still exists, so that a run deleted by a concurrent merge is not reported
     * as damaged.
     */
    private void requireStillExists(BatchRange span) throws NoSuchFileException {
      if (!folder.disk().exists(files.seal(span))) {
        throw new NoSuchFileException(files.seal(span).toString());
      }
    }

    private void addFault(Path file, String what) {
      faults.add(new StoreFault(file.toString(), what));
    }

    private void reportGapBefore(long found, Path at) {
      if (found > nextBatch) {
        addFault(
            at,
            Texts.format("batches %d to %d are missing before this file", nextBatch, found - 1));
        nextBatch = found;
      }
    }

    private void replayJournal(Tables tables) throws IOException, StoreException {
      List<Path> segments = Journal.segments(folder);
      if (segments.isEmpty()) {
        addFault(folder.journal(), "there is no journal");
      }
      for (int i = 0; i < segments.size(); i++) {
        Path segment = segments.get(i);
        boolean last = i == segments.size() - 1;
        long end = last ? Long.MAX_VALUE : Journal.firstBatchOf(segments.get(i + 1));
        progress.report("reading the journal", i, segments.size());
        replaySegment(segment, end, tables);
      }
    }

    private void replaySegment(Path segment, long end, Tables tables)
        throws IOException, StoreException {
      long needed = nextBatch;
      if (end > nextBatch) {
        reportGapBefore(Journal.firstBatchOf(segment), segment);
      }
      SegmentReader.ReadResult read =
          SegmentReader.read(
              segment,
              scrubber,
              (number, payload) -> {
                if (number == nextBatch) {
                  apply(payload, segment, tables);
                  nextBatch++;
                }
              });
      long last = end == Long.MAX_VALUE ? read.laterBatch() : end - 1;
      if (last >= read.nextBatch() && last >= needed) {
        requireNotGrown(segment, read);
        faults.add(
            new StoreFault(
                segment + " at byte " + read.offset(),
                Texts.format("batch %d cannot be read but later ones can", read.nextBatch())));
      }
    }

    /**
     * Checks whether a segment has grown: a record that the agent was writing may look incomplete.
     */
    private void requireNotGrown(Path segment, SegmentReader.ReadResult read)
        throws IOException, StoreException {
      SegmentReader.ReadResult again =
          SegmentReader.read(segment, scrubber, (number, payload) -> {});
      if (again.nextBatch() > read.nextBatch()) {
        throw new NoSuchFileException(segment + " changed while it was read");
      }
    }

    private void apply(byte[] payload, Path segment, Tables tables) {
      List<Write> writes =
          batchCodec
              .decode(Bytes.copyOf(payload))
              .fold(
                  good -> good,
                  reason -> {
                    addFault(segment, Texts.format("batch %d: %s", nextBatch, reason));
                    return List.of();
                  });
      try {
        WriteBatch.of(writes, tables, WriteBatch.InvalidWritePolicy.SKIP).apply(tables, batchCodec);
      } catch (UncheckedIOException e) {
        addFault(segment, Texts.format("batch %d: %s", nextBatch, e.getCause().getMessage()));
      }
    }
  }
}
