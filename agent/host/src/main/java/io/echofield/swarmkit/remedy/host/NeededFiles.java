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
 * Decides which folders a system needs as they are, for one cleaning: those with files of installed
 * packages, of databases and of repositories.
 *
 * <p>Reads what lies above the folder to clean once, and each folder below when it is asked about
 * it. Every reason is the end of a sentence about the folder, such as "holds the database x.db".
 */
final class NeededFiles {
  /** Every program puts files here, so a database in it tells nothing about the others. */
  private static final List<Path> SHARED = List.of(Path.of("/tmp"), Path.of("/var/tmp"));

  private static final Set<String> PARTS_OF_DATABASES = Set.of("-wal", "-shm", "-journal");

  /** Files of databases are made of blocks at least this long. */
  private static final int BLOCK_BYTES = 512;

  private static final int HEAD_BYTES = 20;

  /** Folders that are tried before none is suggested. */
  private static final int TRIES_MAX = 20;

  /**
   * The first bytes of databases in one file, by where they begin: SQLite; GDBM; Berkeley DB as
   * tree, hash and queue; LMDB; bbolt. Source: file(1), and files that these programs made.
   */
  private static final List<Map.Entry<Integer, String>> HEADS =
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
  private final Optional<String> above;

  /** Reasons for folders at and below the root that other files tell. */
  private final Map<Path, String> listed = new HashMap<>();

  /** Spares a second look at the root, which may have very many files. */
  private boolean isRootFree;

  /**
   * Looks at what lies above a folder.
   *
   * @param root the real path of the folder to clean
   * @param shared whether unrelated programs put files into the root
   * @param packaged folders with files of packages, from {@link PackageFiles}
   */
  NeededFiles(Path root, boolean shared, Map<Path, String> packaged) {
    this.root = root;
    this.shared = shared;
    packaged.forEach((folder, file) -> listed.put(folder, "holds " + file));
    CleanableFolder.systemFolders()
        .filter(folder -> folder.startsWith(root))
        .forEach(folder -> listed.put(folder, "belongs to the system"));
    this.above = findAbove();
  }

  /**
   * Finds what this machine needs around and below a folder.
   *
   * @param mayHavePackages whether to look for files of packages, which takes time
   */
  static NeededFiles around(Path root, boolean mayHavePackages) throws IOException {
    Map<Path, String> packaged = mayHavePackages ? new PackageFiles().below(root) : Map.of();
    return new NeededFiles(root, SHARED.contains(root), packaged);
  }

  Path root() {
    return root;
  }

  /** Returns why nothing in the root may be deleted, with what to do; empty if files may go. */
  Optional<String> ban(long deadlineNanos) throws IOException {
    if (above.isPresent()) {
      return above.map(why -> "it " + why + "; choose another folder");
    }
    try (DirectoryStream<Path> stream = Files.newDirectoryStream(root)) {
      if (!(stream instanceof SecureDirectoryStream<Path> folder)) {
        return Optional.empty(); // the sweep refuses to begin
      }
      Optional<String> why = reason(folder, root, deadlineNanos);
      isRootFree = why.isEmpty();
      return isRootFree ? why : Optional.of("it " + why.get() + "; " + next(folder, deadlineNanos));
    } catch (AccessDeniedException e) {
      return Optional.empty(); // a user who cannot list a folder cannot clean it either
    } catch (DirectoryIteratorException e) {
      throw e.getCause();
    }
  }

  private String next(SecureDirectoryStream<Path> folder, long deadlineNanos) {
    int tries = 0;
    for (Path entry : folder) {
      Path path = root.resolve(entry.getFileName());
      boolean isHidden = path.getFileName().toString().startsWith(".");
      if (!isHidden && Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
        if (mayBeNamed(folder, path, deadlineNanos)) {
          return "name a folder below it, such as " + path;
        } else if (++tries == TRIES_MAX) {
          break;
        }
      }
    }
    return "choose another folder";
  }

