package io.echofield.swarmkit.machine.mount;

import io.echofield.swarmkit.core.text.ShellWord;
import io.echofield.swarmkit.machine.mount.MountTable.Mount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The disk that a folder belongs to: the one that {@code /etc/fstab} names for it, or the one on
 * which it was used before. While that disk is not mounted, nothing may be written to the folder:
 * the files would fill another disk and disappear below the mount. One thread at a time.
 */
public final class FolderDisk {
  /** Whoever starts a container writes one of these files into it. */
  private static final boolean IN_CONTAINER =
      Stream.of("/run/systemd/container", "/run/.containerenv", "/.dockerenv")
          .anyMatch(mark -> Files.exists(Path.of(mark)));

  /** As in the kernel: a longer chain of symbolic links is a loop. */
  private static final int LINKS_MAX = 40;

  // fixed
  private final Path folder;
  private final Path proc;
  private final Path fstab;
  private final boolean inContainer;

  // since the folder was used
  private Optional<Path> used = Optional.empty();

  /** Reads the mounts of this machine. */
  public FolderDisk(Path folder) {
    this(folder, Path.of("/proc"), Path.of("/etc/fstab"), IN_CONTAINER);
  }

  FolderDisk(Path folder, Path proc, Path fstab, boolean inContainer) {
    this.folder = folder.toAbsolutePath().normalize();
    this.proc = proc;
    this.fstab = fstab;
    this.inContainer = inContainer;
  }

  /**
   * A disk that is not mounted.
   *
   * @param isPlanned whether {@code mount} finds it in {@code /etc/fstab}
   */
  public record Missing(Path point, boolean isPlanned) {
    /** Returns what is wrong: {@code /mnt/nas is not mounted}. */
    public String reason() {
      return point + " is not mounted";
    }

    /** Returns what to do about it. */
    public String next() {
      return isPlanned
          ? "mount it: sudo mount "
              + ShellWord.of(point)
              + ", or remove its line from /etc/fstab if it is gone"
          : "mount its disk there";
    }
  }

  /**
   * Returns the disk of the folder if it is not mounted. Makes an automatic mount happen, and waits
   * for it.
   */
  public Optional<Missing> missing() {
    MountTable now = MountTable.now(proc);
    Path real = resolved(folder, any -> false);
    Optional<Mount> mount = now.of(real);
    if (mount.filter(Mount::automatic).isPresent()) {
      boolean unused = Files.exists(real.resolve(".")); // looking into it mounts it
      mount = MountTable.now(proc).of(real);
      if (mount.filter(Mount::automatic).isPresent()) {
        return Optional.of(new Missing(mount.get().point(), false));
      }
    }
    if (mount.isEmpty()) {
      return Optional.empty(); // this system does not report mounts
    }
    Path point = mount.get().point();
    return planned(real, now)
        .filter(expected -> !point.startsWith(expected))
        .map(expected -> new Missing(expected, true))
        .or(
            () ->
                used.filter(expected -> !point.startsWith(expected))
                    .map(expected -> new Missing(expected, false)));
  }

  /** Returns whether {@code /etc/fstab} names a disk for the folder, mounted or not. */
  public boolean isPlanned() {
    return planned(resolved(folder, any -> false), MountTable.now(proc)).isPresent();
  }

  /** Returns the mount point that the table of file systems has above a folder, except the root. */
  private Optional<Path> planned(Path real, MountTable now) {
    return MountTable.listed(fstab, inContainer)
        // Touches no other disk, which may not answer.
        .map(path -> resolved(path, now::has))
        .of(real)
        .map(Mount::point)
        .filter(point -> point.getNameCount() > 0);
  }

  /** Remembers the disk that the folder is on now, because the folder is in use there. */
  public void use() {
    used = MountTable.now(proc).of(resolved(folder, any -> false)).map(Mount::point);
  }

  /**
   * Returns a path without symbolic links, whether or not it exists.
   *
   * @param end where to stop: the rest of the path stays as it is
   */
  private static Path resolved(Path path, Predicate<Path> end) {
    Deque<Path> rest = new ArrayDeque<>();
    path.forEach(rest::add);
    Path done = path.getRoot();
    int links = 0;
    while (!rest.isEmpty() && (done.getNameCount() == 0 || !end.test(done))) {
      Path next = done.resolve(rest.remove()).normalize();
      Optional<Path> target = links < LINKS_MAX ? target(next) : Optional.empty();
      if (target.isPresent()) {
        links++;
        Deque<Path> names = new ArrayDeque<>();
        target.get().forEach(names::add);
        names.descendingIterator().forEachRemaining(rest::addFirst);
        next = target.get().isAbsolute() ? path.getRoot() : done;
      }
      done = next;
    }
    for (Path name : rest) {
      done = done.resolve(name);
    }
    return done;
  }

  private static Optional<Path> target(Path path) {
    try {
      return Files.isSymbolicLink(path)
          ? Optional.of(Files.readSymbolicLink(path))
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty(); // just replaced
    }
  }
}
