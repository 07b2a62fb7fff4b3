package io.echofield.swarmkit.store.mapdb.disk;

import io.echofield.swarmkit.machine.mount.FolderDisk;
import io.echofield.swarmkit.store.StoreException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Locks a folder for one process, using a file {@code lock} that also names the holder.
 *
 * <p>The operating system releases the lock when the process ends, however it ends. File locks do
 * not exclude a second store in the same process, and closing a second handle would release the
 * lock, so {@link #HOLDER_BY_FOLDER} tracks locks within this process.
 */
public final class FolderLock implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FolderLock.class);

  /**
   * Size of the holder's description in the lock file. It is always written in full, so later
   * holders need no extra space.
   */
  private static final int HOLDER_BYTES = 256;

  /**
   * How long to wait for another process. Commands lock the folder briefly while no agent runs;
   * they must not stop an agent from starting.
   */
  private static final long TIMEOUT_NANOS = 5_000_000_000L;

  private static final long POLL_NANOS = 50_000_000L;

  /** Folders locked in this process, with their holders. */
  private static final ConcurrentMap<Path, String> HOLDER_BY_FOLDER = new ConcurrentHashMap<>();

  private final Path folder;
  private final RandomAccessFile file;
  private final FileLock lock;

  private FolderLock(Path folder, RandomAccessFile file, FileLock lock) {
    this.folder = folder;
    this.file = file;
    this.lock = lock;
  }

  /**
   * Takes the lock; fails after a few seconds, or immediately if this process has it already.
   *
   * @param holder the node's name, for the message that others get
   * @throws StoreException HELD, naming the holder
   */
  public static FolderLock acquire(Path folder, String holder) throws IOException, StoreException {
    return acquire(folder, holder, false);
  }

  /**
   * Takes the lock like {@link #acquire}. On a read-only file system the lock is shared, because
   * nobody can write there.
   */
  public static FolderLock acquireForReading(Path folder, String holder)
      throws IOException, StoreException {
    return acquire(folder, holder, true);
  }

  private static FolderLock acquire(Path folder, String holder, boolean toRead)
      throws IOException, StoreException {
    requireMounted(folder);
    Path real = folder.toRealPath();
    String text = "pid " + ProcessHandle.current().pid() + ", node " + holder;
    String other = HOLDER_BY_FOLDER.putIfAbsent(real, text);
    if (other != null) {
      throw inUseError(folder, other);
    }
    try {
      return acquire(real, text, folder, toRead);
    } catch (IOException | StoreException | RuntimeException e) {
      HOLDER_BY_FOLDER.remove(real);
      throw e;
    }
  }

  /**
   * Refuses a folder whose disk is not mounted. A store that was once created there by mistake may
   * be visible instead.
   *
   * @throws StoreException with the mount point
   */
  public static void requireMounted(Path folder) throws StoreException {
    Optional<FolderDisk.MissingDisk> missing = new FolderDisk(folder).findMissingDisk();
    if (missing.isPresent()) {
      throw new StoreException(
          StoreException.Reason.NOT_WRITABLE,
          "cannot use the data folder %s: %s; %s"
              .formatted(folder, missing.get().reason(), missing.get().advice()));
    }
  }

  @SuppressWarnings("resource") // the file is closed here unless the lock is returned
  private static FolderLock acquire(Path real, String text, Path folder, boolean toRead)
      throws IOException, StoreException {
    Path path = real.resolve("lock");
    boolean shared = toRead && isReadOnly(path);
    RandomAccessFile file = new RandomAccessFile(path.toFile(), shared ? "r" : "rw");
    boolean taken = false;
    try {
      Optional<FileLock> lock = await(file.getChannel(), shared);
      if (lock.isEmpty()) {
        byte[] holder = new byte[(int) Math.min(HOLDER_BYTES, file.length())];
        file.readFully(holder);
        throw inUseError(folder, new String(holder, StandardCharsets.UTF_8).strip());
      }
      if (!shared) {
        writeHolder(file, text);
      }
      taken = true;
      return new FolderLock(real, file, lock.get());
    } finally {
      if (!taken) {
        file.close();
      }
    }
  }

  /**
   * Writes the holder's name into the lock file. A failure is harmless: on a full copy-on-write
   * disk, others see an old holder's name.
   */
  private static void writeHolder(RandomAccessFile file, String text) {
    String padded = "%-255.255s%n".formatted(text);
    try {
      file.write(padded.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      LOG.debug("lock holder=not-written reason=\"{}\"", e.getMessage());
    }
  }

  /**
   * Whether the file system is read-only. Java has no exception type for this. But opening an
   * existing file needs no space, and a permission error has its own type.
   */
  private static boolean isReadOnly(Path lockFile) {
    try {
      FileChannel.open(lockFile, StandardOpenOption.WRITE).close();
      return false;
    } catch (IOException e) {
      return e.getClass() == FileSystemException.class;
    }
  }

  private static Optional<FileLock> await(FileChannel file, boolean shared) throws IOException {
    long end = System.nanoTime() + TIMEOUT_NANOS;
    FileLock lock = file.tryLock(0, Long.MAX_VALUE, shared);
    while (lock == null && System.nanoTime() - end < 0 && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(POLL_NANOS);
      lock = file.tryLock(0, Long.MAX_VALUE, shared);
    }
    return Optional.ofNullable(lock);
  }

  private static StoreException inUseError(Path folder, String holder) {
    return new StoreException(
        StoreException.Reason.HELD,
        "the data folder %s is in use by %s: stop that agent or choose another folder"
            .formatted(folder, holder.isEmpty() ? "another process" : holder));
  }

  /** Whether the lock is shared, because the folder is read-only. */
  public boolean isShared() {
    return lock.isShared();
  }

  @Override
  public void close() throws IOException {
    try {
      lock.release();
      file.close();
    } finally {
      HOLDER_BY_FOLDER.remove(folder);
    }
  }
}
