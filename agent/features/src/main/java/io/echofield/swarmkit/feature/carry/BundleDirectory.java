package io.echofield.swarmkit.feature.carry;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SeqRanges;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.feature.carry.BundleCache.Content;
import io.echofield.swarmkit.feature.carry.BundleCache.Quality;
import io.echofield.swarmkit.feature.carry.BundleIndex.Place;
import io.echofield.swarmkit.link.drop.SharedPermissions;
import io.echofield.swarmkit.machine.FolderListing;
import io.echofield.swarmkit.store.FolderSync;
import io.echofield.swarmkit.store.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the swarm's files on a removable medium. Together they contain every entry of all nodes
 * that visited it, so that each node finds all entries that it lacks. A node only writes and
 * removes its own files. Not thread-safe.
 */
final class BundleDirectory {
  private static final Logger LOG = LoggerFactory.getLogger(BundleDirectory.class);
  private static final int KEY_DIGITS = 8;

  // Set at construction.

  private final BundleAuthor maker;
  private final LedgerSource stock;
  private final Progress progress;
  private final String ownKey;
  private final BundleIndex files;
  private final BooleanSupplier encrypts;

  /** Creates a directory. {@code memory} is shared by all media of this node. */
  BundleDirectory(
      BundleAuthor maker,
      LedgerSource stock,
      BundleImporter taker,
      BundleCache memory,
      BooleanSupplier encrypts,
      Progress progress) {
    this.encrypts = encrypts;

    this.maker = maker;
    this.stock = stock;
    this.progress = progress;
    this.ownKey = maker.signer().author().toString().substring(0, KEY_DIGITS);
    this.files = new BundleIndex(ownKey, taker, memory);
  }

  /** Returns the files on the medium. */
  BundleIndex files() {
    return files;
  }

  /**
   * Returns whether the medium lacks entries of this node, or does not show other nodes that it has
   * them.
   *
   * @param arrivals the number of entries of this node
   * @param headsNow a hash of this node's log heads
   */
  boolean lacks(long arrivals, Bytes headsNow) {
    return files.own().stream().noneMatch(place -> files.content(place).heads().equals(headsNow))
        || files.own().stream().anyMatch(this::mustBeReplaced)
        || !Ranges.rest(files.arrivals(files.all()), arrivals).ranges().isEmpty();
  }

  /**
   * Writes the missing entries. Own files that are not much larger are merged into the new one,
   * which keeps the number of files small without rewriting any file too often.
   *
   * @return the number of bytes written
   */
  long leave(MediumFinder.Medium medium, long arrivals, Bytes headsNow) throws IOException {
    Path folder = medium.folder();
    makeFolder(medium);
    removeUnfinished(folder);
    List<Place> own = new ArrayList<>(files.own());
    own.sort(Comparator.comparingLong(place -> files.content(place).entries()));
    List<Place> stay = new ArrayList<>(files.all());
    List<Place> old = new ArrayList<>();
    SeqRanges missing = Ranges.rest(files.arrivals(stay), arrivals);
    for (Place place : own) {
      Content content = files.content(place);
      boolean small = content.entries() <= 2 * missing.countTo(missing.max());
      // A file from this node's former swarm may be needed there.
      if (mustBeReplaced(place) || (small && content.is(Quality.GOOD))) {
        stay.remove(place);
        old.add(place);
        missing = Ranges.rest(files.arrivals(stay), arrivals);
      }
    }
    long number = own.stream().mapToLong(Place::number).max().orElse(0);
    boolean encrypted = encrypts.getAsBoolean();
    BundleFiles.Written written =
        new BundleFiles(maker, stock, BundleFiles.FAT_BYTES_MAX, progress)
            .write(missing, volume -> folder.resolve(name(number + volume)));
    requireThere(medium, folder);
    for (Path file : written.files()) {
      SharedPermissions.showFile(file);
    }
    for (Place place : old) {
      Files.deleteIfExists(folder.resolve(place.name()));
      files.remove(place);
    }
    FolderSync.force(folder);
    files.add(written, missing, headsNow, encrypted);
    LOG.info("left={} entries={} bytes={}", written.files(), written.entries(), written.bytes());
    return written.bytes();
  }

  /** Whether a file written by this node is damaged, or predates the swarm's encryption. */
  private boolean mustBeReplaced(Place place) {
    Content content = files.content(place);
    return content.is(Quality.DAMAGED)
        || (content.is(Quality.GOOD) && !content.encrypted() && encrypts.getAsBoolean());
  }

  private String name(long number) {
    return Texts.format("%s-%s.%d.bundle", maker.name(), ownKey, number);
  }

  private static void makeFolder(MediumFinder.Medium medium) throws IOException {
    Path folder = medium.folder();
    if (Files.notExists(folder, LinkOption.NOFOLLOW_LINKS)) {
      Files.createDirectory(folder);
      if (!medium.holds(folder)) {
        Files.delete(folder);
      }
      requireThere(medium, folder);
      SharedPermissions.share(folder);
      FolderSync.force(medium.place());
    }
    if (!Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
      throw new IOException(folder + " is not a folder");
    }
  }

  private static void requireThere(MediumFinder.Medium medium, Path folder) throws IOException {
    if (!Files.isDirectory(folder) || !medium.holds(folder)) {
      throw new IOException("it was removed");
    }
  }

  /** Removes unfinished files of this node; no other process uses these names. */
  private void removeUnfinished(Path folder) throws IOException {
    for (Path file : FolderListing.of(folder, ".*-" + ownKey + ".*.bundle.tmp")) {
      Files.deleteIfExists(file);
    }
  }
}
