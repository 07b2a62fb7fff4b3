package io.echofield.swarmkit.feature.carry.bundle;

import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SeqRanges;
import io.echofield.swarmkit.feature.carry.bundle.BundleCache.Content;
import io.echofield.swarmkit.feature.carry.bundle.BundleCache.Quality;
import io.echofield.swarmkit.link.RefusedFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Indexes the swarm's files on a removable medium, and imports those of other nodes. Not
 * thread-safe.
 *
 * <p>File names are legal on FAT and exFAT: {@code <node>-<first digits of its
 * key>.<number>.bundle}.
 */
public final class BundleIndex {
  /** Maximum number of files that are read from a medium. */
  static final int FILES_MAX = 4_096;

  private static final Logger LOG = LoggerFactory.getLogger(BundleIndex.class);

  /**
   * Matches bundle file names. An earlier release wrote the number in the digits of the machine's
   * locale; all of these are in the Basic Multilingual Plane.
   */
  static final Pattern NAME =
      Pattern.compile(
          "[a-z0-9-]{1,32}-([0-9a-f]{8})\\.([\\p{Nd}&&[\\x{0}-\\x{ffff}]]{1,9})\\.bundle");

  /**
   * Length of the tail that identifies a file. The tail contains the signature, which is unique.
   */
  private static final int TAIL_BYTES = 64;

  /**
   * Maximum size of a file written by this node that is fully verified when its medium is
   * reinserted, since no other node can rewrite it. That takes about 10 s on a slow USB drive. For
   * larger files only the tail is compared.
   */
  private static final long CHECKED_BYTES_MAX = 256L * 1024 * 1024;

  // Set at construction.
  private final String ownKeyPrefix;
  private final BundleImporter importer;
  private final BundleCache cache;

  // Valid while the medium is mounted.
  private final SortedMap<FileName, IndexedFile> files = new TreeMap<>(FileName.ORDER);
  private RefusedFiles refusals = new RefusedFiles();

  /**
   * Creates an empty index.
   *
   * @param ownKeyPrefix the digits of this node's key in the names of its files
   * @param cache the cache shared by all media of this node
   */
  BundleIndex(String ownKeyPrefix, BundleImporter importer, BundleCache cache) {
    this.ownKeyPrefix = ownKeyPrefix;
    this.importer = importer;
    this.cache = cache;
  }

  /** A parsed bundle file name. Each author's files sort in the order they were written. */
  record FileName(String key, long number, String name) {
    private static final Comparator<FileName> ORDER =
        Comparator.comparing(FileName::key)
            .thenComparingLong(FileName::number)
            .thenComparing(FileName::name);
  }

  private record IndexedFile(long size, long modifiedMillis, Content content) {
    boolean matches(BasicFileAttributes now) {
      return size == now.size() && modifiedMillis == now.lastModifiedTime().toMillis();
    }
  }

  /** Clears the index after the medium was removed, because the next medium may be different. */
  public void clear() {
    files.clear();
    refusals = new RefusedFiles();
  }

  /** A file that is partly or wholly unusable. */
  public record FileError(String file, Quality quality, String reason) {}

  /** Returns the unusable files of other nodes. This node rewrites its own damaged files. */
  public List<FileError> errors() {
    List<FileError> faults = new ArrayList<>();
    files.forEach((fileName, known) -> {
      Content content = known.content();
      if (content.hasQuality(Quality.DAMAGED) || content.hasQuality(Quality.REFUSED)) {
        faults.add(new FileError(fileName.name(), content.quality(), content.error()));
      }
    });
    return faults;
  }

  /**
   * Imports new files from the folder.
   *
   * @return the number of bytes read
   */
  public long importFrom(Path folder) throws IOException {
    SortedMap<FileName, BasicFileAttributes> present = list(folder);
    files.keySet().retainAll(present.keySet());
    long bytes = 0;
    for (Map.Entry<FileName, BasicFileAttributes> each : present.entrySet()) {
      IndexedFile known = files.get(each.getKey());
      if (known == null || !known.matches(each.getValue())) {
        bytes += importFrom(folder, each.getKey(), each.getValue());
      }
    }
    List<FileError> faults = errors();
    if (refusals.shouldLog(faults.size()) && !faults.isEmpty()) {
      FileError first = faults.getFirst();
      LOG.warn(
          "folder={} refused_files={} first={} reason=\"{}\"",
          folder,
          faults.size(),
          first.file(),
          first.reason());
    }
    if (bytes > 0) {
      // The new entries may name the authors of refused files: the next scan tries them again.
      files.values().removeIf(known -> known.content().hasQuality(Quality.REFUSED));
    }
    return bytes;
  }

