package io.echofield.swarmkit.security;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.Set;

/**
 * Checks whether files are accessible to other users.
 *
 * <p>FAT, exFAT and usually NTFS store no permissions: all files have those of the mount, and
 * {@code chmod} changes nothing, often without an error.
 */
public final class UnixPermissions {
  private static final Set<PosixFilePermission> GROUP_AND_OTHERS =
      EnumSet.complementOf(
          EnumSet.of(
              PosixFilePermission.OWNER_READ,
              PosixFilePermission.OWNER_WRITE,
              PosixFilePermission.OWNER_EXECUTE));

  private UnixPermissions() {}

  /**
   * Whether the path's file system reports support for POSIX permissions. FAT on Linux does,
   * although it does not store them.
   */
  public static boolean areSupported(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix");
  }

  /**
   * Returns the attributes for creating a file or folder with these permissions on the path's file
   * system; none if it does not support them.
   *
   * @param permissions a string such as {@code rw-------}
   */
  public static FileAttribute<?>[] creationAttributes(Path path, String permissions) {
    return areSupported(path)
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
        }
        : new FileAttribute<?>[0];
  }

  /** Whether other users have any access to a file or folder. */
  static boolean isAccessibleToOthers(Path path) throws IOException {
    return Files.getPosixFilePermissions(path).stream().anyMatch(GROUP_AND_OTHERS::contains);
  }

  /**
   * Whether files in this folder can be private; creates a temporary file to find out.
   *
   * @return true also if no file can be created there
   */
  static boolean areStored(Path folder) {
    try {
      // The JDK creates temporary files with owner-only permissions.
      Path trial = Files.createTempFile(folder, "rights", null);
      try {
        return !isAccessibleToOthers(trial);
      } finally {
        Files.delete(trial);
      }
    } catch (IOException e) {
      return true;
    }
  }

  /** Whether others can read this folder because its file system stores no permissions. */
  public static boolean areMissing(Path folder) throws IOException {
    return areSupported(folder) && isAccessibleToOthers(folder) && !areStored(folder);
  }
}
