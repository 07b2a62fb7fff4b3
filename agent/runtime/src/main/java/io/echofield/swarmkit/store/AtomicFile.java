package io.echofield.swarmkit.store;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A temporary file that atomically replaces another: readers see the old or the new content, even
 * after a power cut. Closing it without a commit deletes it. Not thread-safe.
 *
 * <p>The static methods return when their change is durable. On a full disk they use {@link
 * SpareFiles}. An instance does not, so it suits files that are dispensable or unbounded in number.
 */
public final class AtomicFile implements Closeable {
  private final Path tempFile;
  private final FileChannel channel;
  private boolean committed;

  /**
   * Produces a file's content from its temporary file, which keeps its inode. May be called again
   * with another one.
   */
  public interface DraftContent {
    byte[] bytes(Path draft) throws IOException;
  }

  /** Creates an empty temporary file, replacing any that a killed process left behind. */
  public AtomicFile(Path tempFile, FileAttribute<?>... attributes) throws IOException {
    Files.deleteIfExists(tempFile);
    this.tempFile = tempFile;
    // CREATE_NEW never follows a symbolic link that another user created under this name.
    this.channel = FileChannel.open(tempFile, Set.of(CREATE_NEW, WRITE), attributes);
  }

  /** Creates the temporary file {@code FILE.new}. */
  public static AtomicFile beside(Path file, FileAttribute<?>... attributes) throws IOException {
    return new AtomicFile(draftOf(file), attributes);
  }

  public static Path draftOf(Path file) {
    return file.resolveSibling(file.getFileName() + ".new");
  }

  /** Like {@link #beside}, with mode 0600 if the file system supports permissions. */
  public static AtomicFile privateBeside(Path file) throws IOException {
    return file.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? beside(
            file,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))
        : beside(file);
  }

  /** Replaces a file atomically, using a temporary file in the same folder. */
  public static void write(Path tempFile, Path file, byte[] content) throws IOException {
    try (AtomicFile fresh = new AtomicFile(tempFile)) {
      fresh.out().write(content);
      fresh.commitWithoutFolderSync(file);
    } catch (IOException e) {
      SpareFiles.replace(file, draft -> content, /* secret= */ false, e);
    }
    syncParent(file);
  }

  /** Replaces a file atomically by one that only its owner can read. */
  public static void writePrivate(Path file, DraftContent content) throws IOException {
    writePrivateWithoutFolderSync(file, content);
    syncParent(file);
  }

  /** Like {@link #writePrivate}, but a power cut may bring the old content back. */
  public static void writePrivateWithoutFolderSync(Path file, DraftContent content)
      throws IOException {
    try (AtomicFile fresh = privateBeside(file)) {
      fresh.out().write(content.bytes(fresh.path()));
      fresh.commitWithoutFolderSync(file);
    } catch (IOException e) {
      SpareFiles.replace(file, content, /* secret= */ true, e);
    }
  }

  /**
   * Renames a file within its file system, replacing any existing target. Its content is not
   * synced.
   */
  public static void rename(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    syncParent(to);
  }

  /** Deletes a file; returns whether it existed. */
  public static boolean delete(Path file) throws IOException {
    boolean existed = SpareFiles.takeBack(file) || Files.deleteIfExists(file);
    if (existed) {
      syncParent(file);
    }
    return existed;
  }

  /** Creates a folder and any missing parents. */
  public static void createFolders(Path folder, FileAttribute<?>... attributes) throws IOException {
    List<Path> missing =
        Stream.iterate(folder.toAbsolutePath(), Objects::nonNull, Path::getParent)
            .takeWhile(each -> !Files.isDirectory(each))
            .toList();
    for (int i = missing.size() - 1; i >= 0; i--) {
      Path each = missing.get(i);
      try {
        Files.createDirectories(each, attributes);
      } catch (IOException e) {
        SpareFiles.createFolder(each, e);
      }
      syncParent(each);
    }
  }

  /** Returns the path of the temporary file, which keeps its inode when it is committed. */
  public Path path() {
    return tempFile;
  }

  /** Returns an unbuffered stream to the temporary file. Do not close it. */
  public OutputStream out() {
    return Channels.newOutputStream(channel);
  }

  /** Returns when the bytes written so far are on the disk. */
  public void sync() throws IOException {
    channel.force(true);
  }

  /** Gives the temporary file its final name in the same folder; returns when that is durable. */
  public void commit(Path file) throws IOException {
    commitWithoutFolderSync(file);
    syncParent(file);
  }

  /** Commits without syncing the folder, so a power cut may bring the old content back. */
  public void commitWithoutFolderSync(Path file) throws IOException {
    sync(); // Sync before the rename, or a power cut could leave the file without its content.
    channel.close();
    Files.move(tempFile, file, StandardCopyOption.ATOMIC_MOVE);
    committed = true;
  }

  @Override
  public void close() throws IOException {
    try (channel) {
      if (!committed) {
        Files.deleteIfExists(tempFile);
      }
    }
  }

  private static void syncParent(Path file) throws IOException {
    FolderSync.force(file.toAbsolutePath().getParent());
  }
}
