package io.echofield.swarmkit.tools.field;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.machine.FolderRemoval;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A folder on a dedicated block device whose writes the kernel counts, including file system
 * overhead. Uses ext4 with {@code noatime}, like Raspberry Pi OS. Needs root.
 */
public final class CountedDisk implements AutoCloseable {
  /** Size of the disk image. It is sparse, so only written blocks use space. */
  private static final long IMAGE_BYTES = 2L << 30;

  /**
   * Options that disable lazy initialisation, whose background writes would otherwise be counted.
   */
  private static final String EAGER_INIT_OPTIONS = "lazy_itable_init=0,lazy_journal_init=0";

  // Source: the kernel's Documentation/block/stat.rst; flushes are counted since Linux 5.5.
  private static final int SECTORS_FIELD = 6;
  private static final int FLUSHES_FIELD = 15;
  private static final int SECTOR_BYTES = 512;

  private final Path folder;

  @GuardedBy("this")
  private boolean mounted = true;

  /** The flushes that {@link #writes} has caused. */
  @GuardedBy("this")
  private long ownFlushes;

  /** The bytes written to a device and its flushes so far. */
  public record Writes(long bytes, long flushes) {}

  private CountedDisk(Path folder) {
    this.folder = folder;
  }

  /**
   * Moves a folder to a new device; creates it if it does not exist.
   *
   * @param scratch the folder for the disk image; must not be on the new file system
   * @throws IOException if this user or machine cannot mount a loop device
   */
  public static CountedDisk of(Path folder, Path scratch) throws IOException, InterruptedException {
    Path own = Files.createTempDirectory(scratch, "disk");
    Path image = own.resolve("image");
    try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
      file.setLength(IMAGE_BYTES);
    }
    String content = Files.createDirectories(folder).toString();
    run("mkfs.ext4", "-q", "-F", "-E", EAGER_INIT_OPTIONS, "-d", content, image.toString());
    run("mount", "-t", "ext4", "-o", "loop,noatime", image.toString(), content);
    CountedDisk disk = new CountedDisk(folder);
    Runtime.getRuntime().addShutdownHook(new Thread(disk::close));
    FolderRemoval.remove(folder.resolve("lost+found"));
    return disk;
  }

  /**
   * Returns the writes so far, including those that still waited in the kernel's cache. Some
   * machines hold them back for many minutes, so that those of a start would count much later.
   */
  public synchronized Writes writes() throws IOException, InterruptedException {
    long flushesBefore = deviceWrites().flushes();
    run("sync", "--file-system", folder.toString());
    Writes all = deviceWrites();
    ownFlushes += all.flushes() - flushesBefore;
    return new Writes(all.bytes(), all.flushes() - ownFlushes);
  }

  private Writes deviceWrites() throws IOException {
    Path device = Path.of(Files.getFileStore(folder).name()).getFileName();
    String[] fields =
        Files.readString(Path.of("/sys/block").resolve(device).resolve("stat"))
            .strip()
            .split("\\s+", -1);
    if (fields.length <= FLUSHES_FIELD) {
      throw new IOException("counting flushes requires Linux 5.5 or newer");
    }
    return new Writes(
        Long.parseLong(fields[SECTORS_FIELD]) * SECTOR_BYTES,
        Long.parseLong(fields[FLUSHES_FIELD]));
  }

  private static void run(String... words) throws IOException, InterruptedException {
    var _ = NetworkNamespace.run(List.of(words), "");
  }

  /** Unmounts the disk, even if files are open. */
  @Override
  public synchronized void close() {
    try {
      if (mounted) {
        mounted = false;
        run("umount", "-l", folder.toString());
      }
    } catch (IOException e) {
      System.err.println("cannot unmount " + folder + ": " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
