package io.echofield.swarmkit.store.mapdb;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.store.mapdb.cell.Memtable;
import io.echofield.swarmkit.store.mapdb.journal.Journal;
import io.echofield.swarmkit.store.mapdb.journal.StoreSettings;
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
import java.util.ArrayList;
import java.util.Comparator;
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
  private static final long HEAP_A_JOURNAL_BYTE = 5;

  // Set at construction.
  private final RunFiles files;
  private final StoreSettings settings;
  private final Executor background;
  private final Compactor compactor;
  private final Consumer<String> notices;
  private final Tables tables;
  private final Journal journal;

  /** The last batch that is in a run. */
  private long flushed;

  /** The memtable that is being written as a run. */
  private Optional<Flush> flush = Optional.empty();

  /** Journal length at which failed maintenance is retried. */
  private long retryAtBytes;

  /** The last arrival delivered on each link; the journal is kept from the lowest one on. */
  private final Map<LinkName, Long> cursors = new TreeMap<>();

  OpenLedger(
      Recovery.Recovered recovered,
      RunFiles files,
      StoreSettings settings,
      Executor background,
      Compactor compactor,
      Consumer<String> notices) {
    this.files = files;
    this.settings = settings;
    this.background = background;
    this.compactor = compactor;
    this.notices = notices;
    this.tables = recovered.tables();
    this.journal = recovered.journal();
    this.flushed = recovered.flushed();
  }

  Tables tables() {
    return tables;
  }

  Journal journal() {
    return journal;
  }

  List<Run> runs() {
    return tables.cells().runs();
  }

  /** Returns the files that the next start needs. Thread-safe; needs no lock. */
  Stream<Path> filesInUse() {
    return Stream.concat(
        Stream.of(files.folder().format(), journal.current()),
        runs().stream().flatMap(run -> Stream.of(files.data(run.span()), files.seal(run.span()))));
  }

  void setCursor(LinkName link, long arrival) {
    cursors.put(link, arrival);
  }

  /** Flushes the memtable if it has reached its limit because earlier flushes failed. */
  void makeRoom() throws IOException {
    long unflushed = journal.bytesAfter(flushed);
    long limit = (long) StoreSettings.SEGMENTS_UNFLUSHED_MAX * settings.segmentBytes();
    if (unflushed >= limit
        || tables.cells().memtable().heapBytes() >= HEAP_A_JOURNAL_BYTE * limit) {
      flush();
    }
  }

  /**
   * Runs the maintenance that is due after a batch: flushes the memtable when the segment is full,
   * and installs finished runs and merges. A failure loses nothing and is retried later.
   *
   * @param merge whether a background merge may begin
   */
  void tidy(boolean merge) {
    try {
      Optional<BatchRange> merged = compactor.finished();
      if (merged.isPresent()) {
        replace(merged.get());
      }
      // Each flush waits for the one before, so there are never more than two memtables.
      if (isFull() || flush.filter(Flush::isDone).isPresent()) {
        endFlush();
      }
      if (isFull() && journal.bytes() >= retryAtBytes) {
        beginFlush();
      }
      dropSegments();
      if (merge) {
        compactor.consider(runs(), settings.segmentBytes());
      }
    } catch (IOException | DBException | InternalError e) {
      notices.accept(
          "maintenance of the ledger in %s failed and will be retried; nothing is lost: %s"
              .formatted(files.folder().root(), e.getMessage()));
      retryAtBytes = journal.bytes() + settings.allocationBytes();
    }
  }

  private boolean isFull() {
    return journal.full()
        || tables.cells().memtable().heapBytes() >= HEAP_A_JOURNAL_BYTE * settings.segmentBytes();
  }

  /** Writes an empty run for each range of lost batches, so that later opens do not report it. */
  void closeHoles(List<BatchRange> holes) throws IOException {
    // Later batches were applied despite the loss. They must be in a run before the hole is closed:
    // without a known hole, a replay would refuse them.
    flush();
    for (BatchRange hole : holes) {
      RunBuilder.build(files, hole, new Memtable());
      install(hole, List.of());
    }
    journal.drop(flushed, Long.MAX_VALUE, 0);
  }

  /**
   * Flushes the memtable, unless it is smaller than the minimum run size and there are no runs to
   * merge.
   */
  void flushUnlessSmall() throws IOException {
    if (journal.bytesAfter(flushed) >= RunBuilder.LEAST_BYTES || runs().size() > 1) {
      flush();
    }
  }

  /** Installs the run that a compaction made, if any, and deletes the segments it replaces. */
  void endCompacting(Optional<BatchRange> whole) throws IOException {
    if (whole.isPresent()) {
      replace(whole.get());
    }
    journal.drop(flushed, delivered(), settings.backlogBytesMax());
  }

  /** Waits for a flush in progress and closes all files. */
  void close() throws IOException {
    if (flush.isPresent()) {
      try {
        flush.get().join();
      } catch (IOException e) {
        LOG.debug("the last flush failed: {}", e.toString());
      }
    }
    runs().forEach(Run::close);
    journal.close();
  }

  /** Writes all batches that are in no run yet as one, and waits for it. */
  private void flush() throws IOException {
    endFlush();
    beginFlush();
    endFlush();
  }

  private void beginFlush() throws IOException {
    long last = journal.lastBatch();
    if (last > flushed) {
      BatchRange span = new BatchRange(flushed + 1, last);
      journal.rotate(tables.lastArrival());
      Memtable full = tables.cells().beginFlush();
      try {
        flush = Optional.of(Flush.begin(files, span, full, background));
      } catch (RuntimeException | Error e) {
        tables.cells().undoFlush();
        throw new IOException("the flush could not start: " + e, e);
      }
    }
  }

  private void endFlush() throws IOException {
    if (flush.isEmpty()) {
      return;
    }
    Flush ended = flush.get();
    flush = Optional.empty();
    boolean installed = false;
    try {
      ended.join();
      install(ended.span(), List.of());
      installed = true;
    } finally {
      if (installed) {
        tables.cells().endFlush();
        flushed = ended.span().last();
      } else {
        tables.cells().undoFlush();
      }
    }
  }

  /** Opens a run that was just sealed and reads it from now on, in place of the replaced ones. */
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
      journal.drop(runs.get(unbacked - 1).span().last(), delivered(), settings.backlogBytesMax());
    }
  }

  /** The last arrival that every link has delivered. */
  private long delivered() {
    return cursors.values().stream().mapToLong(Long::longValue).min().orElse(Long.MAX_VALUE);
  }
}
