package io.echofield.swarmkit.store;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Preallocated files and folders, with which small files can be replaced on a disk without free
 * blocks or inodes. They serve all paths below the parent of their folder. Safe for use by multiple
 * threads and processes.
 *
 * <p>A spare is overwritten and renamed into place, and the replaced file is wiped and becomes a
 * spare. So nothing is freed that another program could take. Only new and growing files use spares
 * up. This does not help on a copy-on-write file system.
 */
public final class SpareFiles {
  public static final String FOLDER = ".spare-files";

  /** Size of the largest spare. A larger file needs free space. */
  public static final int BYTES_MAX = 256 << 10;

  private static final int BLOCK_BYTES = 4 << 10;

  /** The number of spares of one block, two blocks, four blocks and so on: 2.9 MB. */
  private static final List<Integer> COUNTS = List.of(64, 12, 12, 8, 8, 4, 4);

  private static final int FOLDERS = 8;

  /** New files leave this many spares, so that existing ones can always be replaced. */
  private static final int KEPT_FOR_REPLACING = 8;

  /** A refill does not compete for a disk's last bytes. */
  private static final long FREE_BYTES_MIN = 8_000_000;

  // Spares are named by a prefix and a number. Short names keep their folder within one block.
  private static final String FILE_PREFIX = "f";
  private static final String FOLDER_PREFIX = "d";

  private final Path folder;

  // The only files that may hold data.
  private final Path draft;
  private final Path replaced;

  /** The folder's modification time when it was last complete. */
  private volatile long completeMillis = -1;

  private interface SpareUse {
    void apply(SpareFiles spares) throws IOException;
  }

  /** Creates the spares for the paths below a folder, without accessing the disk. */
  public SpareFiles(Path top) {
    this.folder = top.resolve(FOLDER);
    this.draft = folder.resolve("new");
    this.replaced = folder.resolve("old");
  }

  /** Creates the missing spares of up to this size, as far as there is room. */
  public void refill(int bytesMax) {
    if (folder.toFile().lastModified() == completeMillis) {
      return;
    }
    try {
      Files.createDirectories(folder, mode("rwx------"));
      if (isTrusted()) {
        locked(spares -> createMissing(bytesMax));
      }
    } catch (IOException | UnsupportedOperationException e) {
      // The next call tries again.
    }
  }

  private void createMissing(int bytesMax) throws IOException {
    if (folder.toFile().getUsableSpace() < FREE_BYTES_MIN) {
      return;
    }
    List<Long> missing = new ArrayList<>();
    for (int i = 0; (BLOCK_BYTES << i) <= bytesMax; i++) {
      missing.addAll(Collections.nCopies(COUNTS.get(i), (long) BLOCK_BYTES << i));
    }
    List<Path> surplus = new ArrayList<>();
    for (Path spare : list(FILE_PREFIX)) {
      if (!hasOneName(spare) || !isPrivate(spare) || !missing.remove(Files.size(spare))) {
        surplus.add(spare);
      }
    }
    for (int i = 0; i < missing.size(); i++) {
      overwrite(unusedName(i), filler(missing.get(i)), /* sync= */ false);
    }
    for (int i = 0; i < FOLDERS; i++) {
      Files.createDirectories(folder.resolve(FOLDER_PREFIX + i), mode("rwx------"));
    }
    for (Path spare : surplus) {
      Files.delete(spare);
    }
    completeMillis = folder.toFile().lastModified();
  }

  /**
   * Replaces a file atomically and durably, after the ordinary way has failed.
   *
   * @param secret whether to avoid spares that another user may still have open
   * @throws IOException the given failure, if spares do not help
   */
  public static void replace(
      Path file, AtomicFile.DraftContent content, boolean secret, IOException failure)
      throws IOException {
    use(file, failure, spares -> spares.exchange(file, content, secret));
  }

  /** Like {@link #replace}, to create a private folder whose parent exists. */
  static void createFolder(Path path, IOException failure) throws IOException {
    use(
        path,
        failure,
        spares ->
            AtomicFile.rename(
                spares.list(FOLDER_PREFIX).stream().findFirst().orElseThrow(SpareFiles::usedUp),
                path));
  }

  /** Deletes a file by making it a spare, if spares are missing. Returns whether it did. */
  static boolean takeBack(Path file) {
    Optional<SpareFiles> found = canBeSpare(file) ? above(file) : Optional.empty();
    if (found.isEmpty()
        || found.get().list(FILE_PREFIX).size() >= COUNTS.stream().mapToInt(count -> count).sum()) {
      return false;
    }
    try {
      found.get().locked(spares -> AtomicFile.rename(file, spares.replaced));
      return true;
    } catch (IOException e) {
      return false; // The caller deletes it.
    }
  }

  private static void use(Path path, IOException failure, SpareUse use) throws IOException {
    SpareFiles spares = above(path).orElseThrow(() -> failure);
    try {
      spares.locked(use);
    } catch (IOException e) {
      failure.addSuppressed(e);
      throw failure;
    }
  }

  private static Optional<SpareFiles> above(Path path) {
    return Stream.iterate(path.toAbsolutePath().getParent(), top -> top != null, Path::getParent)
        .map(SpareFiles::new)
        .filter(SpareFiles::isTrusted)
        .findFirst();
  }

  /** Whether the folder exists for this user alone. Anybody can create one in /tmp. */
  private boolean isTrusted() {
    try {
      return isPrivate(folder)
          && Files.getOwner(folder, NOFOLLOW_LINKS).equals(Files.getOwner(Path.of("/proc/self")));
    } catch (IOException | UnsupportedOperationException e) {
      return false;
    }
  }

