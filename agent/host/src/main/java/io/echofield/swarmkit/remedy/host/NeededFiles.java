package io.echofield.swarmkit.remedy.host;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Determines which folders a cleanup must skip: those with files of installed packages, databases
 * or repositories.
 *
 * <p>Inspects the ancestors of the folder to clean once, and each subfolder on demand. Every reason
 * is the end of a sentence about the folder, such as "holds the database x.db".
 */
final class NeededFiles {
  /**
   * Folders that all programs share. A database in one of them does not protect the other files.
   */
  private static final List<Path> SHARED_FOLDERS = List.of(Path.of("/tmp"), Path.of("/var/tmp"));

  private static final Set<String> DATABASE_SUFFIXES = Set.of("-wal", "-shm", "-journal");

  /** Smallest block size of a database file. Its length is a multiple of this. */
  private static final int BLOCK_BYTES = 512;

  private static final int HEADER_BYTES = 20;

  /** Maximum number of subfolders that are examined to suggest an alternative. */
  private static final int TRIES_MAX = 20;

  /**
   * Offsets and magic numbers of single-file databases: SQLite; GDBM; Berkeley DB as tree, hash and
   * queue; LMDB; bbolt. Source: file(1), and files that these programs made.
   */
  private static final List<Map.Entry<Integer, String>> MAGIC_NUMBERS =
      List.of(
          Map.entry(0, "SQLite format 3\0"),
          Map.entry(1, "\u009aW\u0013"),
          Map.entry(12, "b1\5\0"),
          Map.entry(12, "a\u0015\6\0"),
          Map.entry(12, "S\"\4\0"),
          Map.entry(16, "\u00de\u00c0\u00ef\u00be"),
          Map.entry(16, "\u00ed\u00da\f\u00ed"));

  private final Path root;
  private final boolean shared;
  private final Optional<String> ancestorReason;

  /**
   * Why folders at or below the root are protected, according to package lists, git indexes and the
   * list of system folders.
   */
  private final Map<Path, String> reasonByFolder = new HashMap<>();

  /**
   * Whether the root was found to be unprotected. Avoids scanning it twice, since it may be very
   * large.
   */
  private boolean isRootUnprotected;

  /**
   * Creates an instance and inspects the ancestors of {@code root}.
   *
   * @param root the real path of the folder to clean
   * @param shared whether unrelated programs put files into the root
   * @param packageFileByFolder folders with files of packages, from {@link PackageFiles}
   */
  NeededFiles(Path root, boolean shared, Map<Path, String> packageFileByFolder) {
    this.root = root;
    this.shared = shared;
    packageFileByFolder.forEach((folder, file) -> reasonByFolder.put(folder, "holds " + file));
    CleanableFolder.systemFolders()
        .filter(folder -> folder.startsWith(root))
        .forEach(folder -> reasonByFolder.put(folder, "belongs to the system"));
    this.ancestorReason = inspectAncestors();
  }

  /**
   * Finds the protected files in and around a folder of this machine.
   *
   * @param mayHavePackages whether to look for files of packages, which takes time
   */
  static NeededFiles scan(Path root, boolean mayHavePackages) throws IOException {
    Map<Path, String> packageFileByFolder =
        mayHavePackages ? new PackageFiles().findBelow(root) : Map.of();
    return new NeededFiles(root, SHARED_FOLDERS.contains(root), packageFileByFolder);
  }

  Path root() {
    return root;
  }

  /** Returns why nothing in the root may be deleted, with advice; empty if it may be cleaned. */
  Optional<String> banReason(long deadlineNanos) throws IOException {
    if (ancestorReason.isPresent()) {
      return ancestorReason.map(why -> "it " + why + "; choose another folder");
    }
    try (DirectoryStream<Path> stream = Files.newDirectoryStream(root)) {
      if (!(stream instanceof SecureDirectoryStream<Path> folder)) {
        return Optional.empty(); // FolderCleanup refuses to run without a SecureDirectoryStream.
      }
      Optional<String> why = reason(folder, root, deadlineNanos);
      isRootUnprotected = why.isEmpty();
      return isRootUnprotected
          ? why
          : Optional.of("it " + why.get() + "; " + suggestAlternative(folder, deadlineNanos));
    } catch (AccessDeniedException e) {
      return Optional.empty(); // a user who cannot list a folder cannot clean it either
    } catch (DirectoryIteratorException e) {
      throw e.getCause();
    }
  }

  private String suggestAlternative(SecureDirectoryStream<Path> folder, long deadlineNanos) {
    int tries = 0;
    for (Path entry : folder) {
      Path path = root.resolve(entry.getFileName());
      boolean isHidden = path.getFileName().toString().startsWith(".");
      if (!isHidden && Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
        if (isCleanable(folder, path, deadlineNanos)) {
          return "name a folder below it, such as " + path;
        } else if (++tries == TRIES_MAX) {
          break;
        }
      }
    }
    return "choose another folder";
  }

