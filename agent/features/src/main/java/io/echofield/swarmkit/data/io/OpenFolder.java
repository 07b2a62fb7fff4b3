package io.echofield.swarmkit.data.io;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.store.AtomicFile;
import io.echofield.swarmkit.store.FolderSync;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;

/**
 * An open directory handle that refers to the same directory whatever happens to its path. No
 * method follows a symbolic link in it.
 */
public final class OpenFolder implements Closeable {
  /** Percentage of the disk that transfers leave free. The disk check warns at 10 %. */
  private static final int RESERVE_PERCENT = 15;

  private static final long RESERVE_BYTES_MAX = 2_000_000_000;

  /**
   * Size up to which a file is exempt from the usual reserve, so that logs still arrive on a nearly
   * full disk.
   */
  private static final long SMALL_BYTES_MAX = 1_000_000;

  private final Path path;
  private final SecureDirectoryStream<Path> stream;

  private OpenFolder(Path path, SecureDirectoryStream<Path> stream) {
    this.path = path;
    this.stream = stream;
  }

  @SuppressWarnings("StreamResourceLeak") // The returned object closes the stream.
  public static OpenFolder at(Path path) throws IOException {
    DirectoryStream<Path> stream = Files.newDirectoryStream(path);
    if (stream instanceof SecureDirectoryStream<Path> secure) {
      return new OpenFolder(path, secure);
    }
    stream.close();
    throw new IOException("this system cannot open folders safely");
  }

  /** Opens a subfolder. If {@code create} is set, a missing one is created. */
  public OpenFolder openSubfolder(String name, boolean create) throws IOException {
    if (create && attributes(name).isEmpty()) {
      AtomicFile.createFolders(path.resolve(name));
    }
    PosixFileAttributes found = attributes(name).orElseThrow(() -> notFound(name));
    if (!found.isDirectory()) {
      String advice = create && found.isRegularFile() ? "; to replace it, use --as NAME" : "";
      throw new IOException(path.resolve(name) + " is a link or is not a folder" + advice);
    }
    return new OpenFolder(
        path.resolve(name), stream.newDirectoryStream(Path.of(name), LinkOption.NOFOLLOW_LINKS));
  }

  public Path path() {
    return path;
  }

  /** Returns the folder's file key (device and inode). */
  public Object fileKey() throws IOException {
    return stream.getFileAttributeView(PosixFileAttributeView.class).readAttributes().fileKey();
  }

  /** Returns a file's key, following symbolic links; empty if this process cannot see it. */
  public static Optional<Object> fileKey(Path path) {
    try {
      return Optional.ofNullable(Files.readAttributes(path, BasicFileAttributes.class).fileKey());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns the folder's entries. May be called only once. */
  public Iterable<Path> entries() {
    return stream;
  }

  public PosixFileAttributeView view(String name) {
    return stream.getFileAttributeView(
        Path.of(name), PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
  }

  public Optional<PosixFileAttributes> attributes(String name) throws IOException {
    try {
      return Optional.of(view(name).readAttributes());
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  public FileChannel read(String name) throws IOException {
    if (attributes(name).isEmpty()) {
      throw notFound(name);
    }
    return open(name, Set.of(StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS), Set.of());
  }

  /**
   * Opens a file for reading and writing. A missing file is created with owner-only permissions.
   */
  public FileChannel write(String name) throws IOException {
    return write(name, FileModes.permissions(0600));
  }

  public FileChannel write(String name, Set<PosixFilePermission> initialPermissions)
      throws IOException {
    return open(
        name,
        Set.of(
            StandardOpenOption.CREATE,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            LinkOption.NOFOLLOW_LINKS),
        initialPermissions);
  }

  private FileChannel open(
      String name, Set<OpenOption> options, Set<PosixFilePermission> initialPermissions)
      throws IOException {
    // Opening a pipe would block for ever.
    if (attributes(name).filter(found -> !found.isRegularFile()).isPresent()) {
      throw new IOException(path.resolve(name) + " is a link or no ordinary file");
    }
    return (FileChannel)
        stream.newByteChannel(
            Path.of(name), options, PosixFilePermissions.asFileAttribute(initialPermissions));
  }

  private IOException notFound(String name) {
    return new IOException(path.resolve(name) + " does not exist");
  }

  /** Renames a file atomically and durably, replacing any existing target. */
  public void rename(String from, String to) throws IOException {
    move(from, this, to);
    FolderSync.force(path);
  }

  /** Moves a file or folder atomically within its file system. The move is not synced. */
  public void move(String name, OpenFolder target, String newName) throws IOException {
    stream.move(Path.of(name), target.stream, Path.of(newName));
  }

  /** Deletes an empty folder. */
  public void deleteFolder(String name) throws IOException {
    stream.deleteDirectory(Path.of(name));
  }

  public void delete(String name) throws IOException {
    if (attributes(name).isPresent()) {
      stream.deleteFile(Path.of(name));
    }
  }

  /** Throws if writing the {@code missing} bytes of a file would use the disk's reserve. */
  static void requireSpace(Path folder, FileTree.Space space, long size, long missing)
      throws IOException {
    long free = space.freeBytes();
    long reserve = size <= SMALL_BYTES_MAX ? 2 * size : free - space.spareBytes();
    if (missing > 0 && free - missing < reserve) {
      throw new IOException(
          Texts.format(
              "no room for %s in %s: %s are free, and %s must stay free",
              Texts.size(size), folder, Texts.size(free), Texts.size(reserve)));
    }
  }

  static FileTree.Space space(Path folder) {
    long total = folder.toFile().getTotalSpace();
    long free = folder.toFile().getUsableSpace();
    return new FileTree.Space(total, free, free - reserveBytes(total));
  }

  /** Returns the number of bytes to keep free on a disk of the given size. */
  public static long reserveBytes(long totalBytes) {
    return Math.min(RESERVE_BYTES_MAX, totalBytes / 100 * RESERVE_PERCENT);
  }

  /** Writes all bytes at an offset of an open file. */
  public static void writeAt(FileChannel file, long offset, Bytes bytes) throws IOException {
    ByteBuffer buffer = bytes.asBuffer();
    while (buffer.hasRemaining()) {
      file.write(buffer, offset + buffer.position());
    }
  }

  @Override
  public void close() throws IOException {
    stream.close();
  }
}
