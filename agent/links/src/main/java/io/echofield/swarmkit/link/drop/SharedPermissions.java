package io.echofield.swarmkit.link.drop;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.IntBinaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives new files and folders the permissions of the shared folder, whatever the user's umask is.
 *
 * <p>All changes are best effort: FAT and many network shares give all files the same permissions,
 * and some systems have none. Never follows a symbolic link in place of the new file.
 */
public final class SharedPermissions {
  private static final Logger log = LoggerFactory.getLogger(SharedPermissions.class);

  private static final String MODE = "mode";
  private static final String GROUP = "gid";
  private static final String UNIX = "unix:";

  // File mode bits; see inode(7).
  private static final int INHERITED_BITS = 03777; // All mode bits except setuid.
  private static final int SETGID = 02000;
  private static final int OWNER_ALL = 0700;
  private static final int GROUP_ALL = 0070;
  private static final int OTHERS_ALL = 0007;
  private static final int READ = 0444;
  private static final int READ_AND_EXECUTE = 0555;

  private SharedPermissions() {}

  /**
   * Prepares a folder in which other nodes create subfolders: gives it the group, permissions,
   * setgid and sticky bits of its parent.
   */
  public static void share(Path folder) {
    inherit(folder, (own, parent) -> parent | OWNER_ALL);
  }

  /** Prepares a folder that only this node writes: everyone who may read its parent may read it. */
  static void makeFolderReadable(Path folder) {
    inherit(folder, (own, parent) -> own | (parent & READ_AND_EXECUTE));
  }

  /** Prepares a file that only this node writes: everyone who may read its folder may read it. */
  public static void makeFileReadable(Path file) {
    inherit(file, (own, parent) -> own | (parent & READ));
  }

  /**
   * Makes a new file inherit its parent's group and mode; {@code combineModes} computes the new
   * mode from the file's and the parent's.
   */
  private static void inherit(Path path, IntBinaryOperator combineModes) {
    try {
      Map<String, Object> parent =
          Files.readAttributes(path.toAbsolutePath().getParent(), UNIX + "mode,gid");
      Map<String, Object> own =
          Files.readAttributes(path, UNIX + "mode,gid", LinkOption.NOFOLLOW_LINKS);
      int inherited = (Integer) parent.get(MODE) & INHERITED_BITS;
      if (!own.get(GROUP).equals(parent.get(GROUP))
          && !trySetAttribute(path, GROUP, parent.get(GROUP))) {
        // The group could not be set: its members get only the permissions of all users.
        inherited = (inherited & ~GROUP_ALL) | ((inherited & OTHERS_ALL) << 3);
      }
      int before = (Integer) own.get(MODE) & INHERITED_BITS;
      int after = combineModes.applyAsInt(before, inherited);
      if (after != before && !trySetAttribute(path, MODE, after)) {
        // The service may be forbidden to set or keep the setgid bit.
        trySetAttribute(path, MODE, after & ~SETGID);
      }
    } catch (UnsupportedOperationException | IllegalArgumentException e) {
      // The file system has no Unix permissions.
    } catch (IOException e) {
      log.trace("file={} rights=unknown reason=\"{}\"", path, e.getMessage());
    }
  }

  private static boolean trySetAttribute(Path path, String attribute, Object value) {
    try {
      Files.setAttribute(path, UNIX + attribute, value, LinkOption.NOFOLLOW_LINKS);
      return true;
    } catch (IOException e) {
      log.trace("file={} {}=unchanged reason=\"{}\"", path, attribute, e.getMessage());
      return false;
    }
  }
}
