package io.echofield.swarmkit.store.mapdb.recovery;

import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.cell.Memtable;
import io.echofield.swarmkit.store.mapdb.disk.NoSpaceException;
import io.echofield.swarmkit.store.mapdb.disk.StoreFolder;
import io.echofield.swarmkit.store.mapdb.journal.Journal;
import io.echofield.swarmkit.store.mapdb.journal.SegmentReader;
import io.echofield.swarmkit.store.mapdb.run.BatchRange;
import io.echofield.swarmkit.store.mapdb.run.LayeredCells;
import io.echofield.swarmkit.store.mapdb.run.Run;
import io.echofield.swarmkit.store.mapdb.run.RunBuilder;
import io.echofield.swarmkit.store.mapdb.run.RunFiles;
import io.echofield.swarmkit.store.mapdb.run.Scrubber;
import io.echofield.swarmkit.store.mapdb.table.Tables;
import io.echofield.swarmkit.store.mapdb.table.WriteBatch;
import io.echofield.swarmkit.wire.WriteWire;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The contiguous sequence of intact sorted runs, starting at the first batch.
 *
 * <p>A run that does not match its checksum file (seal) is corrected if one flipped bit explains
 * the difference. Otherwise it is quarantined, and replaced by the runs that it was merged from or
 * by the journal. If neither exists any more, its batches are missing: a hole. Not thread-safe.
 */