  private void locked(SpareUse use) throws IOException {
    synchronized (SpareFiles.class) {
      try (FileChannel lock = open(folder.resolve("lock"))) {
        var _ = lock.lock(); // The lock is held until the channel closes.
        wipeUsed();
        try {
          use.apply(this);
        } finally {
          wipeUsed();
        }
      }
    }
  }

  private void exchange(Path file, AtomicFile.DraftContent content, boolean secret)
      throws IOException {
    if (!Files.exists(file) && list(FILE_PREFIX).size() <= KEPT_FOR_REPLACING) {
      throw usedUp();
    }
    // The content may name its own inode, so its size is known only once a spare is chosen.
    byte[] bytes = {};
    Path spare;
    do {
      spare = smallest(bytes.length, secret);
      bytes = content.bytes(spare);
    } while (bytes.length > Files.size(spare));
    AtomicFile.rename(spare, draft);
    overwrite(draft, bytes, /* sync= */ true);
    boolean freed = canBeSpare(file) && !tryLink(file);
    AtomicFile.rename(draft, file);
    if (freed) {
      try {
        overwrite(replaced, filler(bytes.length), /* sync= */ false);
      } catch (IOException e) {
        // Another program took the freed space first.
      }
    }
  }

  private boolean tryLink(Path file) {
    try {
      Files.createLink(replaced, file);
      return true;
    } catch (IOException e) {
      return false; // On tmpfs, a link needs an inode.
    }
  }

  private Path smallest(int bytesMin, boolean secret) throws IOException {
    List<Path> fitting = new ArrayList<>();
    for (Path spare : list(FILE_PREFIX)) {
      if (Files.size(spare) >= bytesMin && hasOneName(spare) && (!secret || isPrivate(spare))) {
        fitting.add(spare);
      }
    }
    return fitting.stream()
        .min(Comparator.comparingLong(spare -> spare.toFile().length()))
        .orElseThrow(SpareFiles::usedUp);
  }

  /**
   * Turns the files that this or a killed process has left into spares, unless a reader still has
   * them open.
   */
  private void wipeUsed() throws IOException {
    for (Path used : List.of(draft, replaced)) {
      try {
        if (Files.exists(used) && hasOneName(used) && !isOpen(used)) {
          FolderSync.force(folder); // A power cut must not bring its former name back.
          long block = Math.min(BLOCK_BYTES, Files.getFileStore(folder).getBlockSize());
          overwrite(used, filler((Files.size(used) + block - 1) / block * block), /* sync= */ true);
          AtomicFile.rename(used, unusedName(0));
        }
      } catch (IOException e) {
        // It is deleted instead, which costs one spare.
      }
      Files.deleteIfExists(used);
    }
  }

  private static void overwrite(Path file, byte[] bytes, boolean sync) throws IOException {
    try (FileChannel channel = open(file)) {
      Channels.newOutputStream(channel).write(bytes);
      channel.truncate(bytes.length);
      if (sync) {
        channel.force(true);
      }
    }
  }

  /** Returns bytes other than zeros, which a backup tool may restore as a hole. */
  private static byte[] filler(long length) {
    byte[] bytes = new byte[(int) length];
    Arrays.fill(bytes, (byte) '\n');
    return bytes;
  }

  private List<Path> list(String prefix) {
    return children(folder)
        .filter(path -> path.getFileName().toString().startsWith(prefix))
        .toList();
  }

  private static Stream<Path> children(Path parent) {
    return Stream.ofNullable(parent.toFile().list()).flatMap(Stream::of).map(parent::resolve);
  }

  private Path unusedName(int firstNumber) {
    int number = firstNumber;
    while (Files.exists(folder.resolve(FILE_PREFIX + number))) {
      number++;
    }
    return folder.resolve(FILE_PREFIX + number);
  }

  private static boolean canBeSpare(Path file) {
    long size = file.toFile().length();
    return size > 0 && size <= BYTES_MAX && Files.isRegularFile(file, NOFOLLOW_LINKS);
  }

  /** A file with a second name is still in use, or belongs to a backup. */
  private static boolean hasOneName(Path file) throws IOException {
    return Files.getAttribute(file, "unix:nlink", NOFOLLOW_LINKS).equals(1);
  }

  /** Whether a process has the file open. Touches no file elsewhere, whose disk may hang. */
  private boolean isOpen(Path file) throws IOException {
    Path top = folder.getParent().toRealPath();
    for (Path descriptor :
        children(Path.of("/proc")).flatMap(process -> children(process.resolve("fd"))).toList()) {
      try {
        if (Files.readSymbolicLink(descriptor).startsWith(top)
            && Files.isSameFile(descriptor, file)) {
          return true;
        }
      } catch (IOException e) {
        // The descriptor was closed meanwhile.
      }
    }
    return false;
  }

  private static boolean isPrivate(Path path) throws IOException {
    return ((Integer) Files.getAttribute(path, "unix:mode", NOFOLLOW_LINKS) & 077) == 0;
  }

  private static FileChannel open(Path file) throws IOException {
    return FileChannel.open(file, Set.of(CREATE, WRITE, NOFOLLOW_LINKS), mode("rw-------"));
  }

  private static FileAttribute<?> mode(String permissions) {
    return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions));
  }

  private static IOException usedUp() {
    return new IOException("no spare fits");
  }
}