  private boolean mayBeNamed(SecureDirectoryStream<Path> parent, Path path, long deadlineNanos) {
    NeededFiles needed = new NeededFiles(path, false, Map.of());
    try (SecureDirectoryStream<Path> folder =
        parent.newDirectoryStream(path.getFileName(), LinkOption.NOFOLLOW_LINKS)) {
      return !listed.containsKey(path)
          && needed.above.isEmpty()
          && needed.reason(folder, path, deadlineNanos).isEmpty();
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Returns why nothing in a folder and below it may be deleted; empty if files may go. Stops at
   * the deadline without a reason.
   *
   * @param folder the root or one below it, open
   * @param path of the same folder
   */
  Optional<String> reason(SecureDirectoryStream<Path> folder, Path path, long deadlineNanos)
      throws IOException {
    if (listed.containsKey(path)) {
      return Optional.of(listed.get(path));
    } else if (isRootFree && path.equals(root)) {
      return Optional.empty();
    }
    ProtectedData.Names names = new ProtectedData.Names(path, data -> true);
    // The caller reads the names too, and each stream gives them once.
    try (SecureDirectoryStream<Path> again =
        folder.newDirectoryStream(Path.of("."), LinkOption.NOFOLLOW_LINKS)) {
      for (Path entry : again) {
        Path name = entry.getFileName();
        Optional<ProtectedData> data = names.add(name.toString());
        if (data.isPresent()) {
          return data.map(known -> "holds " + known.what() + " (" + name + ")");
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

  /** Whether a file stays although others in its folder may go. */
  boolean keeps(SecureDirectoryStream<Path> folder, Path path) throws IOException {
    String name = path.getFileName().toString();
    return name.startsWith(GitIndex.FOLDER)
        || (isShared(path.getParent())
            && (PARTS_OF_DATABASES.stream().anyMatch(name::endsWith)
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
              || (file.size() > 0 && file.size() % BLOCK_BYTES == 0 && hasHead(folder, name)));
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

  private static boolean hasHead(SecureDirectoryStream<Path> folder, Path name) throws IOException {
    byte[] bytes;
    try (SeekableByteChannel file =
        folder.newByteChannel(name, Set.of(StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS))) {
      bytes = Channels.newInputStream(file).readNBytes(HEAD_BYTES);
    } catch (AccessDeniedException e) {
      return false; // only its name can tell
    }
    String head = new String(bytes, StandardCharsets.ISO_8859_1);
    return HEADS.stream().anyMatch(known -> head.startsWith(known.getValue(), known.getKey()));
  }

  /** Looks at each folder above the root, and lists what git tracks below. */
  private Optional<String> findAbove() {
    for (Path top = root.getParent(); top != null; top = top.getParent()) {
      Path below = top.relativize(root);
      Optional<ProtectedData> owner =
          find(top, new ProtectedData.Names(top, data -> !data.frees(below)));
      // The machine's own root is a whole system, of course.
      if (owner.isPresent() && top.getNameCount() > 0) {
        return Optional.of("belongs to " + owner.get().what() + " in " + top);
      }
      if (Files.exists(top.resolve(GitIndex.FOLDER), LinkOption.NOFOLLOW_LINKS)) {
        try {
          GitIndex.tracked(top, root)
              .forEach((at, file) -> listed.put(at, "holds " + file + ", which git tracks"));
        } catch (IOException e) {
          return Optional.of("may hold files that git tracks: " + e.getMessage());
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<ProtectedData> find(Path folder, ProtectedData.Names names) {
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
      for (Path entry : entries) {
        Optional<ProtectedData> data = names.add(entry.getFileName().toString());
        if (data.isPresent()) {
          return data;
        }
      }
      return Optional.empty();
    } catch (IOException | DirectoryIteratorException e) {
      // This user may not list it, but can ask for single names.
      return ProtectedData.plainNames()
          .filter(name -> Files.exists(folder.resolve(name), LinkOption.NOFOLLOW_LINKS))
          .flatMap(name -> names.add(name).stream())
          .findFirst();
    }
  }
}
