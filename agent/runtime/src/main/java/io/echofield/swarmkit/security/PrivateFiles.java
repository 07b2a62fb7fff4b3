package io.echofield.swarmkit.security;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.machine.FileText;
import io.echofield.swarmkit.machine.ThisUser;
import io.echofield.swarmkit.store.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;

/**
 * Reads and writes files that only their owner can access: 0600 in a 0700 folder, replaced
 * atomically.
 *
 * <p>File systems without such permissions (Windows, FAT) are accepted: setting up a node there
 * requires a confirmation first.
 */
public final class PrivateFiles {
  private PrivateFiles() {}

  /**
   * Creates the folder if it is missing (0700; parents according to the umask), or else checks its
   * permissions.
   *
   * @throws KeyException if the folder is accessible to other users or cannot be created
   */
  public static void ensureFolder(Path folder) throws KeyException {
    try {
      if (!Files.exists(folder)) {
        AtomicFile.createFolders(folderOf(folder));
        AtomicFile.createFolders(folder, UnixPermissions.creationAttributes(folder, "rwx------"));
      }
    } catch (IOException e) {
      throw new KeyException("cannot create the keys folder " + folder + ": " + describe(e), e);
    }
    requirePrivate(folder, "700");
  }

  /**
   * Returns the content of a private file in a private folder; empty if there is none.
   *
   * @param bytesMax maximum file size; a larger file is rejected without being read
   * @throws KeyException if file or folder are accessible to other users, or the file cannot be
   *     read
   */
  public static Optional<Bytes> read(Path file, int bytesMax) throws KeyException {
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    requirePrivate(folderOf(file), "700");
    requirePrivate(file, "600");
    try {
      long size = Files.size(file);
      if (size > bytesMax) {
        throw new KeyException(
            file + " has " + size + " bytes, more than the limit of " + bytesMax);
      }
      return Optional.of(Bytes.copyOf(Files.readAllBytes(file)));
    } catch (IOException e) {
      throw new KeyException("cannot read " + file + ": " + describe(e), e);
    }
  }

  /** Like {@link #read}, for a text that a person may have edited or restored. */
  public static Optional<String> readText(Path file, int bytesMax) throws KeyException {
    Optional<Bytes> content = read(file, bytesMax);
    try {
      return content.isEmpty()
          ? Optional.empty()
          : Optional.of(FileText.read(content.get().toArray()));
    } catch (IOException e) {
      throw new KeyException(file + ": damaged: " + e.getMessage(), e);
    }
  }

  /**
   * Writes a file and its {@link SecondCopy} durably and atomically: a reader sees the old content
   * or the new one.
   *
   * @throws KeyException if it cannot be written; the old content is untouched then
   */
  public static void write(Path file, Bytes content) throws KeyException {
    Path folder = folderOf(file);
    ensureFolder(folder);
    try {
      SecondCopy.update(file, () -> AtomicFile.writePrivate(file, draft -> content.toArray()));
    } catch (IOException e) {
      throw new KeyException("cannot write " + file + ": " + describe(e), e);
    }
  }

  private static void requirePrivate(Path path, String mode) throws KeyException {
    if (!UnixPermissions.areSupported(path)) {
      return;
    }
    try {
      Path folder = Files.isDirectory(path) ? path : folderOf(path);
      if (UnixPermissions.isAccessibleToOthers(path) && UnixPermissions.areStored(folder)) {
        String text = PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
        throw new KeyException(
            path
                + " is accessible to other users ("
                + text
                + "); if nobody else can have read it, type: "
                + ThisUser.chmodCommand(mode, path));
      }
    } catch (IOException e) {
      throw new KeyException("cannot read the permissions of " + path + ": " + describe(e), e);
    }
  }

  private static Path folderOf(Path file) {
    return file.toAbsolutePath().getParent();
  }

  /**
   * Describes an I/O error. Includes the class name, because most {@code java.nio.file} exceptions
   * have only the path as their message.
   */
  private static String describe(IOException e) {
    return e instanceof NoSuchFileException
        ? "no such file or folder"
        : e.getClass().getSimpleName() + " " + e.getMessage();
  }
}
