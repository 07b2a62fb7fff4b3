package io.echofield.swarmkit.store.mapdb;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.store.mapdb.cell.Memtable;
import io.echofield.swarmkit.store.mapdb.journal.Journal;
import io.echofield.swarmkit.store.mapdb.journal.StoreSettings;
import io.echofield.swarmkit.store.mapdb.recovery.HeadsFile;
import io.echofield.swarmkit.store.mapdb.recovery.Quarantine;
import io.echofield.swarmkit.store.mapdb.recovery.Recovery;
import io.echofield.swarmkit.store.mapdb.run.BatchRange;
import io.echofield.swarmkit.store.mapdb.run.Compactor;
import io.echofield.swarmkit.store.mapdb.run.Flush;
import io.echofield.swarmkit.store.mapdb.run.Run;
import io.echofield.swarmkit.store.mapdb.run.RunBuilder;
import io.echofield.swarmkit.store.mapdb.run.RunFiles;
import io.echofield.swarmkit.store.mapdb.table.Tables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.mapdb.DBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The journal, memtable and sorted runs of an open store, and their maintenance: full memtables
 * become runs, merged runs replace their parts, and old journal segments are deleted. Called under
 * the store's lock.
 */
final class OpenLedger {
  private static final Logger LOG = LoggerFactory.getLogger(OpenLedger.class);

  /**
   * Heap bytes that the memtable may use per journal byte, slightly more than new entries need.
   * Removals take a few journal bytes but hundreds of heap bytes, so the segment size alone is no
   * bound.
   */
  private static final long HEAP_BYTES_PER_JOURNAL_BYTE = 5;

  // Set at construction.
  private final RunFiles files;
  private final StoreSettings settings;
  private final Executor executor;
  private final Compactor compactor;
  private final Consumer<String> warnings;
  private final Tables tables;
  private final Journal journal;
  private final HeadsFile heads;
  private final Quarantine quarantine;

  /**
   * Lost batches between the runs. No runs are merged meanwhile, because that would hide the loss.
   */
  private final Deque<BatchRange> holes;

  /** Whether {@link #finishRepair} waits for free space. */
  private boolean isRepairUnfinished;

  /** The number of the last batch flushed to a sorted run. */
  private long lastFlushedBatch;

  /** The memtable that is being written as a run. */
  private Optional<Flush> activeFlush = Optional.empty();

  /** Journal length at which failed maintenance is retried. */
  private long retryAtBytes;

  /**
   * The last delivered arrival number of each link. The journal is retained from the lowest of
   * these numbers.
   */
  private final Map<LinkName, Long> cursorByLink = new TreeMap<>();

  OpenLedger(
      Recovery.RecoveredLedger recovered,
      RunFiles files,
      StoreSettings settings,
      Executor executor,
      Compactor compactor,
      Consumer<String> warnings) {
    this.files = files;
    this.settings = settings;
    this.executor = executor;
    this.compactor = compactor;
    this.warnings = warnings;
    this.tables = recovered.tables();
    this.journal = recovered.journal();
    this.heads = recovered.heads();
    this.quarantine = recovered.quarantine();
    this.holes = new ArrayDeque<>(recovered.holes());
    this.lastFlushedBatch = recovered.lastFlushedBatch();
  }

  Tables tables() {
    return tables;
  }

  Journal journal() {
    return journal;
  }

  HeadsFile heads() {
    return heads;
  }

  Quarantine quarantine() {
    return quarantine;
  }

  List<Run> runs() {
    return tables.cells().runs();
  }

  /** Returns the files that the next start needs. Thread-safe; needs no lock. */
  Stream<Path> filesInUse() {
    return Stream.concat(
        Stream.of(files.folder().format(), journal.activeSegment()),
        runs().stream().flatMap(run -> Stream.of(files.data(run.span()), files.seal(run.span()))));
  }

  void setCursor(LinkName link, long arrival) {
    cursorByLink.put(link, arrival);
  }

  /** Flushes the memtable if it has reached its limit because earlier flushes failed. */
  void makeRoom() throws IOException {
    long unflushed = journal.bytesAfter(lastFlushedBatch);
    long limit = (long) StoreSettings.SEGMENTS_UNFLUSHED_MAX * settings.segmentBytes();
    if (unflushed >= limit
        || tables.cells().memtable().heapBytes() >= HEAP_BYTES_PER_JOURNAL_BYTE * limit) {
      flush();
    }
  }

  /**
   * Runs the maintenance that is due after a batch: flushes the memtable when the segment is full,
   * and installs finished runs and merges. A failure loses nothing and is retried later.
   *
   * @param merge whether a background merge may begin
   */
  void runMaintenance(boolean merge) {
    try {
      if (isRepairUnfinished && journal.bytes() >= retryAtBytes) {
        finishRepair();
      }
      Optional<BatchRange> merged = compactor.pollMergedRun();
      if (merged.isPresent()) {
        replace(merged.get());
      }
      // Each flush waits for the one before, so there are never more than two memtables.
      if (isFull() || activeFlush.filter(Flush::isDone).isPresent()) {
        endFlush();
      }
      if (isFull() && journal.bytes() >= retryAtBytes) {
        beginFlush();
      }
      if (holes.isEmpty()) {
        dropSegments();
      }
      if (merge && holes.isEmpty()) {
        compactor.mergeIfNeeded(runs(), settings.segmentBytes());
      }
    } catch (IOException | DBException | InternalError e) {
      warnings.accept(
          "maintenance of the ledger in %s failed and will be retried; nothing is lost: %s"
              .formatted(files.folder().root(), e.getMessage()));
      retryAtBytes = journal.bytes() + settings.allocationBytes();
    }
  }

