package io.echofield.swarmkit.store.mapdb.recovery;

import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.cell.Memtable;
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
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("'" + RunFiles.QUARANTINED + "'yyyyMMdd'T'HHmmss'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private final StoreFolder folder;
  private final RunFiles files;
  private final EntryCodec entries;
  private final WriteWire batches;
  private final Scrubber scrubber;
  private final Consumer<String> notices;

  private final List<Run> runs = new ArrayList<>();
  private final List<BatchRange> good = new ArrayList<>();
  private final List<BatchRange> damaged = new ArrayList<>();
  private final List<BatchRange> holes = new ArrayList<>();
  private long next = 1;

  public RunChain(
      StoreFolder folder, EntryCodec entries, Scrubber scrubber, Consumer<String> notices) {
    this.folder = folder;
    this.files = new RunFiles(folder);
    this.entries = entries;
    this.batches = new WriteWire(entries);
    this.scrubber = scrubber;
    this.notices = notices;
  }

  /** Finds and opens the runs; deletes or quarantines the others. */
  public void build() throws IOException, StoreException {
    files.removeTemporary();
    List<BatchRange> sealed = files.sealed();
    boolean more = true;
    while (more) {
      Optional<BatchRange> following = following(sealed);
      if (following.isPresent()) {
        add(following.get());
      } else {
        more = bridge(sealed);
      }
    }
    for (BatchRange span : sealed) {
      if (damaged.contains(span) && holes.stream().anyMatch(span::covers)) {
        files.quarantine(span, ending());
      } else if (!good.contains(span)) {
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

  /** The first batch after the runs and holes. */
  public long next() {
    return next;
  }

  /** Marks the batches before this one as missing. */
  public void missingUntil(long batch) {
    holes.add(new BatchRange(next, batch - 1));
    next = batch;
  }

  /**
   * Deletes unfinished runs. If exactly their batches are missing, quarantines them instead: such a
   * run may only have lost its seal.
   */
  void clearUnsealed() throws IOException {
    for (BatchRange span : files.unsealed()) {
      if (holes.stream().anyMatch(span::overlaps)) {
        files.quarantine(span, ending());
      } else {
        folder.disk().delete(files.data(span));
      }
    }
  }

  /** How to treat writes that refer to missing batches. */
  public WriteBatch.Mistakes mistakes() {
    return holes.isEmpty() ? WriteBatch.Mistakes.REFUSE : WriteBatch.Mistakes.LEAVE_OUT;
  }

  /** Adds a run whose checksums were verified. */
  public void add(BatchRange span) throws IOException {
    runs.add(Run.open(files, span));
    good.add(span);
    next = span.last() + 1;
  }

  public void close() {
    runs.forEach(Run::close);
  }

  /** Returns the timestamped suffix for a file that is quarantined now. */
  public static String ending() {
    return TIME.format(Instant.now());
  }

  /** Returns the longest intact run that starts with the next batch. */
  private Optional<BatchRange> following(List<BatchRange> sealed) throws IOException {
    for (BatchRange span : sealed) {
      if (span.first() == next && !damaged.contains(span)) {
        Optional<String> fault = scrubber.inRun(files, span);
        if (fault.isEmpty()) {
          return Optional.of(span);
        }
        damaged.add(span);
        notices.accept("%s is damaged: %s".formatted(files.data(span), fault.get()));
      }
    }
    return Optional.empty();
  }

  /**
   * Continues after a damaged or missing run: with the journal, or with a hole.
   *
   * @return false if there are no later batches
   */
  private boolean bridge(List<BatchRange> sealed) throws IOException, StoreException {
    long last = 0;
    for (BatchRange span : damaged) {
      if (span.first() <= next) {
        last = Math.max(last, span.last());
      }
    }
    for (BatchRange span : sealed) {
      if (span.first() > next && (last < next || span.first() <= last)) {
        last = span.first() - 1;
        break;
      }
    }
    if (last < next) {
      return false;
    }
    BatchRange missing = new BatchRange(next, last);
    if (isInJournal(missing)) {
      fromJournal(missing);
    } else {
      missingUntil(last + 1);
    }
    return true;
  }

  private boolean isInJournal(BatchRange missing) throws IOException, StoreException {
    long expected = missing.first();
    for (Path segment : Journal.segments(folder)) {
      long first = Journal.firstBatchOf(segment);
      if (first <= expected && expected <= missing.last()) {
        SegmentReader.End end =
            SegmentReader.read(folder.disk(), segment, scrubber, (number, payload) -> {});
        expected = Math.max(expected, end.nextBatch());
      }
    }
    return expected > missing.last();
  }

  /** Builds a run from each segment that has some of these batches. */
  private void fromJournal(BatchRange missing) throws IOException, StoreException {
    for (Path segment : Journal.segments(folder)) {
      Tables tables = new Tables(new LayeredCells(new Memtable(), runs), entries);
      Replay replay = new Replay(folder, batches, tables, mistakes());
      long first = next;
      long[] last = {0};
      SegmentReader.read(
          folder.disk(),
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
    notices.accept(
        Texts.format(
            "batches %d to %d of the ledger were rebuilt from the journal",
            missing.first(), missing.last()));
  }
}
