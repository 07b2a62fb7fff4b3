package io.echofield.swarmkit.feature.carry.van;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.OpenFolder;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.data.transport.PieceTransport;
import io.echofield.swarmkit.feature.carry.parcel.Carrier;
import io.echofield.swarmkit.feature.carry.parcel.ParcelFile;
import io.echofield.swarmkit.feature.carry.parcel.SignedParcel;
import io.echofield.swarmkit.machine.FolderListing;
import io.echofield.swarmkit.security.PrivateText;
import io.echofield.swarmkit.store.AtomicFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The parcels on a van's own disk. They are not encrypted, because the swarm's key is on the same
 * disk. Not thread-safe.
 */
public final class VanStore {
  /** The part of the limit that data leaves for reports and receipts. */
  private static final int STATUS_SHARE_DIVISOR = 100;

  /** The least room for them, which is enough for a few. */
  private static final long STATUS_BYTES_MIN = 64 * 1_024;

  private final Path folder;
  private final Path arriving;
  private final NavigableMap<Bytes, SignedParcel> byId = new ConcurrentSkipListMap<>();
  private final Map<Author, Integer> countByDestination = new HashMap<>();

  /** The space kept for the incomplete download from each origin, by its folder. */
  private final Map<Path, Long> reservedBytes = new HashMap<>();

  private long parcelBytes;

  /** Opens the store, and deletes damaged files. */
  VanStore(Path root) throws IOException {
    this.folder = root.resolve("parcels");
    this.arriving = root.resolve("arriving");
    PrivateText.ensureFolder(folder);
    for (Path file : FolderListing.of(folder)) {
      Optional<SignedParcel> parcel = ParcelFile.isParcel(file) ? read(file) : Optional.empty();
      if (parcel.isPresent()) {
        index(parcel.get());
      } else {
        boolean unused = file.toFile().delete();
      }
    }
    for (Path download : FolderListing.orEmpty(arriving)) {
      reservedBytes.put(
          download,
          FolderListing.orEmpty(download).stream().mapToLong(file -> file.toFile().length()).sum());
    }
  }

  /** Returns the parcel in a file; empty if that is damaged or cannot be read. */
  private static Optional<SignedParcel> read(Path file) throws IOException {
    try {
      return ParcelFile.readTrailer(file)
          .flatMap(trailer -> ParcelFile.parse(file, trailer.stored()));
    } catch (IOException e) {
      ParcelFile.rethrowUnlessDamaged(file, e);
      return Optional.empty();
    }
  }

  private void index(SignedParcel parcel) {
    byId.put(parcel.id(), parcel.withStored(parcel.stored().toBuilder().clearHashes()));
    parcelBytes += parcel.diskBytes();
    countByDestination.merge(parcel.destination(), 1, Integer::sum);
  }

  public List<SignedParcel> all() {
    return List.copyOf(byId.values());
  }

  /** Returns a live view of all parcels, which any thread may read. */
  Collection<SignedParcel> view() {
    return Collections.unmodifiableCollection(byId.values());
  }

  /** Returns the members for which there are parcels. */
  Set<Author> destinations() {
    return Set.copyOf(countByDestination.keySet());
  }

  Optional<SignedParcel> find(Bytes id) {
    return Optional.ofNullable(byId.get(id));
  }

  /** Returns a view of the parcels whose IDs follow this one. */
  Collection<SignedParcel> after(Bytes id) {
    return byId.tailMap(id, false).values();
  }

  /** Returns the space that parcels and incomplete downloads take. */
  long usedBytes() {
    return parcelBytes + reservedBytes.values().stream().mapToLong(Long::longValue).sum();
  }

  long limitBytes(CarryLimit limit) {
    return limit.bytesFor(folder.toFile().getUsableSpace() + usedBytes());
  }

