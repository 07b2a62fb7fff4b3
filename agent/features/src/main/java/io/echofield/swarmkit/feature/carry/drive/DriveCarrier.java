package io.echofield.swarmkit.feature.carry.drive;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.OpenFolder;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.feature.carry.parcel.Carrier;
import io.echofield.swarmkit.feature.carry.parcel.ParcelFile;
import io.echofield.swarmkit.feature.carry.parcel.SignedParcel;
import io.echofield.swarmkit.feature.carry.parcel.StagingException;
import io.echofield.swarmkit.link.drop.SharedPermissions;
import io.echofield.swarmkit.security.PrivateText;
import io.echofield.swarmkit.store.AtomicFile;
import io.echofield.swarmkit.store.FolderSync;
import io.echofield.swarmkit.wire.AesSiv;
import io.echofield.swarmkit.wire.KeyPurpose;
import io.echofield.swarmkit.wire.carry.ParcelRoute;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The parcels on a USB drive, for as long as it stays mounted. They are encrypted, because a drive
 * gets lost more easily than a machine.
 */
public final class DriveCarrier implements Carrier {
  private static final String DRAFT = "parcel.tmp";

  /** Free space that data leaves for reports and receipts. */
  private static final long STATUS_BYTES = 256 * 1_024;

  private final ParcelDrive drive;
  private final Path folder;
  private final Path staging;

  private final DriveKeys keys;
  private final Map<Path, KnownFile> known = new HashMap<>();
  private final Map<Bytes, AesSiv> cipherByKeyId = new HashMap<>();
  private int fileCount;

  private record KnownFile(SignedParcel parcel, Bytes keyId) {}

  /** {@code staging} is a local folder for the parcel that is being unloaded. */
  public DriveCarrier(ParcelDrive drive, SwarmId swarm, DriveKeys keys, Path staging) {
    this.drive = drive;
    this.folder = drive.folder().resolve("parcels-" + swarm.bytes().slice(0, 4).hex());
    this.staging = staging;

    this.keys = keys;
  }

  @Override
  public Optional<Member> van() {
    return Optional.empty();
  }

  @Override
  public List<SignedParcel> list() throws IOException {
    Set<Path> files = new LinkedHashSet<>();
    if (hasFolder()) {
      delete(folder.resolve(DRAFT));
      try (Stream<Path> all = Files.list(folder)) {
        all.filter(ParcelFile::isParcel).limit(PARCELS_MAX).forEach(files::add);
      }
    }
    known.keySet().retainAll(files);
    fileCount = files.size();
    for (Path file : files) {
      if (!known.containsKey(file)) {
        read(file);
      }
    }
    return known.values().stream().map(KnownFile::parcel).toList();
  }

