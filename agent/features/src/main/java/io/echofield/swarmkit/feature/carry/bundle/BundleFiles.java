package io.echofield.swarmkit.feature.carry.bundle;

import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.SeqRanges;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.store.Progress;
import io.echofield.swarmkit.wire.BundleManifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/**
 * Writes ledger entries to bundle files, and starts a new file whenever one reaches {@code
 * volumeBytesMax}. Not thread-safe.
 */
public final class BundleFiles {
  /** The folder in which inboxes exchange files. */
  public static final String FOLDER = MediumFinder.FOLDER;

  /** Maximum file size on FAT, minus room for the file's trailer. */
  public static final long FAT_BYTES_MAX = (4L << 30) - (1L << 20);

  /** Minimum volume size; the file's trailer must fit. */
  public static final long VOLUME_BYTES_MIN = 1L << 20;

  private final BundleAuthor author;
  private final LedgerSource ledger;
  private final long volumeBytesMax;
  private final Progress progress;

  public BundleFiles(
      BundleAuthor author, LedgerSource ledger, long volumeBytesMax, Progress progress) {
    this.author = author;
    this.ledger = ledger;
    this.volumeBytesMax = volumeBytesMax;
    this.progress = progress;
  }

  /** The files that were written, all of them safely on the medium. */
  public record WriteResult(List<Path> files, long entries, long bytes) {}

  /**
   * Returns the path of an export volume. For example, the second volume ends in {@code .2}.
   *
   * @param number the volume number, starting at 1
   */
  public static Path volume(Path first, int number) {
    return number == 1 ? first : first.resolveSibling(first.getFileName() + "." + number);
  }

  /** Whether the file name is that of an inbox file rather than an export. */
  public static boolean isInboxFile(Path file) {
    return BundleIndex.NAME.matcher(file.getFileName().toString()).matches();
  }

  /**
   * Writes the entries with these arrival numbers, and the heads of all logs.
   *
   * @param names returns the name of each file, numbered from 1; existing files are replaced
   * @throws IOException if the medium is full, was removed, or fails; finished files stay
   */
  public WriteResult write(SeqRanges arrivals, IntFunction<Path> names) throws IOException {
    List<LogState> logs = ledger.logs();
    long total = arrivals.countTo(arrivals.max());
    long forgotten = ledger.forgottenEntries();
    if (forgotten > 0) {
      total = Math.min(total, logs.stream().mapToLong(LogState::count).sum() - forgotten);
    }
    long entries = 0;
    long bytes = 0;
    List<Path> files = new ArrayList<>();
    files.add(names.apply(1));
    BundleVolume volume = openVolume(files, total);
    try {
      for (SeqRanges.Range range : arrivals.ranges()) {
        long last = range.from() - 1;
        while (last < range.to()) {
          List<StoredEntry> page = ledger.entriesAfter(last);
          if (page.isEmpty()) {
            break;
          }
          for (StoredEntry stored : page) {
            last = stored.arrival();
            if (last > range.to()) {
              break;
            }
            if (volume.bytes() >= volumeBytesMax) {
              bytes += volume.finish(true);
              files.add(names.apply(files.size() + 1));
              volume = openVolume(files, total);
            }
            volume.add(stored.entry());
            entries++;
          }
          progress.report("writing entries", entries, total);
        }
      }
      HeadsWriter.write(volume.bundle(), logs);
      progress.report("finishing the file", total, total);
      bytes += volume.finish(false);
    } finally {
      volume.close();
    }
    return new WriteResult(files, entries, bytes);
  }

  private BundleVolume openVolume(List<Path> files, long total) throws IOException {
    HybridTime now = HybridTime.ofWall(System.currentTimeMillis());
    return new BundleVolume(
        files.getLast(),
        author,
        new BundleManifest(author.signer().author(), now, total, files.size(), author.name()));
  }

  /** Removes leftover volumes of an earlier, larger export. */
  public static void removeExtraVolumes(Path first, int volumes) throws IOException {
    for (int number = volumes + 1; Files.deleteIfExists(volume(first, number)); number++) {
      // The loop condition deletes volumes until one is missing.
    }
  }
}