  /** Returns how much more an origin may load. Its next download replaces its incomplete one. */
  long roomBytes(CarryLimit limit, Author origin, boolean forStatus) {
    long max = limitBytes(limit);
    long free = folder.toFile().getUsableSpace();
    if (forStatus) {
      return byId.size() >= Carrier.PARCELS_MAX ? 0 : Math.min(max - usedBytes(), free);
    }
    long left =
        Math.min(
            max
                - statusBytes(max)
                - usedBytes()
                + reservedBytes.getOrDefault(downloadFolder(origin), 0L),
            free - OpenFolder.reserveBytes(folder.toFile().getTotalSpace()));
    return byId.size() >= Carrier.PARCELS_MAX - Carrier.STATUS_PLACES ? 0 : Math.max(0, left);
  }

  private static long statusBytes(long limitBytes) {
    return Math.max(STATUS_BYTES_MIN, limitBytes / STATUS_SHARE_DIVISOR);
  }

  private Path downloadFolder(Author origin) {
    return arriving.resolve(origin.toString());
  }

  /** Reserves the space for a parcel, and returns the folder into which it is downloaded. */
  Path reserve(SignedParcel parcel) throws IOException {
    Path download = downloadFolder(parcel.origin());
    PrivateText.ensureFolder(download);
    Files.deleteIfExists(download.resolve(PieceTransport.PIECE_FILE));
    reservedBytes.put(download, parcel.diskBytes());
    return download;
  }

  /** Durably adds a parcel whose content is in its label or has been downloaded. */
  void add(SignedParcel parcel) throws IOException {
    Bytes trailer =
        new ParcelFile.Trailer(ProtoBytes.encode(parcel.stored()), ParcelFile.NO_KEY).encode();
    Path path = ParcelFile.path(folder, parcel);
    if (parcel.isInline()) {
      AtomicFile.write(folder.resolve("parcel.tmp"), path, trailer.toArray());
    } else {
      Path content = downloadFolder(parcel.origin()).resolve(PieceTransport.PIECE_FILE);
      try (FileChannel file = FileChannel.open(content, StandardOpenOption.WRITE)) {
        OpenFolder.writeAt(file, parcel.label().getSize(), trailer);
        file.force(true);
      }
      AtomicFile.rename(content, path);
      reservedBytes.put(content.getParent(), 0L);
    }
    index(parcel);
  }

  /** Returns the manifest of a parcel's content; empty if its file is damaged or gone. */
  Optional<Manifest> manifest(SignedParcel parcel) throws IOException {
    Path file = ParcelFile.path(folder, parcel);
    return Files.exists(file)
        ? read(file)
            .map(
                found ->
                    new Manifest(
                        found.label().getSize(), ProtoBytes.bytes(found.stored().getHashes())))
        : Optional.empty();
  }

  Manifest.Content content(SignedParcel parcel) {
    return Manifest.readable(ParcelFile.path(folder, parcel));
  }

  void remove(SignedParcel parcel) throws IOException {
    Files.deleteIfExists(ParcelFile.path(folder, parcel));
    if (byId.remove(parcel.id()) != null) {
      parcelBytes -= parcel.diskBytes();
      countByDestination.computeIfPresent(
          parcel.destination(), (member, count) -> count > 1 ? count - 1 : null);
    }
  }

  void dropDownload(Author origin) throws IOException {
    dropDownload(downloadFolder(origin));
  }

  /** Deletes the incomplete downloads that have not changed for this long. */
  void dropDownloadsOlderThan(long millis) throws IOException {
    for (Path download : List.copyOf(reservedBytes.keySet())) {
      if (Math.abs(System.currentTimeMillis() - download.toFile().lastModified()) >= millis) {
        dropDownload(download);
      }
    }
  }

  private void dropDownload(Path download) throws IOException {
    for (Path file : FolderListing.orEmpty(download)) {
      Files.deleteIfExists(file);
    }
    Files.deleteIfExists(download);
    reservedBytes.remove(download);
  }
}
