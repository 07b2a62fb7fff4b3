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
 * The volume that holds a shared folder: a disk, a share or a stick. Refuses the folder below its
 * mount point, where files would fill the wrong disk and reach nobody. One thread at a time.
 */
final class Volume {
  private final Path folder;
  private final Path root;
  private final FolderDisk disk;

  // since the folder was used first
  private boolean used;
  private Optional<Object> device = Optional.empty();

  /** Identifies the root folder; empty if it is gone, or the system does not tell. */
  private Optional<Object> key = Optional.empty();

  /** {@code root}: the swarm's folder in the shared one. */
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
  void enter() throws IOException {
    requireMounted();
    if (!used) {
      Files.createDirectories(folder);
    } else if (!device(folder).equals(device) && Files.notExists(root) && !disk.isPlanned()) {
      // Perhaps only the mount point of a stick is left, or somebody's own stick is there now.
      throw new FileSystemException(folder.toString(), null, "is another, empty volume");
    }
  }

  /** Remembers the volume after the root folder was opened. */
  void use() throws IOException {
    disk.use();
    device = device(folder);
    key = key();
    used = true;
  }

  /** What writes to the root folder. */
  interface Work {
    void run() throws IOException;
  }

  /**
   * Works in the root folder if it is still on its volume. Nobody can unmount that meanwhile: they
   * are told that it is busy.
   *
   * @throws NotMountedException if its disk is not mounted
   */
  @SuppressWarnings("try") // it is open, and not read
  void hold(Work work) throws IOException {
    try (DirectoryStream<Path> held = Files.newDirectoryStream(root)) {
      Optional<Object> now = key();
      // Some file systems give the same folder another number after a while.
      if (now.isEmpty() || !now.equals(key)) {
        requireMounted();
        key = now;
      }
      work.run();
    } catch (NoSuchFileException e) {
      requireMounted(); // that may be the reason
      throw e;
    }
  }

  private void requireMounted() throws NotMountedException {
    Optional<FolderDisk.Missing> missing = disk.missing();
    if (missing.isPresent()) {
      throw new NotMountedException(missing.get());
    }
  }

  private Optional<Object> key() throws IOException {
    return Optional.ofNullable(Files.readAttributes(root, BasicFileAttributes.class).fileKey());
  }

  /** Returns the device of a folder; empty if the system does not report it. */
  private static Optional<Object> device(Path folder) throws IOException {
    try {
      return Optional.of(Files.getAttribute(folder, "unix:dev"));
    } catch (UnsupportedOperationException | IllegalArgumentException e) {
      return Optional.empty(); // not a Unix
    }
  }
}
