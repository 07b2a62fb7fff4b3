package io.echofield.swarmkit.feature.transfer.storage;

import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.core.text.NaturalOrder;
import io.echofield.swarmkit.core.text.ShellWord;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.data.io.OpenFolder;
import io.echofield.swarmkit.feature.transfer.model.TransferTexts;
import io.echofield.swarmkit.feature.transfer.storage.FolderContents.Item;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.machine.ThisUser;
import io.echofield.swarmkit.remedy.UpgradeConsent;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Opens the files that the machine's owner lets operators read and write, and no others. A path is
 * followed name by name from an accepted folder, and never through a symbolic link. Thread-safe.
 *
 * <p>Each method refuses by throwing an IOException with a user-facing reason.
 */
public final class AcceptedFolders {
  /** Maximum length of a path, so that it fits into a task. */
  public static final int PATH_BYTES_MAX = 400;

  /** Maximum number of entries in a listing. For a larger folder, the newest are listed. */
  static final int LISTED_ENTRIES_MAX = 5_000;

  /**
   * How long a list of the node's keys is used. A fast transfer opens its folder 500 times a
   * second.
   */
  private static final long KEYS_MILLIS = 100;

  /**
   * Directories that are never written, whoever owns them, because other programs execute or trust
   * their contents.
   */
  private static final List<String> SYSTEM_DIRECTORIES =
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

  /**
   * Directories that are never read, because they expose the node's own memory, environment and
   * open files.
   */
  private static final List<String> KERNEL_DIRECTORIES = List.of("/dev", "/proc", "/sys");

  private static final Set<PosixFilePermission> EXECUTE_PERMISSIONS =
      PosixFilePermissions.fromString("--x--x--x");

  private final List<String> folders;
  private final List<Path> protectedPaths;
  private volatile Optional<ProtectedKeys> lastKeys = Optional.empty();

  private record ProtectedKeys(Set<Object> keys, long millis) {}

  /**
   * Creates an instance. The paths in {@code protectedPaths} are never opened, even within an
   * accepted folder.
   */
  public AcceptedFolders(List<String> folders, List<Path> protectedPaths) {
    this.folders = List.copyOf(folders);
    this.protectedPaths = List.copyOf(protectedPaths);
  }

  /** Whether this is an absolute path other than the root, without {@code .} and {@code ..}. */
  public static boolean isPlain(String path) {
    return path.startsWith("/")
        && path.getBytes(StandardCharsets.UTF_8).length <= PATH_BYTES_MAX
        && path.chars().noneMatch(Character::isISOControl)
        && Stream.of(path.substring(1).split("/", -1))
            .noneMatch(name -> name.isEmpty() || name.equals(".") || name.equals(".."));
  }

  /** Whether a folder is the root or belongs to the operating system. */
  public static boolean isSystem(String folder) {
    return folder.equals("/")
        || SYSTEM_DIRECTORIES.stream().anyMatch(top -> (folder + "/").startsWith(top + "/"));
  }

