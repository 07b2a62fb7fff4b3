package io.echofield.swarmkit.store.mapdb.disk;

import io.echofield.swarmkit.core.text.Texts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * The layout of a store's folder, and the operations on small files that must survive a power cut.
 */
public final class StoreFolder {
  public static final String TEMPORARY_SUFFIX = ".tmp";

  /** Free space that is enough for a new segment and a few small runs. */
  private static final long REPAIR_BYTES = 24L << 20;

  private final Path root;
  private final Disk disk;

  public StoreFolder(Path root, Disk disk) {
    this.root = root;
    this.disk = disk;
  }

  public Path root() {
    return root;
  }

  public Disk disk() {
    return disk;
  }

  public Path format() {
    return root.resolve("format");
  }

  public Path journal() {
    return root.resolve("journal");
  }

  public Path reserve() {
    return journal().resolve(".reserve");
  }

  public Path runs() {
    return root.resolve("runs");
  }

  /**
   * Returns the sum of all file lengths, without the unused reserve; files deleted meanwhile do not
   * count.
   */
  public long sizeBytes() {
    long[] bytes = {0};
    try {
      Files.walkFileTree(
          root,
          new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
              bytes[0] +=
                  attributes.isRegularFile() && !file.equals(reserve()) ? attributes.size() : 0;
              return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) {
              return FileVisitResult.CONTINUE;
            }
          });
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes[0];
  }

  /** Whether the repair of damage may create files. */
  public boolean hasRoomToRepair() throws IOException {
    if (disk.freeBytes(root) < REPAIR_BYTES) {
      return false;
    }
    try {
      tryWriting();
      return true;
    } catch (NoSpaceException e) {
      return false; // The quota or the inodes are used up.
    }
  }

  /** Writes a small file durably and deletes it. */
  public void tryWriting() throws IOException {
    Path trial = root.resolve("trial" + TEMPORARY_SUFFIX);
    try (DiskFile file = disk.openToWrite(trial)) {
      file.write(0, new byte[1], 0, 1);
      file.force();
    } finally {
      disk.delete(trial);
    }
  }

  /** Replaces a small file atomically and durably. */
  public void replace(Path target, String text) throws IOException {
    Path temporary = target.resolveSibling(name(target) + TEMPORARY_SUFFIX);
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    try (DiskFile file = disk.openToWrite(temporary)) {
      file.setLength(0);
      file.write(0, bytes, 0, bytes.length);
      file.force();
    }
    rename(temporary, target);
  }

  /**
   * Syncs all ancestors of this folder: if a directory entry is lost in a power cut, so is
   * everything below it.
   */
  public void forceAncestors() throws IOException {
    for (Path above = root.getParent(); above != null; above = above.getParent()) {
      disk.forceFolder(above);
    }
  }

  /** Syncs the journal and run directories, which makes renames in them durable. */
  public void forceSubfolders() throws IOException {
    for (Path part : new Path[] {journal(), runs()}) {
      if (disk.exists(part)) {
        disk.forceFolder(part);
      }
    }
  }

  /** Renames a file within its folder durably, replacing any existing one. */
  public void rename(Path from, Path to) throws IOException {
    disk.rename(from, to);
    disk.forceFolder(to.getParent());
  }

  public static String name(Path file) {
    return file.getFileName().toString();
  }

  /** Formats a number for file names, so that they sort like the numbers. */
  public static String zeroPadded(long number) {
    return Texts.format("%020d", number);
  }
}
