package io.echofield.swarmkit.link.drop;

import io.echofield.swarmkit.machine.mount.FolderDisk;
import java.io.IOException;

/** The disk of a shared folder is not mounted. */
final class NotMountedException extends IOException {
  private static final long serialVersionUID = 1L;

  private final transient FolderDisk.MissingDisk disk;

  NotMountedException(FolderDisk.MissingDisk disk) {
    super(disk.reason());
    this.disk = disk;
  }

  FolderDisk.MissingDisk disk() {
    return disk;
  }
}
