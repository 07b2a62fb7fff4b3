package io.echofield.swarmkit.feature.carry.drive;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.machine.mount.MountTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessAdviceTest {
  private static final String REMOUNT =
      "sudo umount '/media/ada/MY DRIVE' && sudo mount -o uid=echofield,nosuid,nodev,noexec"
          + " /dev/sdb1 /mnt && echofield sync inbox /mnt";

  @ParameterizedTest
  @CsvSource({"vfat,true", "exfat,true", "fuseblk,true", "ext4,false"})
  void aDriveWithoutOwnersMustBeMountedAgain(String type, boolean remounts, @TempDir Path proc)
      throws IOException {
    Files.writeString(
        Files.createDirectory(proc.resolve("self")).resolve("mountinfo"),
        "36 21 8:17 / /media/ada/MY\\040DRIVE rw - " + type + " /dev/sdb1 rw\n");

    assertThat(
            AccessAdvice.of(Path.of("/media/ada/MY DRIVE"), MountTable.current(proc), "echofield"))
        .contains(remounts ? REMOUNT : "allow the user echofield to enter /media/ada/MY DRIVE");
  }
}
