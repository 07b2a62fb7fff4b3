package io.echofield.swarmkit.security;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.store.AtomicFile;
import io.echofield.swarmkit.store.Crc;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The second copy of a small file that cannot be rebuilt: {@code copy-of-NAME} in the same folder,
 * with the same permissions. A damaged file is restored from it. In all other cases the file wins,
 * also if it was edited or deleted. A symbolic link has no copy. Thread-safe.
 *
 * <p>Format, big-endian: the file's modification time in nanoseconds (64 bits), hashes of the
 * inodes of file and copy (32 bits each), the content, and the CRC-32C of everything before.
 */
public final class SecondCopy {
  public static final String PREFIX = "copy-of-";

  private static final Logger LOG = LoggerFactory.getLogger(SecondCopy.class);
  private static final int HEADER_BYTES = Long.BYTES + 2 * Integer.BYTES;

  /** A file of this size or more has no copy. */
  private static final int FILE_BYTES_MAX = 8 << 20;

  private SecondCopy() {}

  /** Writes, moves or deletes a file. */
  public interface FileUpdate {
    void run() throws IOException;
  }

  /** What a copy records about its file. */
  private record CopiedFile(Bytes content, long modifiedNanos, int inode, int copyInode) {
    byte[] encode() {
      ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + content.size() + Integer.BYTES);
      out.putLong(modifiedNanos).putInt(inode).putInt(copyInode).put(content.toArray());
      return out.putInt(Crc.of(out.array(), 0, out.position())).array();
    }
  }

  /**
   * Changes a file and its copy. The old copy is deleted first, so a kill leaves no old secret or
   * consent in it. If the new copy cannot be written, {@link #repair} makes it later.
   */
  public static synchronized void update(Path file, FileUpdate update) throws IOException {
    delete(file);
    try {
      update.run();
    } finally {
      tryRefresh(file);
    }
  }

  /** Returns the content of the copy if the file is damaged. Writes nothing. */
  public static synchronized Optional<Bytes> readIfDamaged(Path file, CopiedContent kind) {
    return readCopy(file).filter(copy -> isDamaged(file, copy, kind)).map(CopiedFile::content);
  }

  /**
   * Restores a damaged file, or else brings its copy up to date. Returns whether it was damaged.
   *
   * @param isValid a further test for a file that differs from its copy; it may take other locks
   */
  public static boolean repair(Path file, CopiedContent kind, BooleanSupplier isValid)
      throws IOException {
    Optional<CopiedFile> copy = readCopy(file);
    boolean damaged =
        copy.isPresent()
            && Files.isRegularFile(file, NOFOLLOW_LINKS)
            && (isDamaged(file, copy.get(), kind)
                || (!read(file).equals(copy.get().content()) && !isValid.getAsBoolean()));
    synchronized (SecondCopy.class) {
      if (!readCopy(file).equals(copy)) {
        return false; // The file was updated meanwhile.
      } else if (damaged) {
        write(file, file, draft -> copy.get().content().toArray());
      }
      tryRefresh(file);
    }
    return damaged;
  }

  private static boolean isDamaged(Path file, CopiedFile copy, CopiedContent kind) {
    try {
      boolean sameInode = inode(file) == copy.inode();
      // Restoring a backup changes both inodes. An editor or an earlier release changes only one.
      boolean replaced = !sameInode && inode(pathOf(file)) == copy.copyInode();
      if (!Files.isRegularFile(file, NOFOLLOW_LINKS) || (replaced && kind.isRevocable())) {
        return false;
      }
      Bytes found = read(file);
      boolean unwritten =
          sameInode && modifiedNanos(file) == copy.modifiedNanos() && !isOfSameTick(file);
      return !found.equals(copy.content())
          && (unwritten || kind.isDamaged(found.toArray(), copy.content().toArray()));
    } catch (FileSystemException e) {
      return false; // The file is missing, or belongs to another user.
    } catch (IOException e) {
      return true; // The disk cannot read its sector.
    }
  }

  /** Whether file and copy have the same time, which an immediate edit would have too. */
  private static boolean isOfSameTick(Path file) throws IOException {
    return modifiedNanos(file) == modifiedNanos(pathOf(file));
  }

  private static void tryRefresh(Path file) {
    try {
      refresh(file);
    } catch (IOException e) {
      LOG.info("file={} state=not-saved reason=\"{}\"", pathOf(file), FileErrors.of(e));
    }
  }

  private static void refresh(Path file) throws IOException {
    if (!Files.isRegularFile(file, NOFOLLOW_LINKS) || Files.size(file) >= FILE_BYTES_MAX) {
      delete(file);
      return;
    }
    Path path = pathOf(file);
    long modifiedNanos = modifiedNanos(file);
    int inode = inode(file);
    Bytes content = read(file);
    Optional<CopiedFile> old = readCopy(file);
    if (old.isEmpty() || !old.get().content().equals(content)) {
      delete(file);
    } else if (old.get().equals(new CopiedFile(content, modifiedNanos, inode, inode(path)))
        && permissions(file).equals(permissions(path))
        && !isOfSameTick(file)) {
      return;
    }
    write(
        path, file, draft -> new CopiedFile(content, modifiedNanos, inode, inode(draft)).encode());
  }

  private static void delete(Path file) throws IOException {
    for (Path each : List.of(pathOf(file), AtomicFile.draftOf(pathOf(file)))) {
      if (Files.exists(each, NOFOLLOW_LINKS)) {
        AtomicFile.delete(each);
      }
    }
  }

  /** Returns the copy; empty if it is missing, unreadable or damaged. */
  private static Optional<CopiedFile> readCopy(Path file) {
    try {
      byte[] bytes = read(pathOf(file)).toArray();
      ByteBuffer in = ByteBuffer.wrap(bytes);
      int end = bytes.length - Integer.BYTES;
      if (end < HEADER_BYTES || in.getInt(end) != Crc.of(bytes, 0, end)) {
        return Optional.empty();
      }
      Bytes content = Bytes.copyOf(bytes, HEADER_BYTES, end);
      return Optional.of(new CopiedFile(content, in.getLong(), in.getInt(), in.getInt()));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static Bytes read(Path path) throws IOException {
    try (InputStream in = Files.newInputStream(path, NOFOLLOW_LINKS)) {
      return Bytes.copyOf(in.readNBytes(HEADER_BYTES + FILE_BYTES_MAX + Integer.BYTES));
    }
  }

  /** Replaces {@code target}, and gives it the permissions of {@code file}. */
  private static void write(Path target, Path file, AtomicFile.DraftContent content)
      throws IOException {
    Set<PosixFilePermission> wanted = permissions(file);
    AtomicFile.writePrivate(
        target,
        draft -> {
          if (!permissions(draft).equals(wanted)) {
            Files.getFileAttributeView(draft, PosixFileAttributeView.class, NOFOLLOW_LINKS)
                .setPermissions(wanted);
          }
          return content.bytes(draft);
        });
  }

  private static Set<PosixFilePermission> permissions(Path path) throws IOException {
    return UnixPermissions.areSupported(path)
        ? Files.getPosixFilePermissions(path, NOFOLLOW_LINKS)
        : Set.of();
  }

  private static int inode(Path path) throws IOException {
    return Objects.hashCode(Files.readAttributes(path, BasicFileAttributes.class).fileKey());
  }

  private static long modifiedNanos(Path path) throws IOException {
    return Files.getLastModifiedTime(path).to(TimeUnit.NANOSECONDS);
  }

  private static Path pathOf(Path file) {
    return file.resolveSibling(PREFIX + file.getFileName());
  }
}
