package io.echofield.swarmkit.security;

import io.echofield.swarmkit.machine.ThisUser;
import io.echofield.swarmkit.store.AtomicFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/**
 * Reads and writes short texts in files that only one user can read (0600), replaced atomically.
 * Permissions are skipped on file systems that do not support them.
 */
public final class PrivateText {
  private static final Set<PosixFilePermission> GROUP_OR_OTHERS_WRITE =
      EnumSet.of(PosixFilePermission.GROUP_WRITE, PosixFilePermission.OTHERS_WRITE);

  private PrivateText() {}

  /**
   * Creates a folder if it is missing (0700).
   *
   * @throws AccessDeniedException if it exists and other users may write to it
   */
  public static void ensureFolder(Path folder) throws IOException {
    AtomicFile.createFolders(folder, UnixPermissions.creationAttributes(folder, "rwx------"));
    if (othersMayWrite(folder)) {
      throw new AccessDeniedException(
          folder.toString(),
          null,
          "other users may write to it; type: " + ThisUser.chmodCommand("700", folder));
    }
  }

  public static boolean othersMayWrite(Path folder) throws IOException {
    return UnixPermissions.areSupported(folder)
        && !Collections.disjoint(GROUP_OR_OTHERS_WRITE, Files.getPosixFilePermissions(folder));
  }

  /** Replaces a file atomically, and returns when it is durable. */
  public static void write(Path file, String text) throws IOException {
    write(file, _ -> text);
  }

  /** Replaces a file without syncing its folder, so a power cut may bring the old text back. */
  public static void writeCache(Path file, String text) throws IOException {
    AtomicFile.writePrivateWithoutFolderSync(file, draft -> text.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Like {@link #write(Path, String)}, but the group of the folder may read the file (0640), if
   * this user belongs to it.
   */
  public static void writeForGroup(Path file, String text) throws IOException {
    write(
        file,
        temporary -> {
          GroupPrincipal group =
              Files.readAttributes(file.toAbsolutePath().getParent(), PosixFileAttributes.class)
                  .group();
          PosixFileAttributeView view =
              Files.getFileAttributeView(temporary, PosixFileAttributeView.class);
          try {
            // Change the group before granting read access, because the user's default group may
            // include everyone.
            view.setGroup(group);
            view.setPermissions(PosixFilePermissions.fromString("rw-r-----"));
          } catch (FileSystemException e) {
            // This user is not in the group, so the file stays private. Root can read it anyway.
          }
          return text;
        });
  }

  /** Produces a file's text from the path of its temporary file. */
  public interface TextSupplier {
    String text(Path temporary) throws IOException;
  }

  /**
   * Like {@link #write(Path, String)}; {@code supplier} gets the path of the new file, which keeps
   * its inode when it is moved into place.
   */
  public static void write(Path file, TextSupplier supplier) throws IOException {
    AtomicFile.writePrivate(file, draft -> supplier.text(draft).getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Returns the text of a regular file.
   *
   * @throws IOException if the file is unreadable, longer than {@code bytesMax}, or a symbolic link
   */
  public static String read(Path file, int bytesMax) throws IOException {
    try (InputStream stream = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
      return read(stream, file, bytesMax);
    }
  }

  static String read(InputStream stream, Path file, int bytesMax) throws IOException {
    byte[] bytes = stream.readNBytes(bytesMax + 1);
    if (bytes.length > bytesMax) {
      throw new IOException(file + " has more than " + bytesMax + " bytes");
    }
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
