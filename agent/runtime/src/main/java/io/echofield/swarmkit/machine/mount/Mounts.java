package io.echofield.swarmkit.machine.mount;

import io.echofield.swarmkit.machine.mount.MountTable.Mount;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Detects that the disk of a path is not mounted. The folder underneath its mount point is then
 * visible, with unrelated files. Thread-safe.
 */
public final class Mounts {
  private final Path proc;
  private final Path fstab;
  private final Map<Path, Path> mountPointByPath = new ConcurrentHashMap<>();

  /** Creates an instance that reads this machine's mount tables. */
  public Mounts() {
    this(Path.of("/proc"), Path.of("/etc/fstab"));
  }

  Mounts(Path proc, Path fstab) {
    this.proc = proc;
    this.fstab = fstab;
  }

  /** Remembers on which disk a path is, to notice later if that disk is missing. */
  public void remember(Path path) {
    Optional<Path> point = mountPointOf(path, MountTable.current(proc));
    if (point.isPresent() && findMissingMount(path).isEmpty()) {
      mountPointByPath.put(path, point.get());
    }
  }

  /** Returns the expected mount point of a path if its disk is not mounted; otherwise empty. */
  public Optional<Path> findMissingMount(Path path) {
    MountTable now = MountTable.current(proc);
    if (now.isEmpty()) {
      return Optional.empty();
    }
    return Optional.ofNullable(mountPointByPath.get(path))
        .or(() -> mountPointOf(path, MountTable.mountedAtBoot(fstab)))
        .filter(point -> !now.has(point));
  }

  /** Returns the mount point that contains a path; empty for the root file system. */
  private static Optional<Path> mountPointOf(Path path, MountTable table) {
    return table.mountOf(path).map(Mount::point).filter(point -> point.getNameCount() > 0);
  }
}