public final class RunChain {
  private static final DateTimeFormatter QUARANTINE_SUFFIX_FORMAT =
      DateTimeFormatter.ofPattern(
              "'" + RunFiles.QUARANTINE_MARKER + "'yyyyMMdd'T'HHmmss'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private final StoreFolder folder;
  private final RunFiles files;
  private final EntryCodec entryCodec;
  private final WriteWire batchCodec;
  private final Scrubber scrubber;
  private final Consumer<String> warnings;

  private final List<Run> runs = new ArrayList<>();
  private final List<BatchRange> intactRanges = new ArrayList<>();
  private final List<BatchRange> damagedRanges = new ArrayList<>();
  private final List<BatchRange> holes = new ArrayList<>();
  private long nextBatch = 1;

  public RunChain(
      StoreFolder folder, EntryCodec entryCodec, Scrubber scrubber, Consumer<String> warnings) {
    this.folder = folder;
    this.files = new RunFiles(folder);
    this.entryCodec = entryCodec;
    this.batchCodec = new WriteWire(entryCodec);
    this.scrubber = scrubber;
    this.warnings = warnings;
  }

  /** Finds and opens the runs; deletes or quarantines the others. */
  public void build() throws IOException, StoreException {
    files.removeTemporary();
    List<BatchRange> sealed = files.listSealed();
    boolean more = true;
    while (more) {
      Optional<BatchRange> following = nextIntactRun(sealed);
      if (following.isPresent()) {
        add(following.get());
      } else {
        more = bridgeGap(sealed);
      }
    }
    for (BatchRange span : sealed) {
      if (damagedRanges.contains(span) && holes.stream().anyMatch(span::covers)) {
        files.quarantine(span, quarantineSuffix());
      } else if (!intactRanges.contains(span)) {
        files.remove(span);
      }
    }
  }

  /** The open runs, oldest first. */
  public List<Run> runs() {
    return runs;
  }

  /** Missing batches, in ascending order. */
  public List<BatchRange> holes() {
    return holes;
  }

  boolean foundDamage() {
    return !damagedRanges.isEmpty() || !holes.isEmpty();
  }

  /** The first batch after the runs and holes. */
  public long nextBatch() {
    return nextBatch;
  }

  /** Marks the batches between the end of the chain and {@code batch} as missing. */
  public void markMissingBefore(long batch) {
    holes.add(new BatchRange(nextBatch, batch - 1));
    nextBatch = batch;
  }

  /**
   * Deletes unsealed runs. A run that exactly matches a range of missing batches is quarantined
   * instead, because it may only have lost its checksum file.
   */
  void clearUnsealed() throws IOException {
    for (BatchRange span : files.listUnsealed()) {
      if (holes.stream().anyMatch(span::overlaps)) {
        files.quarantine(span, quarantineSuffix());
      } else {
        folder.disk().delete(files.data(span));
      }
    }
  }

  /** How to treat writes that refer to missing batches. */
  public WriteBatch.InvalidWritePolicy invalidWritePolicy() {
    return holes.isEmpty()
        ? WriteBatch.InvalidWritePolicy.REFUSE
        : WriteBatch.InvalidWritePolicy.SKIP;
  }

  /** Adds a run whose checksums were verified. */
  public void add(BatchRange span) throws IOException {
    runs.add(Run.open(files, span));
    intactRanges.add(span);
    nextBatch = span.last() + 1;
  }

  public void close() {
    runs.forEach(Run::close);
  }

  /** Returns the timestamped suffix for a file that is quarantined now. */
  public static String quarantineSuffix() {
    return QUARANTINE_SUFFIX_FORMAT.format(Instant.now());
  }

  /** Returns the longest intact run that starts with the next batch. */
  private Optional<BatchRange> nextIntactRun(List<BatchRange> sealed) throws IOException {
    for (BatchRange span : sealed) {
      if (span.first() == nextBatch && !damagedRanges.contains(span)) {
        Optional<String> fault = scrubber.checkRun(files, span);
        if (fault.isEmpty()) {
          return Optional.of(span);
        }
        damagedRanges.add(span);
        warnings.accept("%s is damaged: %s".formatted(files.data(span), fault.get()));
      }
    }
    return Optional.empty();
  }

  /**
   * Bridges a damaged or missing run by rebuilding it from the journal, or else by recording a
   * hole.
   *
   * @return false if there are no later batches
   */
  private boolean bridgeGap(List<BatchRange> sealed) throws IOException, StoreException {
    long last = 0;
    for (BatchRange span : damagedRanges) {
      if (span.first() <= nextBatch) {
        last = Math.max(last, span.last());
      }
    }
    for (BatchRange span : sealed) {
      if (span.first() > nextBatch && (last < nextBatch || span.first() <= last)) {
        last = span.first() - 1;
        break;
      }
    }
    if (last < nextBatch) {
      return false;
    }
    BatchRange missing = new BatchRange(nextBatch, last);
    if (isInJournal(missing)) {
      try {
        rebuildFromJournal(missing);
      } catch (NoSpaceException e) {
        markMissingBefore(last + 1);
      }
    } else {
      markMissingBefore(last + 1);
    }
    return true;
  }

  private boolean isInJournal(BatchRange missing) throws IOException, StoreException {
    long expected = missing.first();
    for (Path segment : Journal.segments(folder)) {
      long first = Journal.firstBatchOf(segment);
      if (first <= expected && expected <= missing.last()) {
        SegmentReader.ReadResult end =
            SegmentReader.read(segment, scrubber, (number, payload) -> {});
        expected = Math.max(expected, end.nextBatch());
      }
    }
    return expected > missing.last();
  }

  /** Builds a run from each segment that has some of these batches. */
  private void rebuildFromJournal(BatchRange missing) throws IOException, StoreException {
    for (Path segment : Journal.segments(folder)) {
      Tables tables = new Tables(new LayeredCells(new Memtable(), runs), entryCodec);
      Replay replay = new Replay(folder, batchCodec, tables, invalidWritePolicy());
      long first = nextBatch;
      long[] last = {0};
      SegmentReader.read(
          segment,
          scrubber,
          (number, payload) -> {
            if (number >= first && number <= missing.last()) {
              replay.batch(number, payload);
              last[0] = number;
            }
          });
      if (last[0] > 0) {
        BatchRange span = new BatchRange(first, last[0]);
        RunBuilder.build(files, span, tables.cells().memtable());
        add(span);
      }
    }
    warnings.accept(
        Texts.format(
            "batches %d to %d of the ledger were rebuilt from the journal",
            missing.first(), missing.last()));
  }
}
