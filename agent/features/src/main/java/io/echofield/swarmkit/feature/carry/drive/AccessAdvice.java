package io.echofield.swarmkit.feature.carry.drive;

import io.echofield.swarmkit.core.text.ShellWord;
import io.echofield.swarmkit.machine.mount.MountTable;
import java.nio.file.Path;
import java.util.Optional;

/** Explains how to give the agent access to a drive. Has no side effects. */
final class AccessAdvice {
  private AccessAdvice() {}

  /**
   * Returns the advice for a drive. It names another mount point, because the usual cause is a
   * desktop, whose folder for drives is closed to other users.
   */
  static String of(Path mountPoint, MountTable mounts, String user) {
    Optional<MountTable.Mount> fat =
        mounts.mountOf(mountPoint).filter(at -> at.point().equals(mountPoint) && at.isLikeFat());
    if (fat.isEmpty()) {
      return "allow the user %s to enter %s and to write there; mount FAT or exFAT with -o uid=%s"
          .formatted(user, mountPoint, user);
    }
    return ("chown and chmod do not work on this drive, so mount it for the user %s: sudo umount %s"
            + " && sudo mount -o uid=%s,nosuid,nodev,noexec %s /mnt && echofield sync inbox /mnt")
        .formatted(
            user, ShellWord.of(mountPoint), ShellWord.of(user), ShellWord.of(fat.get().source()));
  }
}
