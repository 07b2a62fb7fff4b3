package io.echofield.swarmkit.link.drop;

import io.echofield.swarmkit.machine.mount.FolderDisk;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;

/**
 * The volume that holds a shared folder: a disk, a network share or a USB drive. Refuses to write
 * while it is unmounted, because files would fill the wrong disk and reach no peer. Not
 * thread-safe.
 */
final class Volume {
  private final Path folder;
  private final Path root;
  private final FolderDisk disk;

  // Set when the folder is first used.
  private boolean hasBeenUsed;
  private Optional<Object> device = Optional.empty();

  /** File key of the root folder; empty if the folder is gone or the file system has no keys. */
  private Optional<Object> rootFileKey = Optional.empty();

  /** Creates the volume; {@code root} is the swarm's subfolder of the shared folder. */
  Volume(Path folder, Path root, FolderDisk disk) {
    this.folder = folder;
    this.root = root;
    this.disk = disk;
  }

  /**
   * Checks that the volume is there, before anything is written. Creates the shared folder, but
   * only before its first use.
   *
   * @throws NotMountedException if its disk is not mounted
   */
  void prepare() throws IOException {
    requireMounted();
    if (!hasBeenUsed) {
      Files.createDirectories(folder);
    } else if (!device(folder).equals(device) && Files.notExists(root) && !disk.isInFstab()) {
      // The USB drive may have been removed, leaving its mount point, or replaced by an unrelated
      // one.
      throw new FileSystemException(folder.toString(), null, "is now on a different, empty volume");
    }
  }

  /** Remembers the volume after the root folder was opened. */
  void markUsed() throws IOException {
    disk.rememberMount();
    device = device(folder);
    rootFileKey = readRootFileKey();
    hasBeenUsed = true;
  }

  /** An operation that writes to the root folder. */
  interface Work {
    void run() throws IOException;
  }

  /**
   * Runs an operation if the root folder is still on its volume. Keeps the folder open meanwhile,
   * so that unmounting fails as busy.
   *
   * @throws NotMountedException if its disk is not mounted
   */
  @SuppressWarnings("try") // The stream is only held open.
  void runWhileMounted(Work work) throws IOException {
    try (DirectoryStream<Path> held = Files.newDirectoryStream(root)) {
      Optional<Object> now = readRootFileKey();
      // Some file systems change a folder's inode number over time.
      if (now.isEmpty() || !now.equals(rootFileKey)) {
        requireMounted();
        rootFileKey = now;
      }
      work.run();
    } catch (NoSuchFileException e) {
      requireMounted(); // Report an unmounted disk as the cause, if it is.
      throw e;
    }
  }

  private void requireMounted() throws NotMountedException {
    Optional<FolderDisk.MissingDisk> missing = disk.findMissingDisk();
    if (missing.isPresent()) {
      throw new NotMountedException(missing.get());
    }
  }

  private Optional<Object> readRootFileKey() throws IOException {
    return Optional.ofNullable(Files.readAttributes(root, BasicFileAttributes.class).fileKey());
  }

  /** Returns the device of a folder; empty if the system does not report it. */
  private static Optional<Object> device(Path folder) throws IOException {
    try {
      return Optional.of(Files.getAttribute(folder, "unix:dev"));
    } catch (UnsupportedOperationException | IllegalArgumentException e) {
      return Optional.empty(); // The file system has no Unix attributes.
    }
  }
}
