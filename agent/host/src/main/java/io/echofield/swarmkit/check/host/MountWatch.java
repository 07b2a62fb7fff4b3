package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.machine.mount.MountTable;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Checks that a folder is on its own disk and not on the disk below an empty mount point.
 *
 * <p>The folder belongs on the mount that {@code /etc/fstab} defines for it, or on the one that it
 * was on at the first check, whichever is deeper.
 */
final class MountWatch {
  private static final Path ROOT = Path.of("/");

  private final Path proc;
  private final Optional<Boolean> isMount;
  private final MountTable planned;
  private Optional<Path> expected = Optional.empty();

  /**
   * Creates the watch; {@code isMount} is whether the folder itself is a mount point, or empty if
   * unknown.
   */
  MountWatch(Path proc, Path fstab, Optional<Boolean> isMount) {
    this.proc = proc;
    this.isMount = isMount;
    this.planned = MountTable.planned(fstab);
  }

  /** How the folder is mounted. */
  enum State {
    RIGHT,
    NOT_MOUNTED,
    READ_ONLY,
    /** An automatic mount that the next access will mount. */
    AT_ACCESS
  }

  /**
   * Returns how the folder is mounted now.
   *
   * @param real the folder without symbolic links, or as given if it does not exist
   */
  State look(Path real) {
    Optional<MountTable.Mount> now = MountTable.now(proc).of(real);
    if (now.isEmpty()) {
      return State.RIGHT; // this system does not report mounts
    }
    Path point = now.get().point();
    if (!point.startsWith(expected(real, point))) {
      return State.NOT_MOUNTED;
    }
    if (now.get().automatic()) {
      return State.AT_ACCESS;
    }
    boolean meant = planned.of(real).map(MountTable.Mount::readOnly).orElse(false);
    return now.get().readOnly() && !meant ? State.READ_ONLY : State.RIGHT;
  }

  private Path expected(Path real, Path seen) {
    if (isMount.isPresent()) {
      return isMount.get() ? real : ROOT;
    }
    if (expected.isEmpty()) {
      Path plan = planned.of(real).map(MountTable.Mount::point).orElse(ROOT);
      expected = Optional.of(seen.startsWith(plan) ? seen : plan);
    }
    return expected.get();
  }
}