  private boolean hasFolder() {
    return Files.isDirectory(drive.folder(), LinkOption.NOFOLLOW_LINKS)
        && Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS);
  }

  /** Reads a label. A damaged file is deleted, so that its origin writes it again. */
  private void read(Path file) throws IOException {
    drive.onProgress();
    Optional<ParcelFile.Trailer> trailer = Optional.empty();
    try {
      trailer = ParcelFile.readTrailer(file);
    } catch (IOException e) {
      ParcelFile.rethrowUnlessDamaged(file, e);
    }
    if (trailer.isPresent()) {
      Bytes keyId = trailer.get().keyId();
      Optional<AesSiv> cipher = cipher(keyId);
      if (cipher.isEmpty()) {
        return; // Another member may have that key.
      }
      Optional<SignedParcel> parcel =
          cipher
              .get()
              .decrypt(Bytes.EMPTY, trailer.get().stored())
              .flatMap(stored -> ParcelFile.parse(file, stored));
      if (parcel.isPresent()) {
        known.put(file, new KnownFile(parcel.get(), keyId));
        return;
      }
    }
    delete(file);
    fileCount--;
  }

  private Optional<AesSiv> cipher(Bytes keyId) {
    if (!cipherByKeyId.containsKey(keyId)) {
      keys.find(keyId).ifPresent(key -> cipherByKeyId.put(keyId, KeyPurpose.PARCELS.cipher(key)));
    }
    return Optional.ofNullable(cipherByKeyId.get(keyId));
  }

  /** Accepts all routes, because nobody knows where a drive goes next. */
  @Override
  public Set<ParcelRoute> accepted(Set<ParcelRoute> routes) {
    return routes;
  }

  @Override
  public long roomBytes() throws IOException {
    return fileCount >= PARCELS_MAX - STATUS_PLACES
        ? 0
        : Math.max(0, drive.spareBytes() - STATUS_BYTES);
  }

  @Override
  public Loading load(SignedParcel parcel, Shipment.Packed packed) throws IOException {
    long room = parcel.isStatus() ? drive.freeBytes() : roomBytes();
    LoadResult result =
        drive.isReadOnly() || fileCount >= PARCELS_MAX || parcel.diskBytes() > room
            ? LoadResult.NO_ROOM
            : write(parcel, packed);
    return () -> result;
  }

  private LoadResult write(SignedParcel parcel, Shipment.Packed packed) throws IOException {
    if (!hasFolder()) {
      SharedPermissions.share(Files.createDirectory(folder));
      FolderSync.force(drive.folder());
    }
    Bytes keyId = KeyPurpose.idOf(keys.newest());
    AesSiv cipher = cipher(keyId).orElseThrow();
    Path path = ParcelFile.path(folder, parcel);
    try (AtomicFile file = new AtomicFile(folder.resolve(DRAFT))) {
      for (long at = 0;
          !parcel.isInline() && at < packed.manifest().size();
          at += ParcelFile.BLOCK_BYTES) {
        drive.onProgress();
        Optional<Bytes> block = ParcelFile.intactBlock(packed, at);
        if (block.isEmpty()) {
          return LoadResult.CHANGED;
        }
        file.out().write(cipher.encrypt(Bytes.EMPTY, block.get()).toArray());
      }
      Bytes stored =
          ProtoBytes.encode(
              parcel.stored().toBuilder().setLoaded(System.currentTimeMillis()).build());
      file.out()
          .write(
              new ParcelFile.Trailer(cipher.encrypt(Bytes.EMPTY, stored), keyId)
                  .encode()
                  .toArray());
      SharedPermissions.makeFileReadable(file.path());
      file.commit(path);
    }
    known.put(path, new KnownFile(parcel, keyId));
    fileCount++;
    return LoadResult.STORED;
  }

  /** Syncs the deletions, because the drive may be pulled out next. */
  @Override
  public void onLoadedAll() throws IOException {
    if (hasFolder() && !drive.isReadOnly()) {
      FolderSync.force(folder);
    }
  }

  @Override
  public Optional<Path> fetch(SignedParcel parcel) throws IOException {
    Path path = ParcelFile.path(folder, parcel);
    AesSiv cipher = cipher(known.get(path).keyId()).orElseThrow();
    Path copy = staging.resolve(UUID.randomUUID().toString());
    StagingException.onFailureOf(
        () -> {
          PrivateText.ensureFolder(staging);
          OpenFolder.requireSpace(staging, parcel.diskBytes(), parcel.diskBytes());
          Files.createFile(copy);
        });
    boolean intact = false;
    try (FileChannel file = ParcelFile.open(path);
        FileChannel out = FileChannel.open(copy, StandardOpenOption.WRITE)) {
      Manifest.Builder manifest = new Manifest.Builder(parcel.label().getSize());
      for (long at = 0; manifest.remaining() > 0; at += ParcelFile.BLOCK_BYTES + AesSiv.TAG_BYTES) {
        drive.onProgress();
        int length =
            (int) Math.min(ParcelFile.BLOCK_BYTES, manifest.remaining()) + AesSiv.TAG_BYTES;
        Optional<Bytes> block = Optional.empty();
        try {
          block = cipher.decrypt(Bytes.EMPTY, Manifest.readable(file).read(at, length));
        } catch (IOException e) {
          ParcelFile.rethrowUnlessDamaged(path, e);
        }
        if (block.isEmpty()) {
          return Optional.empty();
        }
        Bytes plain = block.get();
        StagingException.onFailureOf(() -> OpenFolder.writeAt(out, manifest.offset(), plain));
        manifest.add(plain);
      }
      intact = manifest.build().id().equals(parcel.fileId());
      return intact ? Optional.of(copy) : Optional.empty();
    } finally {
      if (!intact) {
        Files.deleteIfExists(copy);
      }
    }
  }

  @Override
  public void remove(SignedParcel parcel) throws IOException {
    drive.onProgress();
    Path path = ParcelFile.path(folder, parcel);
    delete(path);
    known.remove(path);
    fileCount--;
  }

  private void delete(Path file) throws IOException {
    if (!drive.isReadOnly()) {
      Files.deleteIfExists(file);
    }
  }
}
