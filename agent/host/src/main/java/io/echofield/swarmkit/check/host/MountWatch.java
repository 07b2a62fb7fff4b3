package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.machine.mount.MountTable;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Detects that a folder's disk is unmounted, which would leave the folder on the parent file
 * system.
 *
 * <p>The expected mount point is the deeper of two: the folder's entry in {@code /etc/fstab}, and
 * its mount point at the first check.
 */
final class MountWatch {
  private static final Path ROOT = Path.of("/");

  private final Path proc;
  private final Optional<Boolean> isMount;
  private final MountTable configuredMounts;
  private Optional<Path> expectedMountPoint = Optional.empty();

  /**
   * Creates the watch; {@code isMount} is whether the folder itself is a mount point, or empty if
   * unknown.
   */
  MountWatch(Path proc, Path fstab, Optional<Boolean> isMount) {
    this.proc = proc;
    this.isMount = isMount;
    this.configuredMounts = MountTable.mountedAtBoot(fstab);
  }

  /** How the folder is mounted. */
  enum State {
    MOUNTED,
    NOT_MOUNTED,
    READ_ONLY,
    /** An automatic mount that the next access will mount. */
    AUTOMOUNT_PENDING
  }

  /**
   * Returns how the folder is mounted now.
   *
   * @param realPath the folder without symbolic links, or as given if it does not exist
   */
  State currentState(Path realPath) {
    Optional<MountTable.Mount> now = MountTable.current(proc).mountOf(realPath);
    if (now.isEmpty()) {
      return State.MOUNTED; // this system does not report mounts
    }
    Path point = now.get().point();
    if (!point.startsWith(expectedMountPoint(realPath, point))) {
      return State.NOT_MOUNTED;
    }
    if (now.get().automatic()) {
      return State.AUTOMOUNT_PENDING;
    }
    boolean configuredReadOnly =
        configuredMounts.mountOf(realPath).map(MountTable.Mount::readOnly).orElse(false);
    return now.get().readOnly() && !configuredReadOnly ? State.READ_ONLY : State.MOUNTED;
  }

  private Path expectedMountPoint(Path realPath, Path currentMountPoint) {
    if (isMount.isPresent()) {
      return isMount.get() ? realPath : ROOT;
    }
    if (expectedMountPoint.isEmpty()) {
      Path plan = configuredMounts.mountOf(realPath).map(MountTable.Mount::point).orElse(ROOT);
      expectedMountPoint =
          Optional.of(currentMountPoint.startsWith(plan) ? currentMountPoint : plan);
    }
    return expectedMountPoint.get();
  }
}
