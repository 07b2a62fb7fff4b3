package io.echofield.swarmkit.feature.carry;

import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SeqRanges;
import io.echofield.swarmkit.feature.carry.BundleCache.Content;
import io.echofield.swarmkit.feature.carry.BundleCache.Quality;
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
final class BundleIndex {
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
  private final String ownKey;
  private final BundleImporter taker;
  private final BundleCache memory;

  // Valid while the medium is mounted.
  private final SortedMap<Place, Known> files = new TreeMap<>(Place.ORDER);
  private RefusedFiles refusals = new RefusedFiles();

  /**
   * Creates an empty index.
   *
   * @param ownKey the digits of this node's key in the names of its files
   * @param memory the cache shared by all media of this node
   */
  BundleIndex(String ownKey, BundleImporter taker, BundleCache memory) {
    this.ownKey = ownKey;
    this.taker = taker;
    this.memory = memory;
  }

  /** A file's name, ordered as its author wrote the files. */
  record Place(String key, long number, String name) {
    private static final Comparator<Place> ORDER =
        Comparator.comparing(Place::key)
            .thenComparingLong(Place::number)
            .thenComparing(Place::name);
  }

  private record Known(long size, long modifiedMillis, Content content) {
    boolean is(BasicFileAttributes now) {
      return size == now.size() && modifiedMillis == now.lastModifiedTime().toMillis();
    }
  }

  /** Forgets the files: the medium was removed, and another one may follow. */
  void forget() {
    files.clear();
    refusals = new RefusedFiles();
  }

  /** A file that cannot be used completely. */
  record Fault(String file, Quality quality, String reason) {}

  /** Returns the unusable files of other nodes. This node rewrites its own damaged files. */
  List<Fault> faults() {
    List<Fault> faults = new ArrayList<>();
    files.forEach(
        (place, known) -> {
          Content content = known.content();
          if (!content.is(Quality.GOOD)) {
            faults.add(new Fault(place.name(), content.quality(), content.fault()));
          }
        });
    return faults;
  }

  /**
   * Imports new files from the folder.
   *
   * @return the number of bytes read
   */
  long take(Path folder) throws IOException {
    SortedMap<Place, BasicFileAttributes> present = list(folder);
    files.keySet().retainAll(present.keySet());
    long bytes = 0;
    for (Map.Entry<Place, BasicFileAttributes> each : present.entrySet()) {
      Known known = files.get(each.getKey());
      if (known == null || !known.is(each.getValue())) {
        bytes += take(folder, each.getKey(), each.getValue());
      }
    }
    List<Fault> faults = faults();
    if (refusals.isNews(faults.size()) && !faults.isEmpty()) {
      Fault first = faults.get(0);
      LOG.warn(
          "folder={} refused_files={} first={} reason=\"{}\"",
          folder,
          faults.size(),
          first.file(),
          first.reason());
    }
    if (bytes > 0) {
      // The new entries may name the authors of refused files: the next scan tries them again.
      files.values().removeIf(known -> known.content().is(Quality.REFUSED));
    }
    return bytes;
  }

  private static SortedMap<Place, BasicFileAttributes> list(Path folder) throws IOException {
    SortedMap<Place, BasicFileAttributes> present = new TreeMap<>(Place.ORDER);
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
          present.put(new Place(legal.group(1), Long.parseLong(legal.group(2)), name), attributes);
        }
      }
    }
    return present;
  }

  private long take(Path folder, Place place, BasicFileAttributes attributes) throws IOException {
    Path file = folder.resolve(place.name());
    Bytes tail = tail(file, attributes.size());
    boolean own = place.key().equals(ownKey) && attributes.size() <= CHECKED_BYTES_MAX;
    Optional<Content> before = memory.find(tail).filter(known -> !own || isWhole(file));
    long bytes = 0;
    Content content;
    if (before.isPresent()) {
      content = before.get();
    } else {
      content = read(file);
      bytes = content.is(Quality.REFUSED) ? 0 : attributes.size();
      if (content.is(Quality.GOOD)) {
        memory.keep(tail, content);
      }
    }
    files.put(
        place, new Known(attributes.size(), attributes.lastModifiedTime().toMillis(), content));
    return bytes;
  }

  private boolean isWhole(Path file) {
    try {
      return taker.check(file, false).extent().whole();
    } catch (IOException | CallRefusal e) {
      return false; // Reading the file reports the error.
    }
  }

  private Content read(Path file) throws IOException {
    try {
      BundleImporter.Taken taken = taker.take(taker.check(file, true));
      LOG.info("file={} entries={} new={}", file, taken.entries(), taken.fresh());
      return taken
          .checked()
          .fault()
          .map(broken -> Content.bad(taken.arrivals(), Quality.DAMAGED, broken.reason()))
          .orElseGet(
              () ->
                  Content.good(
                      taken.arrivals(), Bytes.EMPTY, taken.checked().head().keyId().isPresent()));
    } catch (CallRefusal e) {
      LOG.debug("file={} refused=\"{}\"", file, e.getMessage());
      return switch (e.exit()) {
        case Exit.DENIED -> Content.bad(SeqRanges.NONE, Quality.REFUSED, e.getMessage());
        case Exit.FAILED -> Content.bad(SeqRanges.NONE, Quality.DAMAGED, e.getMessage());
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
  List<Place> all() {
    return List.copyOf(files.keySet());
  }

  void remove(Place place) {
    files.remove(place);
  }

  /** Returns what is known of a file. */
  Content content(Place place) {
    return files.get(place).content();
  }

  /** Returns the files of this node. */
  List<Place> own() {
    return files.keySet().stream().filter(place -> place.key().equals(ownKey)).toList();
  }

  /** Returns the arrival numbers of all entries in these files. */
  SeqRanges arrivals(Iterable<Place> places) {
    List<SeqRanges> sets = new ArrayList<>();
    places.forEach(place -> sets.add(content(place).arrivals()));
    return Ranges.union(sets);
  }

  /** Adds files that this node wrote. Several volumes count as one. */
  void add(BundleFiles.Written written, SeqRanges arrivals, Bytes heads, boolean encrypted)
      throws IOException {
    Path last = written.files().get(written.files().size() - 1);
    for (Path file : written.files()) {
      BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
      Matcher name = NAME.matcher(file.getFileName().toString());
      if (name.matches()) {
        // Only the last volume contains the heads.
        Content content =
            Content.good(arrivals, file.equals(last) ? heads : Bytes.EMPTY, encrypted);
        files.put(
            new Place(ownKey, Long.parseLong(name.group(2)), name.group()),
            new Known(attributes.size(), attributes.lastModifiedTime().toMillis(), content));
        memory.keep(tail(file, attributes.size()), content);
      }
    }
  }
}
