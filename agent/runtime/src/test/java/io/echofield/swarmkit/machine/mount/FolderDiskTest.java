package io.echofield.swarmkit.machine.mount;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.machine.mount.FolderDisk.MissingDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The mounts are invented, folders and symbolic links are real. */
class FolderDiskTest {
  @TempDir Path root;
  private Path nas;
  private Path fstab;

  @BeforeEach
  void machine() throws Exception {
    root = root.toRealPath();
    nas = Files.createDirectories(root.resolve("mnt/nas"));
    fstab = root.resolve("fstab");
    Files.createDirectory(root.resolve("self"));
    mounted("");
  }

  private void mounted(String type, Path... points) throws Exception {
    StringBuilder table = new StringBuilder("21 1 8:1 / / rw shared:1 - ext4 /dev/sda1 rw\n");
    for (Path point : points) {
      table.append("36 21 0:9 / " + point + " rw - " + type + " x rw\n");
    }
    Files.writeString(root.resolve("self/mountinfo"), table);
  }

  private FolderDisk disk(Path folder) {
    return new FolderDisk(folder, root, fstab, false);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "10.0.0.2:/export %s nfs _netdev 0 0",
        "//nas/share %s cifs credentials=/etc/c,noauto,x-systemd.automount 0 0",
        "UUID=1 %s ext4 nofail 0 2",
        "/srv/a %s none bind"
      })
  void aFolderWaitsForEveryKindOfMount(String line) throws Exception {
    Files.writeString(fstab, line.formatted(nas));
    FolderDisk disk = disk(nas.resolve("fleet/sync"));
    assertThat(disk.findMissingDisk()).contains(new MissingDisk(nas, true));
    assertThat(disk(nas).findMissingDisk()).isPresent();
    assertThat(disk(nas.resolveSibling("nas2")).findMissingDisk()).isEmpty();
    mounted("nfs", nas);
    assertThat(disk.findMissingDisk()).isEmpty();
    assertThat(disk.isInFstab()).isTrue();
    assertThat(disk(root).isInFstab()).isFalse();
  }

  @Test
  void theReasonSaysWhatToType() {
    assertThat(new MissingDisk(Path.of("/mnt/nas"), true).reason())
        .isEqualTo("/mnt/nas is not mounted");
    assertThat(new MissingDisk(Path.of("/mnt/nas"), true).advice())
        .startsWith("mount it: sudo mount /mnt/nas, or remove");
    assertThat(new MissingDisk(Path.of("/mnt/a b"), true).advice())
        .contains("sudo mount '/mnt/a b',");
    assertThat(new MissingDisk(Path.of("/media/x"), false).advice())
        .isEqualTo("mount its disk there");
  }

  @Test
  void aDiskMountedByHandIsMissedOnlyAfterItsUse() throws Exception {
    FolderDisk disk = disk(nas.resolve("sync"));
    assertThat(disk.findMissingDisk()).isEmpty();
    disk.rememberMount();
    mounted("vfat", nas);
    assertThat(disk.findMissingDisk()).as("a disk on top").isEmpty();
    disk.rememberMount();
    mounted("");
    assertThat(disk.findMissingDisk()).contains(new MissingDisk(nas, false));
    mounted("vfat", nas);
    assertThat(disk.findMissingDisk()).isEmpty();
  }

  @Test
  void symbolicLinksLeadToTheDisk() throws Exception {
    Files.writeString(fstab, "x " + nas + " nfs rw");
    Path link = Files.createSymbolicLink(root.resolve("share"), Path.of("mnt/nas/not/there"));
    assertThat(disk(link.resolve("sync")).findMissingDisk()).contains(new MissingDisk(nas, true));
    Files.writeString(
        fstab, "x " + Files.createSymbolicLink(root.resolve("data"), nas) + " nfs rw");
    assertThat(disk(nas.resolve("sync")).findMissingDisk()).contains(new MissingDisk(nas, true));
    assertThat(disk(root.resolve("data/sync")).findMissingDisk())
        .contains(new MissingDisk(nas, true));
    mounted("nfs", nas);
    assertThat(disk(root.resolve("data/sync")).findMissingDisk()).isEmpty();
    Path loop = Files.createSymbolicLink(root.resolve("loop"), root.resolve("loop"));
    assertThat(disk(loop.resolve("sync")).findMissingDisk()).isEmpty();
  }

  @Test
  void aStickBelowAPlannedMountPointIsADiskToo() throws Exception {
    Files.writeString(fstab, "x " + nas + " nfs noauto");
    Path stick = Files.createDirectory(nas.resolve("stick"));
    mounted("vfat", stick);
    assertThat(disk(stick.resolve("sync")).findMissingDisk()).isEmpty();
  }

  @Test
  void anAutomaticMountThatFailsIsMissing() throws Exception {
    mounted("autofs", nas);
    assertThat(disk(nas.resolve("sync")).findMissingDisk()).contains(new MissingDisk(nas, false));
    Files.writeString(
        root.resolve("self/mountinfo"),
        "37 36 0:10 / " + nas + " rw - nfs x rw\n",
        java.nio.file.StandardOpenOption.APPEND);
    assertThat(disk(nas.resolve("sync")).findMissingDisk()).isEmpty();
  }

  @Test
  void inAContainerTheDisksOfTheMachineAreNotExpected() throws Exception {
    Files.writeString(fstab, "LABEL=data " + nas + " ext4 rw\n");
    assertThat(new FolderDisk(nas, root, fstab, true).findMissingDisk()).isEmpty();
    Files.writeString(fstab, "10.0.0.2:/x " + nas + " nfs rw\n");
    assertThat(new FolderDisk(nas, root, fstab, true).findMissingDisk()).isPresent();
  }

  @Test
  void withoutAMountTableNothingIsMissing() throws Exception {
    Files.writeString(fstab, "x " + nas + " nfs rw");
    Files.delete(root.resolve("self/mountinfo"));
    assertThat(disk(nas).findMissingDisk()).isEmpty();
  }
}