  private static SortedMap<FileName, BasicFileAttributes> list(Path folder) throws IOException {
    SortedMap<FileName, BasicFileAttributes> present = new TreeMap<>(FileName.ORDER);
    if (!Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
      return present;
    }
    try (DirectoryStream<Path> all = Files.newDirectoryStream(folder)) {
      for (Path file : all) {
        String name = file.getFileName().toString();
        Matcher legal = NAME.matcher(name);
        BasicFileAttributes attributes =
            Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        if (legal.matches() && attributes.isRegularFile() && present.size() < FILES_MAX) {
          present.put(
              new FileName(legal.group(1), Long.parseLong(legal.group(2)), name), attributes);
        }
      }
    }
    return present;
  }

  private long importFrom(Path folder, FileName fileName, BasicFileAttributes attributes)
      throws IOException {
    Path file = folder.resolve(fileName.name());
    Bytes tail = tail(file, attributes.size());
    boolean own = fileName.key().equals(ownKeyPrefix) && attributes.size() <= CHECKED_BYTES_MAX;
    Optional<Content> cached = cache.find(tail).filter(known -> !own || isIntact(file));
    long bytes = 0;
    Content content;
    if (cached.isPresent()) {
      content = cached.get();
    } else {
      content = read(file);
      boolean ignored = content.hasQuality(Quality.REFUSED) || content.hasQuality(Quality.OBSOLETE);
      bytes = ignored ? 0 : attributes.size();
      if (content.hasQuality(Quality.GOOD)) {
        cache.put(tail, content);
      }
    }
    files.put(
        fileName,
        new IndexedFile(attributes.size(), attributes.lastModifiedTime().toMillis(), content));
    return bytes;
  }

  private boolean isIntact(Path file) {
    try {
      return importer.check(file, false).extent().isIntact();
    } catch (IOException | CallRefusal e) {
      return false; // Reading the file reports the error.
    }
  }

  private Content read(Path file) throws IOException {
    try {
      BundleImporter.ImportResult taken = importer.take(importer.check(file, true));
      LOG.info("file={} entries={} new={}", file, taken.entries(), taken.newEntries());
      return taken
          .checked()
          .error()
          .map(broken -> Content.invalid(taken.arrivals(), Quality.DAMAGED, broken.reason()))
          .orElseGet(() ->
              Content.valid(
                  taken.arrivals(), Bytes.EMPTY, taken.checked().head().keyId().isPresent()));
    } catch (BundleImporter.RemovedAuthorException e) {
      LOG.info("file={} ignored=\"{}\"", file, e.getMessage());
      return Content.invalid(SeqRanges.NONE, Quality.OBSOLETE, e.getMessage());
    } catch (CallRefusal e) {
      LOG.debug("file={} refused=\"{}\"", file, e.getMessage());
      return switch (e.exit()) {
        case Exit.DENIED -> Content.invalid(SeqRanges.NONE, Quality.REFUSED, e.getMessage());
        case Exit.FAILED -> Content.invalid(SeqRanges.NONE, Quality.DAMAGED, e.getMessage());
        default -> throw e; // The node failed, not the file.
      };
    }
  }

  private static Bytes tail(Path file, long size) throws IOException {
    try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
      in.seek(Math.max(0, size - TAIL_BYTES));
      byte[] tail = new byte[(int) Math.min(size, TAIL_BYTES)];
      in.readFully(tail);
      return Bytes.copyOf(tail);
    }
  }

  /** Returns all files, in the order of their authors' keys. */
  List<FileName> all() {
    return List.copyOf(files.keySet());
  }

  void remove(FileName fileName) {
    files.remove(fileName);
  }

  /** Returns the cached description of a file's content. */
  Content content(FileName fileName) {
    return files.get(fileName).content();
  }

  /** Returns the files of this node. */
  List<FileName> ownFiles() {
    return files.keySet().stream().filter(fileName -> fileName.key().equals(ownKeyPrefix)).toList();
  }

  /** Returns the arrival numbers of all entries in these files. */
  SeqRanges arrivals(Iterable<FileName> fileNames) {
    List<SeqRanges> sets = new ArrayList<>();
    fileNames.forEach(fileName -> sets.add(content(fileName).arrivals()));
    return Ranges.union(sets);
  }

  /**
   * Adds files that this node wrote. Each volume is indexed with the entries of the whole export.
   */
  void add(BundleFiles.WriteResult written, SeqRanges arrivals, Bytes heads, boolean encrypted)
      throws IOException {
    Path last = written.files().getLast();
    for (Path file : written.files()) {
      BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
      Matcher name = NAME.matcher(file.getFileName().toString());
      if (name.matches()) {
        // Only the last volume contains the heads.
        Content content =
            Content.valid(arrivals, file.equals(last) ? heads : Bytes.EMPTY, encrypted);
        files.put(
            new FileName(ownKeyPrefix, Long.parseLong(name.group(2)), name.group()),
            new IndexedFile(attributes.size(), attributes.lastModifiedTime().toMillis(), content));
        cache.put(tail(file, attributes.size()), content);
      }
    }
  }
}
