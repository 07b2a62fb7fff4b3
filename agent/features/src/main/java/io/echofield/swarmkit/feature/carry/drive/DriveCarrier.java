package io.echofield.swarmkit.feature.carry.drive;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.data.io.TreePaths;
import io.echofield.swarmkit.feature.carry.parcel.Carrier;
import io.echofield.swarmkit.feature.carry.parcel.ParcelFile;
import io.echofield.swarmkit.feature.carry.parcel.SignedParcel;
import io.echofield.swarmkit.feature.carry.parcel.Staging;
import io.echofield.swarmkit.feature.carry.parcel.StagingException;
import io.echofield.swarmkit.wire.AesSiv;
import io.echofield.swarmkit.wire.KeyPurpose;
import io.echofield.swarmkit.wire.carry.ParcelRoute;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The parcels on a USB drive, for as long as it stays mounted. What is not sealed is encrypted with
 * the swarm's key, so that a finder reads nothing. Nothing stays open between two calls, so that
 * the drive can be unmounted.
 */
public final class DriveCarrier implements Carrier {
  /** The mode of a new file, before the umask applies. */
  private static final int FILE_MODE = 0666;

  /** Free space that data leaves for reports and receipts. */
  private static final long STATUS_BYTES = 256 * 1_024;

  private final ParcelDrive drive;
  private final FileTree tree;
  private final String folder;
  private final String draft;
  private final Staging staging;

  private final DriveKeys keys;
  private final Map<String, KnownFile> known = new HashMap<>();
  private final Map<Bytes, AesSiv> cipherByKeyId = new HashMap<>();
  private int fileCount;

  private record KnownFile(SignedParcel parcel, Bytes keyId) {}

  public DriveCarrier(ParcelDrive drive, SwarmId swarm, DriveKeys keys, Staging staging) {
    this.drive = drive;
    this.tree = drive.tree();
    this.folder = "parcels-" + swarm.bytes().slice(0, 4).hex();
    this.draft = TreePaths.child(folder, "parcel.tmp");
    this.staging = staging;

    this.keys = keys;
  }

  @Override
  public Optional<Member> van() {
    return Optional.empty();
  }

  @Override
  public List<SignedParcel> list() throws IOException {
    Set<String> files = new LinkedHashSet<>();
    try (tree) {
      if (hasFolder()) {
        if (known.isEmpty() && !drive.isReadOnly()) {
          // A killed process may have left names unsynced, and this node relies on what it finds.
          tree.syncFolder("");
          tree.syncFolder(folder);
        }
        delete(draft);
        tree.list(
            folder,
            path -> {
              if (files.size() < PARCELS_MAX && ParcelFile.isParcel(tree, path)) {
                files.add(path);
              }
            });
      }
      known.keySet().retainAll(files);
      fileCount = files.size();
      for (String file : files) {
        if (!known.containsKey(file)) {
          read(file);
        }
      }
    }
    return known.values().stream().map(KnownFile::parcel).toList();
  }

  private boolean hasFolder() throws IOException {
    return drive.hasTree() && tree.stat(folder).filter(FileTree.Stat::isFolder).isPresent();
  }

  /** Reads a label. A damaged file is deleted, so that its origin writes it again. */
  private void read(String file) throws IOException {
    drive.onProgress();
    Optional<ParcelFile.Trailer> trailer = ParcelFile.readTrailer(tree, file);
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
    if (drive.isReadOnly() || fileCount >= PARCELS_MAX || parcel.diskBytes() > room) {
      return () -> LoadResult.NO_ROOM;
    }
    try (tree) {
      LoadResult result = store(parcel, packed);
      return () -> result;
    }
  }

  private LoadResult store(SignedParcel parcel, Shipment.Packed packed) throws IOException {
    if (!hasFolder()) {
      tree.createFolder(folder);
      tree.syncFolder("");
    }
    tree.requireWritable(folder);
    Bytes keyId = KeyPurpose.idOf(keys.newest());
    String path = ParcelFile.path(folder, parcel);
    tree.delete(draft);
    try {
      if (!writeDraft(parcel, packed, keyId)) {
        return LoadResult.CHANGED;
      }
      tree.rename(draft, path);
    } finally {
      tree.delete(draft);
    }
    tree.syncFolder(folder);
    known.put(path, new KnownFile(parcel, keyId));
    fileCount++;
    return LoadResult.STORED;
  }

