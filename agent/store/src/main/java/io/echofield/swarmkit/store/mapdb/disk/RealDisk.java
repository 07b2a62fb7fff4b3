package io.echofield.swarmkit.store.mapdb.disk;

import io.echofield.swarmkit.machine.FolderListing;
import io.echofield.swarmkit.store.FolderSync;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The machine's file system. */
final class RealDisk implements Disk {
  static final Disk INSTANCE = new RealDisk();

  private static final long CHATTR_TIMEOUT_SECONDS = 5;
  private static final Path FULL_DEVICE = Path.of("/dev/full");

  private RealDisk() {}

  @Override
  public DiskFile openToRead(Path file) throws IOException {
    if (!Files.exists(file)) {
      throw new NoSuchFileException(file.toString());
    }
    return new RealFile(file, "r");
  }

  @Override
  public DiskFile openToWrite(Path file) throws IOException {
    boolean created = !Files.exists(file) && create(file);
    try {
      return new RealFile(file, "rw");
    } catch (IOException e) {
      // Opening a newly created file can fail if another thread took the last file descriptor.
      if (created) {
        Files.deleteIfExists(file);
      }
      throw e;
    }
  }

  private static boolean create(Path file) throws IOException {
    try {
      Files.createFile(file);
      return true;
    } catch (FileAlreadyExistsException e) {
      // The file was created concurrently, or is a dangling symlink, which opening it will report.
      return false;
    } catch (IOException e) {
      throw classifyWriteFailure(file.getParent(), e);
    }
  }

  @Override
  public long freeBytes(Path folder) {
    // Some network file systems report no size, and so no free space.
    return folder.toFile().getTotalSpace() > 0 ? folder.toFile().getUsableSpace() : Long.MAX_VALUE;
  }

  @Override
  public void disableCopyOnWrite(Path file) {
    try {
      if (Files.getFileStore(file).type().equals("btrfs")) {
        // Java has no access to this flag.
        Process chattr = new ProcessBuilder("chattr", "+C", file.toString()).start();
        if (!chattr.waitFor(CHATTR_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
          chattr.destroy();
        }
      }
    } catch (IOException e) {
      // The file still works while the disk has room.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public byte[] read(Path file) throws IOException {
    return Files.readAllBytes(file);
  }

  @Override
  public boolean exists(Path file) {
    return Files.exists(file);
  }

  @Override
  public long size(Path file) throws IOException {
    return Files.size(file);
  }

  @Override
  public List<Path> list(Path folder, String suffix) throws IOException {
    return FolderListing.orEmpty(folder).stream()
        .filter(file -> StoreFolder.name(file).endsWith(suffix))
        .toList();
  }

  @Override
  public void makeFolder(Path folder) throws IOException {
    Path existingPath = folder;
    while (!Files.exists(existingPath)) {
      existingPath = existingPath.getParent();
    }
    try {
      Files.createDirectories(folder);
    } catch (IOException e) {
      throw Files.isDirectory(existingPath) ? classifyWriteFailure(existingPath, e) : e;
    }
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    try {
      Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      throw classifyWriteFailure(from, e);
    }
  }

  @Override
  public void delete(Path file) throws IOException {
    Files.deleteIfExists(file);
  }

  @Override
  public void forceFolder(Path folder) throws IOException {
    FolderSync.force(folder);
  }

  /**
   * Returns the exception for a refused write. Java reports a full disk only by a translated
   * message, so this tries a change that needs no space: if the time stamp of a file or folder can
   * still be changed, the disk is full. A failed or read-only disk refuses that too (measured on
   * ext4, xfs and btrfs). Btrfs may be too full even for that, and then gives the same message as
   * {@code /dev/full}.
   *
   * @param existingPath a file or folder on that disk which belongs to this user
   */
  static IOException classifyWriteFailure(Path existingPath, IOException e) {
    if (e instanceof FileSystemException && e.getClass() != FileSystemException.class) {
      return e; // The subtype already identifies the cause.
    }
    try {
      Files.setLastModifiedTime(existingPath, FileTime.from(Instant.now()));
      return new NoSpaceException(e.getMessage(), e);
    } catch (IOException alsoRefused) {
      return hasMessageOfFullDevice(e) ? new NoSpaceException(e.getMessage(), e) : e;
    }
  }

  private static boolean hasMessageOfFullDevice(IOException e) {
    try (OutputStream full = Files.newOutputStream(FULL_DEVICE, StandardOpenOption.WRITE)) {
      full.write(0);
      return false;
    } catch (IOException refused) {
      return refused.getClass() == IOException.class
          && String.valueOf(e.getMessage()).contains(refused.getMessage());
    }
  }
}
