package io.echofield.swarmkit.link.drop;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.link.drop.FileNames.Batch;
import io.echofield.swarmkit.link.drop.FileNames.RetainedSlot;
import io.echofield.swarmkit.machine.FolderListing;
import io.echofield.swarmkit.store.AtomicFile;
import io.echofield.swarmkit.store.FolderSync;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * The folder that only this node writes. Not thread-safe.
 *
 * <p>Every file is written under a hidden name, synced and renamed, so that readers only see
 * complete files. The files with sent frames form a ring: the oldest are deleted if there are more
 * than {@value #OUT_FILES_MAX}, more than {@value #OUT_BYTES_MAX} bytes, or if they are older than
 * {@value #OUT_AGE_MILLIS_MAX} ms. Nodes that read too slowly fetch the missing entries after
 * comparing digests.
 */
final class OwnFolder {
  static final int OUT_FILES_MAX = 256;
  static final long OUT_BYTES_MAX = 16L * 1024 * 1024;
  static final long OUT_AGE_MILLIS_MAX = 7L * 86_400_000;

  /** Size of the test file, large enough for the write to fail on a full disk. */
  private static final int PROBE_BYTES = 4_096;

  private final Path folder;
  private final Path outFolder;
  private final long session;
  private final LongSupplier wallMillis;

  // Persistent state, which open() rebuilds from the folder.
  private final NavigableMap<Batch, Long> sizeByBatch = new TreeMap<>();
  private long ringBytes;
  private long counter;

  OwnFolder(Path root, NodeId self, long session, LongSupplier wallMillis) {
    this.folder = root.resolve(self.text());
    this.outFolder = folder.resolve(FileNames.OUT_FOLDER);
    this.session = session;
    this.wallMillis = wallMillis;
  }

  /** Creates missing folders, deletes unfinished files, and checks that a file can be written. */
  void open() throws IOException {
    Path root = folder.getParent();
    if (createIfMissing(root)) {
      SharedPermissions.share(root);
    }
    for (Path own : List.of(folder, outFolder)) {
      createIfMissing(own);
      SharedPermissions.makeFolderReadable(own);
    }
    removeUnfinished(folder);
    removeUnfinished(outFolder);
    try (AtomicFile probe = newTempFile(folder, "probe")) {
      SharedPermissions.makeFileReadable(probe.path());
      probe.out().write(new byte[PROBE_BYTES]);
      probe.sync();
    }
    readRing();
  }

  /** Whether the opened folder still exists. */
  boolean exists() {
    return Files.isDirectory(outFolder, LinkOption.NOFOLLOW_LINKS);
  }

  /** Replaces a retained file; an empty payload deletes it. Durable only after {@link #sync}. */
  void writeRetained(RetainedSlot slot, Bytes payload) throws IOException {
    if (payload.isEmpty()) {
      Files.deleteIfExists(folder.resolve(FileNames.nameOf(slot)));
    } else {
      write(folder, FileNames.nameOf(slot), payload.toArray());
    }
  }

  /** Deletes all frame batch files. */
  void deleteSent() throws IOException {
    for (Batch batch : sizeByBatch.keySet()) {
      Files.deleteIfExists(outFolder.resolve(FileNames.nameOf(batch)));
    }
    sizeByBatch.clear();
    ringBytes = 0;
    FolderSync.force(outFolder);
  }

  /** Syncs the folder, so that all retained files survive removal of the disk. */
  void sync() throws IOException {
    FolderSync.force(folder);
  }

  /** Writes a frame batch file durably. */
  void send(List<FrameFile.Frame> frames) throws IOException {
    byte[] file = FrameFile.encode(frames);
    Batch batch = new Batch(session, counter + 1);
    write(outFolder, FileNames.nameOf(batch), file);
    FolderSync.force(outFolder);
    counter++;
    sizeByBatch.put(batch, (long) file.length);
    ringBytes += file.length;
    trim();
  }

  /** Creates a folder if it is missing; returns whether it was created. */
  private static boolean createIfMissing(Path folder) throws IOException {
    boolean missing = Files.notExists(folder, LinkOption.NOFOLLOW_LINKS);
    if (missing) {
      Files.createDirectory(folder);
      FolderSync.force(folder.getParent());
    }
    // Refuse a symbolic link, which could lead the node to write elsewhere.
    // Reading the attributes fails with the reason if the folder above may not be entered.
    if (!Files.readAttributes(folder, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
        .isDirectory()) {
      throw new FileSystemException(folder.toString(), null, "is not a folder");
    }
    return missing;
  }

  private static void write(Path folder, String name, byte[] content) throws IOException {
    try (AtomicFile draft = newTempFile(folder, name)) {
      SharedPermissions.makeFileReadable(draft.path());
      draft.out().write(content);
      draft.commitWithoutFolderSync(
          folder.resolve(name)); // Callers sync the folder once for several files.
    }
  }

  private static AtomicFile newTempFile(Path folder, String name) throws IOException {
    return new AtomicFile(folder.resolve(FileNames.HIDDEN_PREFIX + name + ".tmp"));
  }

  private static void removeUnfinished(Path folder) throws IOException {
    for (Path file : FolderListing.of(folder, FileNames.HIDDEN_PREFIX + "*.tmp")) {
      Files.deleteIfExists(file);
    }
  }

  private void readRing() throws IOException {
    sizeByBatch.clear();
    ringBytes = 0;
    counter = 0;
    try (DirectoryStream<Path> files = Files.newDirectoryStream(outFolder)) {
      for (Path file : files) {
        Optional<Batch> batch = FileNames.parseBatch(file.getFileName().toString());
        if (batch.isPresent()) {
          sizeByBatch.put(batch.get(), Files.size(file));
          ringBytes += Files.size(file);
          counter =
              batch.get().session() == session ? Math.max(counter, batch.get().counter()) : counter;
        }
      }
    }
    trim();
  }

  private void trim() throws IOException {
    long now = wallMillis.getAsLong();
    while (!sizeByBatch.isEmpty()) {
      Map.Entry<Batch, Long> oldest = sizeByBatch.firstEntry();
      Path file = outFolder.resolve(FileNames.nameOf(oldest.getKey()));
      boolean full = sizeByBatch.size() > OUT_FILES_MAX || ringBytes > OUT_BYTES_MAX;
      if (!full && ageMillis(file, now) <= OUT_AGE_MILLIS_MAX) {
        return;
      }
      Files.deleteIfExists(file);
      sizeByBatch.remove(oldest.getKey());
      ringBytes -= oldest.getValue();
    }
  }

  /**
   * Returns a file's age. A missing file is treated as expired, so that it is no longer tracked.
   */
  private static long ageMillis(Path file, long nowWallMillis) throws IOException {
    return Files.exists(file, LinkOption.NOFOLLOW_LINKS)
        ? nowWallMillis - Files.getLastModifiedTime(file, LinkOption.NOFOLLOW_LINKS).toMillis()
        : Long.MAX_VALUE;
  }
}
