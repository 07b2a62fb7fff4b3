package io.echofield.swarmkit.feature.transfer;

import io.echofield.swarmkit.core.text.ShellWord;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.machine.ThisUser;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Opens the files that the machine's owner lets operators read and write, and no others. A path is
 * followed name by name from an accepted folder, and never through a link. Any thread.
 *
 * <p>Each method throws an IOException with the reason for people if it refuses.
 */
public final class AcceptedFolders {
  /** A task has room for no more. */
  public static final int PATH_BYTES_MAX = 400;

  /** Other programs run or obey what is here, whoever owns it. */
  private static final List<String> SYSTEM =
      List.of(
          "/bin",
          "/boot",
          "/dev",
          "/etc",
          "/lib",
          "/lib64",
          "/proc",
          "/run",
          "/sbin",
          "/sys",
          "/usr",
          "/var/lib/dpkg",
          "/var/spool/cron");

  /** These show the memory, environment and open files of the node itself. */
  private static final List<String> KERNEL = List.of("/dev", "/proc", "/sys");

  private static final Set<PosixFilePermission> RUNS = PosixFilePermissions.fromString("--x--x--x");

  private final List<String> folders;
  private final List<Path> closed;

  /** {@code closed}: files and folders that are never opened, even within an accepted folder. */
  AcceptedFolders(List<String> folders, List<Path> closed) {
    this.folders = List.copyOf(folders);
    this.closed = List.copyOf(closed);
  }

  /** Whether this is an absolute path other than the root, without {@code .} and {@code ..}. */
  public static boolean isPlain(String path) {
    return path.startsWith("/")
        && path.getBytes(StandardCharsets.UTF_8).length <= PATH_BYTES_MAX
        && path.chars().noneMatch(Character::isISOControl)
        && Stream.of(path.substring(1).split("/", -1))
            .noneMatch(name -> name.isEmpty() || name.equals(".") || name.equals(".."));
  }

  /** Returns the last name of a plain path. */
  public static String nameOf(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  static String folderOf(String path) {
    return path.substring(0, Math.max(1, path.lastIndexOf('/')));
  }

  /** Returns the innermost accepted folder that has this file. */
  Optional<String> accepted(String path) {
    return folders.stream()
        .filter(folder -> isPlain(path) && path.startsWith(folder + "/"))
        .max(Comparator.comparingInt(String::length));
  }

  FileChannel read(String path) throws IOException {
    return read(path, require(path));
  }

  /** Opens a file that the owner has named itself. */
  FileChannel readNamed(String path) throws IOException {
    return read(path, folderOf(path));
  }

  private FileChannel read(String path, String accepted) throws IOException {
    try (OpenFolder folder = walk(path, accepted, KERNEL)) {
      return folder.read(nameOf(path));
    } catch (AccessDeniedException e) {
      throw new IOException(
          Texts.format(
              "the user %s may not read %s; add it to the file's group, and restart the node",
              ThisUser.name(), path),
          e);
    }
  }

  /** Opens the folder in which this file may be written. */
  OpenFolder forWriting(String path) throws IOException {
    String accepted = require(path);
    Path parent = Path.of(folderOf(path));
    if (Files.isDirectory(parent) && !(Files.isWritable(parent) && Files.isReadable(parent))) {
      throw new IOException(
          Texts.format(
              "the node may not write there; on that machine, type: sudo chown %s %s",
              ThisUser.name(), ShellWord.of(parent)));
    }
    OpenFolder folder = walk(path, accepted, SYSTEM);
    try {
      Optional<PosixFileAttributes> old = folder.attributes(nameOf(path));
      if (old.filter(file -> !file.isRegularFile()).isPresent()) {
        throw new IOException(path + " is a link or no ordinary file");
      } else if (old.filter(file -> !Collections.disjoint(file.permissions(), RUNS)).isPresent()
          && keepsModes(folder)) {
        throw new IOException(path + " is executable, and a transfer never replaces a program");
      }
      return folder;
    } catch (IOException e) {
      folder.close();
      throw e;
    }
  }

  /** On FAT all files look executable. */
  private static boolean keepsModes(OpenFolder folder) throws IOException {
    return !Set.of("vfat", "exfat", "msdos").contains(Files.getFileStore(folder.path()).type());
  }

  private String require(String path) throws IOException {
    if (!isPlain(path)) {
      throw new IOException("a path begins with / and has no . or .. in it");
    }
    if (folders.contains(path)) {
      throw new IOException(path + " is a folder; name a file in it");
    }
    // Nobody is advised to open the whole machine or its settings.
    String folder = folderOf(path);
    boolean isSystem = folder.equals("/") || SYSTEM.stream().anyMatch(Path.of(folder)::startsWith);
    return accepted(path)
        .orElseThrow(
            () ->
                isSystem
                    ? new IOException("its owner has not accepted the folder " + folder)
                    : notAccepted("that folder", "files=" + folder));
  }

  /** Returns the refusal of what the owner has not named, with the line that would name it. */
  static IOException notAccepted(String what, String word) {
    return new IOException(
        "its owner has not accepted %s; on that machine, type: sudo echofield config accept %s"
            .formatted(what, ShellWord.of(word)));
  }

  private OpenFolder walk(String path, String accepted, List<String> barred) throws IOException {
    List<String> names =
        List.of(path.substring(accepted.length()).replaceFirst("^/", "").split("/"));
    if (names.stream().anyMatch(name -> name.startsWith("."))) {
      throw new IOException("hidden files and folders are not transferred");
    } else if (!Files.isDirectory(Path.of(accepted))) {
      throw new IOException("there is no folder " + accepted);
    }
    // The owner's own path may have links.
    Path start = Path.of(accepted).toRealPath();
    Path whole = start.resolve(String.join("/", names));
    if (barred.stream().anyMatch(whole::startsWith) && !whole.startsWith("/dev/shm")) {
      throw new IOException(path + " belongs to the system");
    }
    Set<Object> keys = closedKeys();
    OpenFolder folder = OpenFolder.at(start);
    try {
      for (Path above = start; above != null; above = above.getParent()) {
        refuse(keys, fileKey(above), path);
      }
      refuse(keys, Optional.of(folder.fileKey()), path);
      for (String name : names.subList(0, names.size() - 1)) {
        try (OpenFolder parent = folder) {
          folder = parent.below(name);
        }
        refuse(keys, Optional.of(folder.fileKey()), path);
      }
      refuse(keys, folder.attributes(nameOf(path)).map(PosixFileAttributes::fileKey), path);
      return folder;
    } catch (IOException e) {
      folder.close();
      throw e;
    }
  }

  private static void refuse(Set<Object> closedKeys, Optional<Object> key, String path)
      throws IOException {
    if (key.filter(closedKeys::contains).isPresent()) {
      throw new IOException(path + " belongs to the node itself");
    }
  }

  /** Identifies them by inode, so that no mount or hard link gives them another name. */
  private Set<Object> closedKeys() throws IOException {
    Set<Object> keys = new HashSet<>();
    for (Path path : closed) {
      fileKey(path).ifPresent(keys::add);
      if (Files.isDirectory(path.resolve("keys"))) {
        try (Stream<Path> files = Files.walk(path.resolve("keys").toRealPath(), 1)) {
          files.forEach(file -> fileKey(file).ifPresent(keys::add));
        }
      }
    }
    return keys;
  }

  private static Optional<Object> fileKey(Path path) {
    try {
      return Optional.ofNullable(Files.readAttributes(path, BasicFileAttributes.class).fileKey());
    } catch (IOException e) {
      return Optional.empty(); // then this process cannot open it either
    }
  }
}