  /** Returns false if the content no longer matches the label. */
  private boolean writeDraft(SignedParcel parcel, Shipment.Packed packed, Bytes keyId)
      throws IOException {
    AesSiv cipher = cipher(keyId).orElseThrow();
    try (FileTree.Handle file = tree.openToWrite(draft, FILE_MODE)) {
      long written = 0;
      for (long at = 0;
          !parcel.isInline() && at < packed.manifest().size();
          at += ParcelFile.BLOCK_BYTES) {
        drive.onProgress();
        Optional<Bytes> block =
            parcel.isSealed()
                ? ParcelFile.block(packed, at)
                : ParcelFile.intactBlock(packed, at).map(one -> cipher.encrypt(Bytes.EMPTY, one));
        if (block.isEmpty()) {
          return false;
        }
        file.write(written, block.get());
        written += block.get().size();
      }
      Bytes stored =
          ProtoBytes.encode(
              parcel.stored().toBuilder().setLoaded(System.currentTimeMillis()).build());
      file.write(
          written, new ParcelFile.Trailer(cipher.encrypt(Bytes.EMPTY, stored), keyId).encode());
      drive.makeReadable(draft);
      file.sync();
      return true;
    }
  }

  @Override
  public void onLoadedAll() throws IOException {
    syncRemovals();
  }

  @Override
  public void onUnloadedAll() throws IOException {
    syncRemovals();
  }

  /** The drive may be pulled out next. */
  private void syncRemovals() throws IOException {
    try (tree) {
      if (hasFolder() && !drive.isReadOnly()) {
        tree.syncFolder(folder);
      }
    }
  }

  @Override
  public Optional<FileTree.Handle> fetch(SignedParcel parcel) throws IOException {
    FileTree.Handle copy = staging.create(parcel);
    boolean intact = false;
    try {
      intact = decrypt(parcel, copy);
      return intact ? Optional.of(copy) : Optional.empty();
    } finally {
      if (!intact) {
        copy.close();
      }
    }
  }

  /** Returns false if the content is damaged. */
  private boolean decrypt(SignedParcel parcel, FileTree.Handle copy) throws IOException {
    String path = ParcelFile.path(folder, parcel);
    AesSiv cipher = cipher(known.get(path).keyId()).orElseThrow();
    try (tree;
        FileTree.Handle file = tree.openToRead(path)) {
      Manifest.Builder manifest = new Manifest.Builder(parcel.label().getSize());
      int tagBytes = parcel.isSealed() ? 0 : AesSiv.TAG_BYTES;
      for (long at = 0; manifest.remaining() > 0; at += ParcelFile.BLOCK_BYTES + tagBytes) {
        drive.onProgress();
        int length = (int) Math.min(ParcelFile.BLOCK_BYTES, manifest.remaining()) + tagBytes;
        Optional<Bytes> block = Optional.empty();
        try {
          Bytes read = file.read(at, length);
          block = parcel.isSealed() ? Optional.of(read) : cipher.decrypt(Bytes.EMPTY, read);
        } catch (IOException e) {
          ParcelFile.rethrowUnlessDamaged(tree, path, e);
        }
        if (block.isEmpty()) {
          return false;
        }
        try {
          copy.write(manifest.offset(), block.get());
        } catch (IOException e) {
          throw new StagingException(e);
        }
        manifest.add(block.get());
      }
      return manifest.build().id().equals(parcel.fileId());
    }
  }

  @Override
  public void remove(SignedParcel parcel) throws IOException {
    drive.onProgress();
    String path = ParcelFile.path(folder, parcel);
    try (tree) {
      delete(path);
    }
    known.remove(path);
    fileCount--;
  }

  private void delete(String file) throws IOException {
    if (!drive.isReadOnly()) {
      tree.delete(file);
    }
  }
}