  private boolean isFull() {
    return journal.isFull()
        || tables.cells().memtable().heapBytes()
            >= HEAP_BYTES_PER_JOURNAL_BYTE * settings.segmentBytes();
  }

  /**
   * Replaces the damaged files by runs, so that later opens find no damage. Each hole gets an empty
   * run. On a full disk, the maintenance does this once there is room.
   */
  void finishRepair() throws IOException {
    isRepairUnfinished = true;
    if (!files.folder().hasRoomToRepair()) {
      return;
    }
    // Flush the batches after the hole first: once the hole is closed, a journal replay would
    // reject them.
    flush();
    while (!holes.isEmpty()) {
      RunBuilder.build(files, holes.getFirst(), new Memtable());
      install(holes.getFirst(), List.of());
      holes.removeFirst();
    }
    if (quarantine.isDamaged(journal.activeSegment())) {
      return; // The journal could not leave it yet.
    }
    quarantine.finish();
    journal.deleteOldSegments(lastFlushedBatch, Long.MAX_VALUE, 0);
    isRepairUnfinished = false;
  }

  /**
   * Flushes the memtable, unless it is smaller than the minimum run size and there are no runs to
   * merge.
   */
  void flushUnlessSmall() throws IOException {
    if (journal.bytesAfter(lastFlushedBatch) >= RunBuilder.RUN_BYTES_MIN || runs().size() > 1) {
      flush();
    }
  }

  /** Installs the run that a compaction made, if any, and deletes the segments it replaces. */
  void finishCompaction(Optional<BatchRange> mergedRange) throws IOException {
    if (mergedRange.isPresent()) {
      replace(mergedRange.get());
    }
    journal.deleteOldSegments(lastFlushedBatch, lastDeliveredArrival(), settings.backlogBytesMax());
  }

  /** Waits for a flush in progress and closes all files. */
  void close() throws IOException {
    if (activeFlush.isPresent()) {
      try {
        activeFlush.get().join();
      } catch (IOException e) {
        LOG.debug("the last flush failed: {}", e.toString());
      }
    }
    runs().forEach(Run::close);
    try {
      journal.close();
    } finally {
      heads.close();
    }
  }

  /** Writes all unflushed batches as one sorted run and waits for completion. */
  private void flush() throws IOException {
    endFlush();
    beginFlush();
    endFlush();
  }

  private void beginFlush() throws IOException {
    long last = journal.lastBatch();
    if (last > lastFlushedBatch) {
      BatchRange span = new BatchRange(lastFlushedBatch + 1, last);
      journal.rotate(tables.lastArrival());
      Memtable full = tables.cells().beginFlush();
      try {
        activeFlush = Optional.of(Flush.begin(files, span, full, executor));
      } catch (RuntimeException | Error e) {
        tables.cells().undoFlush();
        throw new IOException("the flush could not start: " + e, e);
      }
    }
  }

  private void endFlush() throws IOException {
    if (activeFlush.isEmpty()) {
      return;
    }
    Flush ended = activeFlush.get();
    activeFlush = Optional.empty();
    boolean installed = false;
    try {
      ended.join();
      install(ended.span(), List.of());
      installed = true;
    } finally {
      if (installed) {
        tables.cells().endFlush();
        lastFlushedBatch = ended.span().last();
      } else {
        tables.cells().undoFlush();
      }
    }
  }

  /** Opens a newly sealed run and substitutes it for the replaced runs. */
  private void install(BatchRange span, List<Run> replaced) throws IOException {
    List<Run> runs = new ArrayList<>(runs());
    runs.removeAll(replaced);
    runs.add(Run.open(files, span));
    runs.sort(Comparator.comparing(Run::span));
    tables.cells().replaceRuns(runs);
  }

  /** Installs a merged run and deletes the runs that it replaces. */
  private void replace(BatchRange merged) throws IOException {
    List<Run> parts =
        runs().stream()
            .filter(run -> merged.covers(run.span()) && !merged.equals(run.span()))
            .toList();
    install(merged, parts);
    for (Run run : parts) {
      run.close();
      files.remove(run.span());
    }
  }

  private void dropSegments() throws IOException {
    List<Run> runs = runs();
    int unbacked = runs.size() - StoreSettings.RUNS_BACKED_BY_JOURNAL;
    if (unbacked > 0) {
      journal.deleteOldSegments(
          runs.get(unbacked - 1).span().last(), lastDeliveredArrival(), settings.backlogBytesMax());
    }
  }

  /** The last arrival that every link has delivered. */
  private long lastDeliveredArrival() {
    return cursorByLink.values().stream().mapToLong(Long::longValue).min().orElse(Long.MAX_VALUE);
  }
}
