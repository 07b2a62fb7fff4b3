package io.echofield.swarmkit.feature.carry.bundle;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SeqRanges;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.feature.carry.bundle.BundleCache.Content;
import io.echofield.swarmkit.feature.carry.bundle.BundleCache.Quality;
import io.echofield.swarmkit.feature.carry.bundle.BundleIndex.FileName;
import io.echofield.swarmkit.link.drop.SharedPermissions;
import io.echofield.swarmkit.machine.FolderListing;
import io.echofield.swarmkit.store.FolderSync;
import io.echofield.swarmkit.store.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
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
public final class BundleDirectory {
  private static final Logger LOG = LoggerFactory.getLogger(BundleDirectory.class);
  private static final int KEY_DIGITS = 8;

  // Set at construction.

  private final BundleAuthor author;
  private final LedgerSource ledger;
  private final Progress progress;
  private final String ownKeyPrefix;
  private final BundleIndex files;
  private final BooleanSupplier encryptionEnabled;

  /** Creates a directory. {@code cache} is shared by all media of this node. */
  public BundleDirectory(
      BundleAuthor author,
      LedgerSource ledger,
      BundleImporter importer,
      BundleCache cache,
      BooleanSupplier encryptionEnabled,
      Progress progress) {
    this.encryptionEnabled = encryptionEnabled;

    this.author = author;
    this.ledger = ledger;
    this.progress = progress;
    this.ownKeyPrefix = author.signer().author().toString().substring(0, KEY_DIGITS);
    this.files = new BundleIndex(ownKeyPrefix, importer, cache);
  }

  /** Returns the files on the medium. */
  public BundleIndex files() {
    return files;
  }

  /**
   * Whether the medium lacks some of this node's entries, or an up-to-date record of which entries
   * this node has.
   *
   * @param arrivals the number of entries of this node
   * @param headsNow a hash of this node's log heads
   */
  public boolean needsUpdate(long arrivals, Bytes headsNow) {
    return files.ownFiles().stream()
            .noneMatch(fileName -> files.content(fileName).heads().equals(headsNow))
        || files.ownFiles().stream().anyMatch(this::mustBeReplaced)
        || !Ranges.complement(files.arrivals(files.all()), arrivals).ranges().isEmpty();
  }

  /**
   * Writes the missing entries. This node's existing files are merged into the new file unless they
   * are much larger, which keeps the number of files small without rewriting any file too often.
   *
   * @return the number of bytes written
   */
  public long writeMissing(MediumFinder.Medium medium, long arrivals, Bytes headsNow)
      throws IOException {
    Path folder = medium.folder();
    makeFolder(medium);
    removeUnfinished(folder);
    List<FileName> own = new ArrayList<>(files.ownFiles());
    own.sort(Comparator.comparingLong(fileName -> files.content(fileName).entries()));
    List<FileName> retained = new ArrayList<>(files.all());
    List<FileName> old = new ArrayList<>();
    SeqRanges missing = Ranges.complement(files.arrivals(retained), arrivals);
    for (FileName fileName : own) {
      Content content = files.content(fileName);
      boolean small = content.entries() <= 2 * missing.countTo(missing.max());
      // Keep files from this node's former swarm, which may still need them.
      if (mustBeReplaced(fileName) || (small && content.hasQuality(Quality.GOOD))) {
        retained.remove(fileName);
        old.add(fileName);
        missing = Ranges.complement(files.arrivals(retained), arrivals);
      }
    }
    long number = own.stream().mapToLong(FileName::number).max().orElse(0);
    boolean encrypted = encryptionEnabled.getAsBoolean();
    BundleFiles.WriteResult written =
        new BundleFiles(author, ledger, BundleFiles.FAT_BYTES_MAX, progress)
            .write(missing, volume -> folder.resolve(name(number + volume)));
    requireMounted(medium, folder);
    for (Path file : written.files()) {
      SharedPermissions.makeFileReadable(file);
    }
    for (FileName fileName : old) {
      Files.deleteIfExists(folder.resolve(fileName.name()));
      files.remove(fileName);
    }
    FolderSync.force(folder);
    files.add(written, missing, headsNow, encrypted);
    LOG.info("left={} entries={} bytes={}", written.files(), written.entries(), written.bytes());
    return written.bytes();
  }

  /** Whether a file written by this node is damaged, or predates the swarm's encryption. */
  private boolean mustBeReplaced(FileName fileName) {
    Content content = files.content(fileName);
    return content.hasQuality(Quality.DAMAGED)
        || (content.hasQuality(Quality.GOOD)
            && !content.encrypted()
            && encryptionEnabled.getAsBoolean());
  }

  private String name(long number) {
    return Texts.format("%s-%s.%d.bundle", author.name(), ownKeyPrefix, number);
  }

  private static void makeFolder(MediumFinder.Medium medium) throws IOException {
    Path folder = medium.folder();
    if (Files.notExists(folder, LinkOption.NOFOLLOW_LINKS)) {
      Files.createDirectory(folder);
      if (!medium.contains(folder)) {
        Files.delete(folder);
      }
      requireMounted(medium, folder);
      SharedPermissions.share(folder);
      FolderSync.force(medium.mountPoint());
    }
    if (!Files.readAttributes(folder, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
        .isDirectory()) {
      throw new IOException(folder + " is not a folder");
    }
  }

  private static void requireMounted(MediumFinder.Medium medium, Path folder) throws IOException {
    if (!Files.isDirectory(folder) || !medium.contains(folder)) {
      throw new IOException("it was removed");
    }
  }

  /** Removes unfinished files of this node; no other process uses these names. */
  private void removeUnfinished(Path folder) throws IOException {
    for (Path file : FolderListing.of(folder, ".*-" + ownKeyPrefix + ".*.bundle.tmp")) {
      Files.deleteIfExists(file);
    }
  }
}
