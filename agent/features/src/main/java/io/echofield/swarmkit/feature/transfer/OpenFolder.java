package io.echofield.swarmkit.feature.transfer;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.store.AtomicFile;
import io.echofield.swarmkit.store.FolderSync;
import java.io.Closeable;
import java.io.IOException;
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
 * A folder that stays the same whatever happens to its path. No method follows a symbolic link in
 * it.
 */
final class OpenFolder implements Closeable {
  /** The disk check warns at 10 %. */
  private static final int RESERVE_PERCENT = 15;

  private static final long RESERVE_BYTES_MAX = 2_000_000_000;

  /** Logs must also arrive on a disk that is nearly full. */
  private static final long SMALL_BYTES_MAX = 1_000_000;

  private final Path path;
  private final SecureDirectoryStream<Path> stream;

  private OpenFolder(Path path, SecureDirectoryStream<Path> stream) {
    this.path = path;
    this.stream = stream;
  }

  @SuppressWarnings("StreamResourceLeak") // the result closes it
  static OpenFolder at(Path path) throws IOException {
    DirectoryStream<Path> stream = Files.newDirectoryStream(path);
    if (stream instanceof SecureDirectoryStream<Path> secure) {
      return new OpenFolder(path, secure);
    }
    stream.close();
    throw new IOException("this system cannot open folders safely");
  }

  /** {@code creates}: whether a missing folder is created. */
  OpenFolder below(String name, boolean creates) throws IOException {
    if (creates && attributes(name).isEmpty()) {
      AtomicFile.createFolders(path.resolve(name));
    }
    PosixFileAttributes found = attributes(name).orElseThrow(() -> missing(name));
    if (!found.isDirectory()) {
      String advice = creates && found.isRegularFile() ? "; to replace it, use --as NAME" : "";
      throw new IOException(path.resolve(name) + " is a link or no folder" + advice);
    }
    return new OpenFolder(
        path.resolve(name), stream.newDirectoryStream(Path.of(name), LinkOption.NOFOLLOW_LINKS));
  }

  Path path() {
    return path;
  }

  /** Returns what identifies the folder on its machine. */
  Object fileKey() throws IOException {
    return stream.getFileAttributeView(PosixFileAttributeView.class).readAttributes().fileKey();
  }

  /** Returns what identifies a file, also through a link; empty if this process cannot see it. */
  static Optional<Object> fileKey(Path path) {
    try {
      return Optional.ofNullable(Files.readAttributes(path, BasicFileAttributes.class).fileKey());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns what is in it. Call it only once. */
  Iterable<Path> entries() {
    return stream;
  }

  PosixFileAttributeView view(String name) {
    return stream.getFileAttributeView(
        Path.of(name), PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
  }

  Optional<PosixFileAttributes> attributes(String name) throws IOException {
    try {
      return Optional.of(view(name).readAttributes());
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  FileChannel read(String name) throws IOException {
    if (attributes(name).isEmpty()) {
      throw missing(name);
    }
    return open(name, Set.of(StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS), Set.of());
  }

  /** Opens a file for reading and writing, and creates it as a private one if it is missing. */
  FileChannel write(String name) throws IOException {
    return write(name, FileAccess.permissions(FileAccess.PRIVATE));
  }

  FileChannel write(String name, Set<PosixFilePermission> ofNew) throws IOException {
    return open(
        name,
        Set.of(
            StandardOpenOption.CREATE,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            LinkOption.NOFOLLOW_LINKS),
        ofNew);
  }

  private FileChannel open(String name, Set<OpenOption> options, Set<PosixFilePermission> ofNew)
      throws IOException {
    // Opening a pipe would block for ever.
    if (attributes(name).filter(found -> !found.isRegularFile()).isPresent()) {
      throw new IOException(path.resolve(name) + " is a link or no ordinary file");
    }
    return (FileChannel)
        stream.newByteChannel(Path.of(name), options, PosixFilePermissions.asFileAttribute(ofNew));
  }

  private IOException missing(String name) {
    return new IOException(path.resolve(name) + " does not exist");
  }

  /** Renames a file atomically and durably, in place of any other. */
  void rename(String from, String to) throws IOException {
    stream.move(Path.of(from), stream, Path.of(to));
    FolderSync.force(path);
  }

  void delete(String name) throws IOException {
    if (attributes(name).isPresent()) {
      stream.deleteFile(Path.of(name));
    }
  }

  /**
   * Throws with the reason unless the disk keeps its reserve after so many further bytes of a file.
   */
  static void requireRoom(Path folder, long size, long missing) throws IOException {
    long free = folder.toFile().getUsableSpace();
    long usual = folder.toFile().getTotalSpace() / 100 * RESERVE_PERCENT;
    long reserve = size <= SMALL_BYTES_MAX ? 2 * size : Math.min(RESERVE_BYTES_MAX, usual);
    if (missing > 0 && free - missing < reserve) {
      throw new IOException(
          Texts.format(
              "no room for %s in %s: %s are free, and transfers leave %s",
              Texts.size(size), folder, Texts.size(free), Texts.size(reserve)));
    }
  }

  @Override
  public void close() throws IOException {
    stream.close();
  }
}