  /** Returns the last component of a normalised path. */
  public static String nameOf(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  public static String folderOf(String path) {
    return path.substring(0, Math.max(1, path.lastIndexOf('/')));
  }

  /** Returns the innermost accepted folder that has this file. */
  public Optional<String> acceptedFolderOf(String path) {
    return folders.stream()
        .filter(folder -> isPlain(path) && path.startsWith(folder + "/"))
        .max(Comparator.comparingInt(String::length));
  }

  public FileChannel read(String path) throws IOException {
    return read(path, requireAccepted(path));
  }

  /** Opens a file that the machine's owner has named explicitly. */
  public FileChannel readNamed(String path) throws IOException {
    return read(path, folderOf(path));
  }

  /** Opens a file below a folder whose own path the caller trusts. */
  public FileChannel read(String path, String accepted) throws IOException {
    try (OpenFolder folder = walk(path, accepted, false)) {
      if (folder.attributes(nameOf(path)).filter(PosixFileAttributes::isDirectory).isPresent()) {
        throw new IOException(TransferTexts.folder(path));
      }
      return folder.read(nameOf(path));
    } catch (AccessDeniedException e) {
      throw unreadable(path, e);
    }
  }

  /**
   * Opens a folder. {@code needsConsent} is false if the path comes from the owner's own settings.
   */
  public OpenFolder openFolder(String path, boolean needsConsent, boolean writes)
      throws IOException {
    return walk(path + "/", needsConsent ? requireAccepted(path + "/-") : path, writes, false);
  }

  private static IOException unreadable(String path, IOException cause) {
    return new IOException(
        Texts.format(
            "the user %s may not read %s; add it to the file's group, and restart the node",
            ThisUser.name(), path),
        cause);
  }

  /**
   * Describes the files and folders in a folder that a transfer may use, in the order of their
   * names. For {@code /} it names the accepted folders.
   */
  public FolderContents list(String path) throws IOException {
    Queue<Item> newest =
        new PriorityQueue<>(Comparator.comparing(item -> item.modified().orElseThrow()));
    long count = 0;
    long invalidNames = 0;
    long skipped = 0;
    if (path.equals("/")) {
      List<Item> accepted =
          folders.stream()
              .map(name -> new Item(name, "folder", Optional.empty(), Optional.empty()))
              .toList();
      return new FolderContents(accepted, Optional.empty(), Optional.empty(), Optional.empty());
    }
    try (OpenFolder folder = walk(path + "/", requireAccepted(path + "/-"), false)) {
      Set<Object> keys = protectedKeys();
      for (Path entry : folder.entries()) {
        String name = entry.getFileName().toString();
        Optional<PosixFileAttributes> found =
            folder
                .attributes(name)
                .filter(one -> one.isRegularFile() || one.isDirectory())
                .filter(one -> !keys.contains(one.fileKey()));
        if (!name.startsWith(".")
            && (!isPlain("/" + name) || !entry.equals(entry.resolveSibling(name)))) {
          invalidNames++;
        } else if (found.isPresent() && !name.startsWith(".")) {
          newest.add(item(name, found.get()));
          if (++count > LISTED_ENTRIES_MAX) {
            newest.remove();
          }
        } else {
          skipped++;
        }
      }
    } catch (AccessDeniedException e) {
      throw unreadable(path, e);
    }
    return new FolderContents(
        newest.stream().sorted(Comparator.comparing(Item::name, NaturalOrder.NAMES)).toList(),
        Optional.of(count - newest.size()),
        Optional.of(invalidNames),
        Optional.of(skipped));
  }

  private static Item item(String name, PosixFileAttributes file) {
    return new Item(
        name,
        file.isDirectory() ? "folder" : "file",
        file.isRegularFile() ? Optional.of(file.size()) : Optional.empty(),
        Optional.of(Documents.time(file.lastModifiedTime().toMillis())));
  }

  /**
   * Resolves a destination as scp does. Returns the path's parent if that is a file, or is missing
   * and has the same name as the file; otherwise returns the path.
   */
  public String resolveDestination(String path) {
    String to = folderOf(path);
    if (!isPlain(path) || acceptedFolderOf(to).isEmpty() || folders.contains(to)) {
      return path;
    }
    boolean isNew =
        nameOf(to).equals(nameOf(path)) && Files.notExists(Path.of(to), LinkOption.NOFOLLOW_LINKS);
    return isNew || Files.isRegularFile(Path.of(to), LinkOption.NOFOLLOW_LINKS) ? to : path;
  }

  /** Opens the folder in which this file may be written, and creates it if it is missing. */
  public OpenFolder openForWriting(String path) throws IOException {
    String accepted = requireAccepted(path);
    Path parent = Path.of(folderOf(path));
    while (Files.notExists(parent) && !parent.equals(Path.of(accepted))) {
      parent = parent.getParent();
    }
    if (Files.isDirectory(parent) && !(Files.isWritable(parent) && Files.isReadable(parent))) {
      throw new IOException(
          Texts.format(
              "the node may not write there; on that machine, type: sudo chown %s %s",
              ThisUser.name(), ShellWord.of(parent)));
    }
    OpenFolder folder = walk(path, accepted, true);
    try {
      Optional<PosixFileAttributes> old = folder.attributes(nameOf(path));
      if (old.filter(file -> !file.isRegularFile()).isPresent()) {
        String advice = old.get().isDirectory() ? "; to put a file into it, end --to with /" : "";
        throw new IOException(path + " is a link or no ordinary file" + advice);
      } else if (old.filter(file -> !Collections.disjoint(file.permissions(), EXECUTE_PERMISSIONS))
              .isPresent()
          && supportsPermissions(folder)) {
        throw new IOException(path + " is executable, and a transfer never replaces a program");
      }
      return folder;
    } catch (IOException e) {
      folder.close();
      throw e;
    }
  }

  /** Whether the file system stores permissions. On FAT all files appear executable. */
  private static boolean supportsPermissions(OpenFolder folder) throws IOException {
    return !Set.of("vfat", "exfat", "msdos").contains(Files.getFileStore(folder.path()).type());
  }

  private String requireAccepted(String path) throws IOException {
    if (!isPlain(path)) {
      throw new IOException(TransferTexts.BAD_PATH);
    }
    if (folders.contains(path)) {
      throw new IOException(TransferTexts.acceptedFolder(path));
    }
    // Never advise the user to accept the root or a system directory.
    String folder = folderOf(path);
    String word = folder.equals(UpgradeConsent.FOLDER) ? UpgradeConsent.WORD : "files=" + folder;
    return acceptedFolderOf(path)
        .orElseThrow(() ->
            isSystem(folder)
                ? new IOException("its owner has not accepted the folder " + folder)
                : notAccepted("that folder", word));
  }

  /**
   * Returns the exception for something that the owner has not accepted, with the command that
   * would accept it.
   */
  public static IOException notAccepted(String what, String word) {
    return new IOException(
        "its owner has not accepted %s; on that machine, type: sudo echofield config accept %s"
            .formatted(what, ShellWord.of(word)));
  }

  /** Opens the folder of a file, or the folder itself if the path ends with a slash. */
  private OpenFolder walk(String path, String accepted, boolean writes) throws IOException {
    return walk(path, accepted, writes, writes);
  }

  private OpenFolder walk(String path, String accepted, boolean writes, boolean creates)
      throws IOException {
    List<String> barred = writes ? SYSTEM_DIRECTORIES : KERNEL_DIRECTORIES;
    List<String> names =
        List.of(path.substring(accepted.length()).replaceFirst("^/", "").split("/", -1));
    if (names.stream().anyMatch(name -> name.startsWith("."))) {
      throw new IOException("hidden files and folders are not transferred");
    } else if (!Files.isDirectory(Path.of(accepted))) {
      throw new IOException("there is no folder " + accepted);
    }
    // The accepted folder's own path may contain symbolic links.
    Path start = Path.of(accepted).toRealPath();
    Path fullPath = start.resolve(String.join("/", names));
    if (barred.stream().anyMatch(fullPath::startsWith) && !fullPath.startsWith("/dev/shm")) {
      throw new IOException(path + " belongs to the system");
    }
    Set<Object> keys = protectedKeys();
    OpenFolder folder = OpenFolder.at(start);
    try {
      for (Path above = start; above != null; above = above.getParent()) {
        rejectIfProtected(keys, OpenFolder.fileKey(above), path);
      }
      rejectIfProtected(keys, Optional.of(folder.fileKey()), path);
      for (String name : names.subList(0, names.size() - 1)) {
        try (OpenFolder parent = folder) {
          folder = parent.openSubfolder(name, creates);
        }
        rejectIfProtected(keys, Optional.of(folder.fileKey()), path);
      }
      if (!path.endsWith("/")) {
        rejectIfProtected(
            keys, folder.attributes(nameOf(path)).map(PosixFileAttributes::fileKey), path);
      }
      return folder;
    } catch (IOException e) {
      folder.close();
      throw e;
    }
  }

  private static void rejectIfProtected(
      Set<Object> protectedKeys, Optional<Object> key, String path) throws IOException {
    if (key.filter(protectedKeys::contains).isPresent()) {
      throw new IOException(path + " belongs to the node itself");
    }
  }

  /**
   * Returns the inode keys of the protected paths, so that no mount or hard link can expose them
   * under another name.
   */
  public Set<Object> protectedKeys() throws IOException {
    long now = LinkThread.monoMillis();
    Optional<ProtectedKeys> known = lastKeys.filter(last -> now - last.millis() < KEYS_MILLIS);
    if (known.isEmpty()) {
      known = Optional.of(new ProtectedKeys(Set.copyOf(findProtectedKeys()), now));
      lastKeys = known;
    }
    return known.get().keys();
  }

  private Set<Object> findProtectedKeys() throws IOException {
    Set<Object> keys = new HashSet<>();
    for (Path path : protectedPaths) {
      OpenFolder.fileKey(path).ifPresent(keys::add);
      if (Files.isDirectory(path.resolve("keys"))) {
        try (Stream<Path> files = Files.walk(path.resolve("keys").toRealPath(), 1)) {
          files.forEach(file -> OpenFolder.fileKey(file).ifPresent(keys::add));
        }
      }
    }
    return keys;
  }
}
