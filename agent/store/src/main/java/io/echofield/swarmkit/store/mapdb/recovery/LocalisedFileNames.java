package io.echofield.swarmkit.store.mapdb.recovery;

import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.disk.StoreFolder;
import io.echofield.swarmkit.store.mapdb.journal.SegmentReader;
import io.echofield.swarmkit.store.mapdb.recovery.NumberedFile.Kind;
import io.echofield.swarmkit.wire.WriteWire;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renames store files whose names contain non-ASCII digits.
 *
 * <p>Releases 4e193fa and dfc1163a wrote such names in locales with their own digits, and then did
 * not find the files at the next start. Each start began a new journal beside the original one and
 * overwrote that of the previous start. The names alone therefore do not show which files belong
 * together: those of the original journal are kept, and all others are left to {@link
 * LaterJournals}. Damaged files stay for {@link RunChain}. Single-use and not thread-safe.
 */
public final class LocalisedFileNames {
  private static final Logger LOG = LoggerFactory.getLogger(LocalisedFileNames.class);

  private final StoreFolder folder;
  private final WriteWire batchCodec;
  private final List<NumberedFile> allFiles;
  private final Set<NumberedFile> originalFiles = new LinkedHashSet<>();

  private LocalisedFileNames(StoreFolder folder, EntryCodec entryCodec) throws IOException {
    this.folder = folder;
    this.batchCodec = new WriteWire(entryCodec);
    this.allFiles = NumberedFile.list(folder);
  }

  /** Whether any store file has non-ASCII digits in its name. */
  public static boolean existIn(StoreFolder folder) throws IOException {
    return NumberedFile.list(folder).stream().anyMatch(NumberedFile::hasNonAsciiDigits);
  }

  /**
   * Renames files whose names contain non-ASCII digits. If interrupted, the next call completes the
   * work.
   */
  public static void correct(StoreFolder folder, EntryCodec entryCodec)
      throws IOException, StoreException {
    if (existIn(folder)) {
      new LocalisedFileNames(folder, entryCodec).correct();
      LOG.info("store folder={} names=corrected", folder.root());
    }
  }

  private void correct() throws IOException, StoreException {
    long nextBatch = keepRuns();
    // Each flush starts a new journal segment, so some segment must start right after the last run.
    chains().stream()
        .filter(chain -> chain.files().stream().anyMatch(file -> file.firstBatch() == nextBatch))
        .max(Comparator.comparingLong(Chain::nextBatch))
        .ifPresent(chain -> originalFiles.addAll(chain.files()));
    // Move the other files first: they may occupy the original journal's names, and that journal
    // must be found again after an interruption.
    for (NumberedFile file : allFiles) {
      if (!originalFiles.contains(file)) {
        LaterJournals.markForMerge(folder, file);
      }
    }
    folder.forceSubfolders();
    for (NumberedFile file : originalFiles) {
      if (file.hasNonAsciiDigits()) {
        file.rename(folder, file.asciiName());
      }
    }
    folder.forceSubfolders();
  }

  /**
   * Keeps the contiguous runs that start at the first batch; returns the number of the next batch.
   */
  private long keepRuns() {
    long nextBatch = 1;
    Optional<NumberedFile> run = longestRun(nextBatch);
    while (run.isPresent()) {
      NumberedFile data = run.get();
      originalFiles.add(data);
      sealOf(data).ifPresent(originalFiles::add);
      nextBatch = data.lastBatch() + 1;
      run = longestRun(nextBatch);
    }
    return nextBatch;
  }

  private Optional<NumberedFile> longestRun(long first) {
    return allFiles.stream()
        .filter(file -> file.kind() == Kind.DATA && file.firstBatch() == first)
        .filter(file -> !beginsLaterJournal(file))
        .max(Comparator.comparingLong(NumberedFile::lastBatch));
  }

  /**
   * Whether a run is the empty placeholder for batch 1, written by a start that found no journal.
   */
  private boolean beginsLaterJournal(NumberedFile run) {
    return run.lastBatch() == 1
        && allFiles.stream()
            .anyMatch(file -> file.firstBatch() == 1 && (file.isSegment() || file.lastBatch() > 1));
  }

  /**
   * Returns a run's checksum file, preferring one with the same kind of digits. They differ after
   * an interrupted rename.
   */
  private Optional<NumberedFile> sealOf(NumberedFile run) {
    return allFiles.stream()
        .filter(file -> file.kind() == Kind.SEAL)
        .filter(
            seal -> seal.firstBatch() == run.firstBatch() && seal.lastBatch() == run.lastBatch())
        .max(Comparator.comparing(seal -> seal.hasNonAsciiDigits() == run.hasNonAsciiDigits()));
  }

  /**
   * A sequence of consecutive journal segments.
   *
   * @param nextBatch the number of the batch that follows the segments
   * @param arrivals the last arrival number in the segments; -1 if unknown because of damage
   */
  private record Chain(List<NumberedFile> files, long nextBatch, long arrivals) {
    boolean continuesWith(NumberedFile segment, SegmentReader.ReadResult end) {
      return nextBatch == segment.firstBatch()
          && files.getLast().firstBatch() < segment.firstBatch()
          && (arrivals == -1 || end.offset() == 0 || arrivals == end.arrivalsBefore());
    }
  }

  /** Groups the segments into journals, in which batch and arrival numbers are consecutive. */
  private List<Chain> chains() throws IOException, StoreException {
    List<NumberedFile> segments =
        allFiles.stream()
            .filter(file -> file.isSegment())
            .sorted(Comparator.comparingLong(NumberedFile::firstBatch))
            .toList();
    List<Chain> chains = new ArrayList<>();
    for (NumberedFile segment : segments) {
      long[] arrivals = {0};
      SegmentReader.ReadResult end =
          segment.read(
              folder,
              batchCodec,
              write -> {
                if (write instanceof Write.Append append) {
                  arrivals[0] = append.stored().arrival();
                }
              });
      Optional<Chain> before =
          chains.stream().filter(chain -> chain.continuesWith(segment, end)).findFirst();
      List<NumberedFile> files = new ArrayList<>();
      before.ifPresent(chain -> files.addAll(chain.files()));
      files.add(segment);
      before.ifPresent(chains::remove);
      boolean damaged = end.offset() == 0 || end.laterBatch() > 0;
      chains.add(
          new Chain(
              files,
              Math.max(end.nextBatch(), end.laterBatch() + 1),
              damaged ? -1 : Math.max(end.arrivalsBefore(), arrivals[0])));
    }
    return chains;
  }
}
