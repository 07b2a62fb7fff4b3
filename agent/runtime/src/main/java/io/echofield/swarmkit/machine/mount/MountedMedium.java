package io.echofield.swarmkit.machine.mount;

import io.echofield.swarmkit.machine.KernelFiles;
import io.echofield.swarmkit.machine.process.ProcessTable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * A mount with the medium that is in its device. The kernel reuses mount IDs and device numbers, so
 * the mounts of two SD cards can be equal.
 *
 * @param sequence the kernel's {@code diskseq}, which rises with each inserted medium; empty before
 *     Linux 5.15, and without a block device
 */
public record MountedMedium(MountTable.Mount mount, OptionalLong sequence) {

  /** Looks up the medium without waiting for it. {@code machine} is the root folder. */
  public static MountedMedium of(Path machine, MountTable.Mount mount) {
    Path device = machine.resolve("sys/dev/block/" + mount.device());
    boolean isPartition = Files.exists(device.resolve("partition"));
    return new MountedMedium(
        mount, KernelFiles.readLong(device.resolve(isPartition ? "../diskseq" : "diskseq")));
  }

  /**
   * Returns a string that tells this file system from others in the same place, and survives a
   * reboot. For FAT without a known UUID, it changes with each insertion or even each call.
   *
   * @param status is asked only where it helps, because it starts a process
   */
  public String identity(Path machine, Supplier<Optional<FileSystemStatus>> status) {
    if (mount.point().getNameCount() == 0) {
      // The system's disk cannot be swapped, and udev may not have examined it yet.
      return "";
    } else if (mount.isShare()) {
      return mount.source();
    } else if (mount.type().matches("ext[234]|btrfs")) {
      return status.get().map(FileSystemStatus::id).orElse("");
    }
    // Unlike /dev/disk, udev's database is visible to a service with PrivateDevices.
    String properties = KernelFiles.readAll(machine.resolve("run/udev/data/b" + mount.device()));
    return KernelFiles.wordAfter(properties, "E:ID_FS_UUID=", 0)
        .filter(uuid -> !uuid.isEmpty())
        .orElseGet(() -> mount.isLikeFat() ? insertion() : "");
  }

  private String insertion() {
    return sequence.isPresent()
        ? ProcessTable.bootId() + " " + mount.device() + " " + sequence.getAsLong()
        : UUID.randomUUID().toString();
  }
}