  private boolean isCleanable(SecureDirectoryStream<Path> parent, Path path, long deadlineNanos) {
    NeededFiles needed = new NeededFiles(path, false, Map.of());
    try (SecureDirectoryStream<Path> folder =
        parent.newDirectoryStream(path.getFileName(), LinkOption.NOFOLLOW_LINKS)) {
      return !reasonByFolder.containsKey(path)
          && needed.ancestorReason.isEmpty()
          && needed.reason(folder, path, deadlineNanos).isEmpty();
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Returns why nothing in a folder and below it may be deleted; empty if it may be cleaned. Stops
   * at the deadline without a reason.
   *
   * @param folder an open stream of the root or a subfolder
   * @param path the path of {@code folder}
   */
  Optional<String> reason(SecureDirectoryStream<Path> folder, Path path, long deadlineNanos)
      throws IOException {
    if (reasonByFolder.containsKey(path)) {
      return Optional.of(reasonByFolder.get(path));
    } else if (isRootUnprotected && path.equals(root)) {
      return Optional.empty();
    }
    ProtectedData.Detector names = new ProtectedData.Detector(path, data -> true);
    // Open a second stream, because the caller iterates over the first, which works only once.
    try (SecureDirectoryStream<Path> again =
        folder.newDirectoryStream(Path.of("."), LinkOption.NOFOLLOW_LINKS)) {
      for (Path entry : again) {
        Path name = entry.getFileName();
        Optional<ProtectedData> data = names.add(name.toString());
        if (data.isPresent()) {
          return data.map(known -> "holds " + known.description() + " (" + name + ")");
        } else if (!isShared(path) && isDatabase(again, name)) {
          return Optional.of("holds the database " + name);
        } else if (System.nanoTime() - deadlineNanos >= 0) {
          break;
        }
      }
    } catch (DirectoryIteratorException e) {
      throw e.getCause();
    }
    return Optional.empty();
  }

  /** Whether a file must be kept even though its folder may be cleaned. */
  boolean mustKeep(SecureDirectoryStream<Path> folder, Path path) throws IOException {
    String name = path.getFileName().toString();
    return name.startsWith(GitIndex.FOLDER)
        || (isShared(path.getParent())
            && (DATABASE_SUFFIXES.stream().anyMatch(name::endsWith)
                || isDatabase(folder, path.getFileName())));
  }

  private boolean isShared(Path folder) {
    return shared && folder.equals(root);
  }

  private static boolean isDatabase(SecureDirectoryStream<Path> folder, Path name)
      throws IOException {
    try {
      BasicFileAttributes file = attributes(folder, name);
      return file.isRegularFile()
          && (ProtectedData.isDatabase(name.toString())
              || (file.size() > 0
                  && file.size() % BLOCK_BYTES == 0
                  && hasMagicNumber(folder, name)));
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  static BasicFileAttributes attributes(SecureDirectoryStream<Path> folder, Path name)
      throws IOException {
    return folder
        .getFileAttributeView(name, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
        .readAttributes();
  }

  private static boolean hasMagicNumber(SecureDirectoryStream<Path> folder, Path name)
      throws IOException {
    byte[] bytes;
    try (SeekableByteChannel file =
        folder.newByteChannel(name, Set.of(StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS))) {
      bytes = Channels.newInputStream(file).readNBytes(HEADER_BYTES);
    } catch (AccessDeniedException e) {
      return false; // An unreadable database can be recognised only by its name.
    }
    String head = new String(bytes, StandardCharsets.ISO_8859_1);
    return MAGIC_NUMBERS.stream()
        .anyMatch(known -> head.startsWith(known.getValue(), known.getKey()));
  }

  /**
   * Returns why an ancestor protects the root, if one does. Also records the folders with files
   * that git tracks.
   */
  private Optional<String> inspectAncestors() {
    for (Path top = root.getParent(); top != null; top = top.getParent()) {
      Path below = top.relativize(root);
      Optional<ProtectedData> owner =
          find(top, new ProtectedData.Detector(top, data -> !data.exempts(below)));
      // Ignore /, which always matches "a whole system".
      if (owner.isPresent() && top.getNameCount() > 0) {
        return Optional.of("belongs to " + owner.get().description() + " in " + top);
      }
      if (Files.exists(top.resolve(GitIndex.FOLDER), LinkOption.NOFOLLOW_LINKS)) {
        try {
          GitIndex.firstTrackedFileByFolder(top, root)
              .forEach(
                  (at, file) -> reasonByFolder.put(at, "holds " + file + ", which git tracks"));
        } catch (IOException e) {
          return Optional.of("may hold files that git tracks: " + e.getMessage());
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<ProtectedData> find(Path folder, ProtectedData.Detector names) {
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
      for (Path entry : entries) {
        Optional<ProtectedData> data = names.add(entry.getFileName().toString());
        if (data.isPresent()) {
          return data;
        }
      }
      return Optional.empty();
    } catch (IOException | DirectoryIteratorException e) {
      // This user cannot list the folder, but can still test for individual names.
      return ProtectedData.literalNames()
          .filter(name -> Files.exists(folder.resolve(name), LinkOption.NOFOLLOW_LINKS))
          .flatMap(name -> names.add(name).stream())
          .findFirst();
    }
  }
}
